// @ts-check
// For bundlers that do not follow `new URL`, and for pages that are one file. The script contains the module.
import { unpacked } from "../instance.js";
// @ts-expect-error: tools/wasm-build generates this file.
import packed from "./packed.js";
import { once } from "./creator.js";

export const init = once(() => unpacked(packed));
export default init;
export * from "./public.js";
