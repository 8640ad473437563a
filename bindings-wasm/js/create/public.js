// @ts-check
// What every entry of podstripe/create exports, beside its own init.
import { api } from "./creator.js";

export { PlacementError } from "../error.js";
export { engine } from "../instance.js";
export { initSync } from "./creator.js";
export const { load, place, placeJson, placeFlat, toReassignmentJson, toReplicaAssignment, toClientCall } = api;
