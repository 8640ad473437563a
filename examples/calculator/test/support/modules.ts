// The modules of the page that need no browser.
export { ANSWERS } from "../../src/compute/answers/index.js";
export { preview } from "../../src/compute/answers/preview.js";
export { chainOf } from "../../src/compute/chain.js";
export { snapshotOf } from "../../src/compute/designed.js";
export { TOPIC_CONFIGS } from "../../src/compute/reading.js";
export { worded } from "../../src/compute/wording.js";
export * from "../../src/sharing/address.js";
export * from "../../src/sharing/file.js";
export * from "../../src/sharing/link.js";
export * from "../../src/sharing/packed.js";
export * from "../../src/state/changes.js";
export * from "../../src/state/design.js";
export * from "../../src/state/edits.js";
export * from "../../src/state/samples.js";
export { FIRST, NOTHING_LOADED } from "../../src/state/state.js";
export * from "../../src/view/changes/slider-values.js";
export * from "../../src/view/controls/parsing.js";
