import { instance } from "../instance.js";
import * as glue from "./podstripe_place.js";

export const { initSync, once, api } = instance(glue, { takesClusters: false });
