// What every entry exports, beside its own init.
export { PlacementError } from "./error.js";
export { engine } from "./instance.js";
export { initSync } from "./whole.js";
export * from "./exports.js";
