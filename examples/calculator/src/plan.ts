// The plan with the fewest moves that brings a subject under its rule: what it changes, what it costs, and the way back.
import { batches, diff, impact } from "podstripe";
import type { Impact, PartitionChange, Plan } from "podstripe";
import { pick, type Checked } from "./checked.js";
import { fewestMoves, type Fewest } from "./fewest-moves.js";
import { known } from "./inventory.js";
import { isolatedOf, type Isolated } from "./isolated.js";
import type { Cluster, PlanOptions } from "./state.js";
import { pasted, type Subject } from "./subject.js";
import type { Step } from "./worker.js";

export interface Planned extends Pick<Fewest, "findings" | "remaining"> {
  subject: Pick<Subject, "name" | "canary">;
  isolated: Isolated;
  /** Without it nothing has to move, or nothing can: the findings say which. */
  moves: Moves | undefined;
}

export interface Moves extends Pick<Fewest, "summary" | "withoutRacks"> {
  topics: TopicChanges[];
  costs: Costs;
  batches: Batch[];
  /** For kafka-reassign-partitions. */
  plan: Blob;
  rollback: Blob;
}

export interface TopicChanges {
  name: string;
  partitions: number;
  /** The first of them. */
  changes: PartitionChange[];
}

export type Costs = Pick<Impact, "moves" | "leaders" | "time" | "exposure" | "groups" | "unfinished"> & {
  checked: Checked;
  /** Decimal text; null where sizes are not known. */
  bytes: string | null;
  unknownSizes: number;
  strays: number;
  violations: { before: number; after: number } | null;
};

export interface Batch {
  partitions: number;
  replicas: number;
  bytes: string | null;
  seconds: string | null;
  plan: Blob;
  rollback: Blob;
}

/** Changes of a topic that are listed one by one. */
const MOST_CHANGES = 50;

const STEPS = ["finding the fewest moves", "estimating the cost", "splitting the plan into batches"] as const;

/** Undefined where no topics were pasted. */
export function mended(cluster: Cluster, step: (step: Step) => void): Planned | undefined {
  return known(cluster).topics.length === 0
    ? undefined
    : planOf(pasted({ ...cluster, as: "current" }), cluster.plan, step);
}

export function planOf(subject: Subject, options: PlanOptions, step: (step: Step) => void): Planned {
  const begin = (done: number): void => step({ done, of: STEPS.length, words: STEPS[done] ?? "" });
  const { name, brokers, topics: current, canary, minIsr: minInsyncReplicas, sizes } = subject;
  begin(0);
  const { plan, rollback, findings, remaining, summary, withoutRacks } = fewestMoves(subject, options);
  const answer = { subject: { name, canary }, findings, remaining, isolated: isolatedOf(subject) };
  if (plan.partitions.length === 0) return { ...answer, moves: undefined };
  const request = {
    ...{ brokers, current, canary, plan, minInsyncReplicas },
    logDirs: sizes === "" ? null : sizes,
    throttle: options.throttle === "" ? null : options.throttle,
  };
  begin(1);
  // For each topic a group that reads it alone: who reads several is bumped for each.
  const groups = current.map(({ name }) => ({ id: name, type: "consumer" as const, topics: [name] }));
  const costs = costsOf({ ...request, groups });
  begin(2);
  const { perBroker } = options;
  const parts = perBroker === 0 ? [] : batches({ ...request, maxMovesPerBroker: perBroker }).batches;
  return {
    ...answer,
    moves: {
      ...{ summary, withoutRacks, costs, topics: changesOf(rollback, plan) },
      batches: parts.map(({ plan, rollback, replicasAdded: replicas, bytes, seconds }) => ({
        ...{ partitions: plan.partitions.length, replicas, bytes, seconds },
        ...{ plan: fileOf(plan), rollback: fileOf(rollback) },
      })),
      plan: fileOf(plan),
      rollback: fileOf(rollback),
    },
  };
}

/** As it is saved. A file is handed to the page without a copy, however long it is. */
const fileOf = (plan: Plan): Blob => new Blob([JSON.stringify(plan), "\n"], { type: "application/json" });

function costsOf(request: Parameters<typeof impact>[0]): Costs {
  const { moves, leaders, time, exposure, groups, unfinished, bytes, straysLeft, canary, ...found } = impact(request);
  return {
    ...{ moves: { ...moves, detail: [] }, leaders, time, exposure, groups, unfinished, checked: pick(found) },
    bytes: bytes.fullLocal,
    unknownSizes: bytes.unknown.length,
    strays: straysLeft.length,
    violations: canary && { before: violations(canary.before), after: violations(canary.after) },
  };
}

const violations = ({ canaryOutside, ordinaryInside }: NonNullable<Impact["canary"]>["before"]): number =>
  canaryOutside.length + ordinaryInside.length;

/** By topic, with the reasons of the first changes of each. */
function changesOf(before: Plan, after: Plan): TopicChanges[] {
  const topics = new Map<string, TopicChanges>();
  const isListed = after.partitions.map(({ topic }) => {
    const own = topics.get(topic) ?? { name: topic, partitions: 0, changes: [] };
    topics.set(topic, own);
    own.partitions += 1;
    return own.partitions <= MOST_CHANGES;
  });
  const first = ({ partitions }: Plan): Plan => ({
    version: 1,
    partitions: partitions.filter((_, at) => isListed[at]),
  });
  for (const change of diff(first(before), first(after)).partitions) topics.get(change.topic)?.changes.push(change);
  return [...topics.values()];
}
