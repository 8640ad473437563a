import { withClusters } from "./cluster.js";
import { instance } from "./instance.js";
import * as glue from "./podstripe.js";

const whole = instance(glue);
export const { initSync, once, reserve } = whole;
export const api = withClusters(whole.api, reserve);
