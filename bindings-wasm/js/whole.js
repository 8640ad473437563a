import { withClusters } from "./cluster.js";
import { instance } from "./instance.js";
import * as glue from "./podstripe.js";

const whole = instance(glue);
export const { initSync, once } = whole;
export const api = withClusters(whole.api, reserve);

/** @type {(bytes: number) => void} Gives the allocator one free region of this size, if the memory can grow so far. */
export function reserve(bytes) {
  const { __wbindgen_malloc: allocate, __wbindgen_free: free } = glue.initSync();
  try {
    free(allocate(bytes, 1), bytes, 1);
  } catch (error) {
    if (!(error instanceof WebAssembly.RuntimeError)) throw error;
  }
}
