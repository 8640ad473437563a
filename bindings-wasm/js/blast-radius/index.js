// @ts-check
// The browser entry of `podstripe/blast-radius`. Servers get the full module, which is ready when imported.
import { plainArgumentsText } from "../arguments.js";
import { instance } from "../instance.js";
// @ts-expect-error: tools/wasm-build generates this file.
import * as glue from "./podstripe_blast_radius.js";

const { once, api } = instance(glue, { arguments: plainArgumentsText });

export { PlacementError } from "../error.js";
export const init = once(() => new URL("./podstripe_blast_radius_bg.wasm", import.meta.url));
export default init;
export const { blastRadius } = /** @type {typeof api & { blastRadius: (request: object) => object }} */ (api);
