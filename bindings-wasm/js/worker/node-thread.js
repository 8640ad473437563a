// @ts-check
// The script of the worker thread in Node.
import { parentPort } from "node:worker_threads";
import { start } from "./server.js";

if (parentPort) start(parentPort);
