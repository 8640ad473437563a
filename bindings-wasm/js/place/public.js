// What every entry of podstripe/place exports, beside its own init.
import { api } from "./placer.js";

export { PlacementError } from "../error.js";
export { engine } from "../instance.js";
export { initSync } from "./placer.js";
export const { place, placeJson, placeFlat, toReassignmentJson, toReplicaAssignment, toClientCall } = api;
