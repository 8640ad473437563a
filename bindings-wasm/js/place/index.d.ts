// The placement-only subset of the package.
export {
  PlacementError,
  default,
  engine,
  init,
  initSync,
  place,
  placeFlat,
  placeJson,
  toReassignmentJson,
  toReplicaAssignment,
} from "../index.js";
export type * from "../index.js";
