// @ts-check
// For callers that pass the module to `init` themselves.
import { wanted } from "../instance.js";
import { once } from "./creator.js";

export const init = once(() => wanted("podstripe/create/slim"));
export default init;
export * from "./public.js";
