// @ts-check
import { withClusters } from "../cluster.js";
import { instance } from "../instance.js";
// @ts-expect-error: tools/wasm-build generates this file.
import * as glue from "./podstripe_create.js";

const creator = instance(glue);
export const { initSync, once } = creator;
export const api = withClusters(creator.api, creator.reserve);
