// @ts-check
// Starts the worker in a browser. Vite and webpack recognize both URLs only in this literal form.
import { clientOf } from "./client.js";

export const api = clientOf(
  () => new Worker(new URL("./thread.js", import.meta.url), { type: "module" }),
  () => new URL("../podstripe_bg.wasm", import.meta.url),
);
