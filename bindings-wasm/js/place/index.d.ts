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
  toClientCall,
  toReassignmentJson,
  toReplicaAssignment,
} from "../index.js";
export type * from "../index.js";
