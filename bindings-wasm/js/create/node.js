// @ts-check
// For Node, Deno and Bun. It is ready when it is imported or required, and reads no file.
import { Buffer } from "node:buffer";
import { gunzipSync } from "node:zlib";
// @ts-expect-error: tools/wasm-build generates this file.
import packed from "./packed.js";
import { initSync } from "./creator.js";

initSync(gunzipSync(Buffer.from(packed, "base64")));

export const init = async () => {};
export default init;
export * from "./public.js";
