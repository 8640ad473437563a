// @ts-check
// For edge workers, which compile an imported .wasm file and forbid compiling bytes.
// @ts-expect-error: tools/wasm-build generates this file.
import module from "./podstripe_create_bg.wasm";
import { initSync } from "./creator.js";

initSync(module);

export const init = async () => {};
export default init;
export * from "./public.js";
