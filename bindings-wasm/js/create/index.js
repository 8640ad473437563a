// @ts-check
// For browsers and bundlers. Vite, webpack and Next.js follow this URL to the .wasm file.
import { once } from "./creator.js";

export const init = once(() => new URL("./podstripe_create_bg.wasm", import.meta.url));
export default init;
export * from "./public.js";
