// @ts-check
// Starts the worker in Node.
import { readFile } from "node:fs/promises";
import { Worker } from "node:worker_threads";
import { clientOf } from "./client.js";

export const api = clientOf(
  // A worker rejects some of its parent's options, such as --input-type.
  () => new Worker(new URL("./node-thread.js", import.meta.url), { execArgv: [] }),
  () => readFile(new URL("../podstripe_bg.wasm", import.meta.url)),
);
