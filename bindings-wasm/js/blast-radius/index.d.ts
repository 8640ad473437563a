// `blastRadius` without the readers of text formats.
import type { BlastRadius, BlastRadiusRequest, PlaceRequest } from "../index.js";

export { PlacementError, default, init } from "../index.js";

/** A request whose topics and brokers are objects. */
export interface BlastRadiusObjects extends Omit<BlastRadiusRequest, "logDirs" | "groups" | "voters"> {
  current: object;
  brokers?: PlaceRequest["brokers"] | null;
}

/** Finds the partitions exposed to a pod, rack or set of brokers. The overview has only a short headline. */
export function blastRadius(request: BlastRadiusObjects): BlastRadius;
