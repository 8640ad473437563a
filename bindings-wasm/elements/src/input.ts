// Finds the partitions, the brokers and the settings in the element's `assignment` and `brokers`.
import type { Broker, Cluster, Document, Settings } from "podstripe";
import { assignmentOf, type Assignment } from "./rows.js";

/** An assignment, or an object that contains one, such as a snapshot or the result of `parse`. */
export type Input = Assignment | Pick<Document, "brokers" | "topics" | "proposed" | "plan" | "current">;

/** A cluster from `podstripe` or `podstripe/create`. */
export type AnyCluster = Pick<Cluster, "summary" | "toJson">;

export interface Contents {
  current: Assignment | undefined;
  brokers: readonly Broker[];
  settings?: Settings | undefined;
}

/** Returns the input's assignment, if it has one, and the brokers and settings that it describes. */
export function contentsOf(input: Input | Cluster): Contents {
  if (isCluster(input)) return contentsOf(snapshotOf(input));
  if ("load" in input) {
    return { current: input, brokers: input.load.map(({ broker, rack, pod }) => ({ id: broker, rack, pod })) };
  }
  if ("length" in input || "partitions" in input || "eligible" in input) return { current: input, brokers: [] };
  const document = input as Document;
  return { current: assignmentOf(document), brokers: document.brokers ?? [], settings: document.settings };
}

/** Recognises a cluster, and a copy of one that has lost its methods. */
function isCluster(input: object): input is Cluster {
  return "podstripeCluster" in input;
}

/** The element asks again after every click, and a cluster never changes. */
const snapshots = new WeakMap<Cluster, Input>();

function snapshotOf(cluster: Cluster): Input {
  const snapshot = snapshots.get(cluster) ?? (JSON.parse(Reflect.get(cluster, "podstripeCluster")) as Input);
  snapshots.set(cluster, snapshot);
  return snapshot;
}
