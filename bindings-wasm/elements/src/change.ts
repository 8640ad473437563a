// Reads the partitions that a planner's result changes.
import type { PartitionState, Reassigned, Results } from "podstripe";
import type { Input } from "./input.js";
import { rowsOf } from "./rows.js";

/** The result of a planner such as `drain` or `rebalance`, of `rollback`, or of `elect`. */
export type PlannerResult = Reassigned | Results["rollback"] | Results["elect"];

/** The partitions of each topic. */
export type Topics = ReadonlyMap<string, readonly PartitionState[]>;

export interface Move {
  topic: string;
  partition: number;
  /** The replicas before the change: none for a new partition, and undefined if they are unknown. */
  before: readonly number[] | undefined;
  after: number[];
}

export interface Change {
  kind: "reassignment" | "election" | "growth";
  moves: readonly Move[];
  /** Whether the planner was kept from its goal. */
  isBlocked?: boolean;
}

/** Recognises a result by its fields, so that a copy works too. A parsed document may have a plan, but no overview. */
export function isPlannerResult(input: object): input is PlannerResult {
  if ("plan" in input) return "overview" in input;
  // An election has no fields besides these, unlike the reports that also list partitions.
  const fields = ["partitions", "notes", "overview"];
  return Object.keys(input).length === fields.length && fields.every((field) => field in input);
}

/** Returns whether the input is a placement that only adds partitions to existing topics. */
export function isGrowth(input: object): boolean {
  const { eligible, topics } = input as Partial<Results["place"]>;
  if (!eligible || !topics?.length) return false;
  return topics.every((topic) => topic.replicas && topic.startPartition > 0);
}

/** Returns the change that a result makes. `current` supplies the replicas that a rollback or an election omits. */
export function changeOf(result: PlannerResult | Input, current: Topics | undefined): Change {
  if ("moves" in result) {
    return { kind: "reassignment", moves: result.moves, isBlocked: result.overview.headline.startsWith("no plan") };
  }
  if (!isPlannerResult(result)) {
    const moves = [...rowsOf(result as Results["place"])].flatMap(([topic, rows]) =>
      rows.map(({ partition, replicas }) => ({ topic, partition, before: [], after: replicas })),
    );
    return { kind: "growth", moves };
  }
  const replicasOf = replicaFinder(current);
  if ("plan" in result) {
    const moves = result.plan.partitions.map(({ topic, partition, replicas }) => ({
      topic,
      partition,
      before: replicasOf(topic, partition),
      after: replicas,
    }));
    return { kind: "reassignment", moves };
  }
  const moves = result.partitions.map(({ topic, partition }) => {
    if (!current) throw new Error("An election lists no replicas: set brokers to the cluster.");
    const replicas = replicasOf(topic, partition);
    if (!replicas) throw new Error(`The cluster has no partition ${topic}-${partition}, which the election lists.`);
    return { topic, partition, before: replicas, after: replicas };
  });
  return { kind: "election", moves };
}

function replicaFinder(topics: Topics | undefined): (topic: string, partition: number) => number[] | undefined {
  const indexes = new Map<string, Map<number, number[]>>();
  return (topic, partition) => {
    const index = indexes.get(topic) ?? new Map(topics?.get(topic)?.map((row) => [row.partition, row.replicas]));
    indexes.set(topic, index);
    return index.get(partition);
  };
}

/** The brokers that a move affects, by the name of the sign that marks them. */
export interface Effects {
  arrives: number[];
  leaves: number[];
  /** The new preferred leader, or the broker that an election makes the leader. */
  leads: number[];
}

export function effectsOf({ before, after }: Move, kind: Change["kind"]): Effects {
  if (!before) return { arrives: [], leaves: [], leads: [] };
  return {
    arrives: after.filter((id) => !before.includes(id)),
    leaves: before.filter((id) => !after.includes(id)),
    leads: kind === "election" || before[0] !== after[0] ? after.slice(0, 1) : [],
  };
}
