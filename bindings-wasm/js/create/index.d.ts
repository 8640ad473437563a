// The subset of the package that places and grows topics on a loaded cluster.
import type { Cluster as FullCluster, ClusterInput, LoadOptions, PlanInput, Short, Unchecked } from "../index.js";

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

/** A cluster that can place and grow topics. For planners and reports, pass it to `load` of `podstripe`. */
export interface Cluster extends Pick<
  FullCluster,
  "summary" | "brokers" | "topics" | "rules" | "notes" | "place" | "addPartitions" | "toJson"
> {
  /** Returns the cluster as it is once the partitions of a placement have been created. */
  after(plan: PlanInput): Cluster;
}

/** Loads snapshots, clients' results and consoles' responses, as objects or JSON. Only `podstripe` reads other input. */
export function load(
  inputs: ClusterInput | readonly ClusterInput[] | null,
  options?: Short<LoadOptions> | null,
): Cluster;
export function load<Decoded>(input: Unchecked<Decoded>, options?: Short<LoadOptions> | null): Cluster;
export function load(
  ...values:
    | [ClusterInput, ...(string | Uint8Array | readonly unknown[] | Cluster)[]]
    | [ClusterInput, ...(string | Uint8Array | readonly unknown[] | Cluster)[], options: Short<LoadOptions>]
): Cluster;
