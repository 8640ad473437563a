// The diagram of one topic, as both workers send it to the page.
import type { Broker, TopicConditions } from "podstripe";
import type { Columns } from "podstripe-elements/data";

export interface Diagram {
  time: "today" | "after";
  brokers: readonly Broker[];
  columns: Columns;
  failed?: number[];
  conditions?: TopicConditions;
  /** The brokers whose replicas violate the rule, by partition. */
  violations?: Map<number, number[]>;
  /** For each column, whether a bad build on the canary reaches it. Absent without a canary, and during a failure. */
  exposed?: boolean[];
}

/** Returns, for each column, whether it has a replica on one of these brokers. */
export function hostedColumns({ ids, factor, partitions }: Columns, brokers: readonly number[]): boolean[] {
  const members = new Set(brokers);
  return Array.from(partitions, (_, at) => ids.subarray(at * factor, (at + 1) * factor).some((id) => members.has(id)));
}
