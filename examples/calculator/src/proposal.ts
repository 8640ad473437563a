// A plan for pasted topics: what it changes, what that costs, and the way back.
import { PlacementError, diff, generate, impact, rollback, toReassignmentJson } from "podstripe";
import type { Diff, Impact, Plan, TopicState } from "podstripe";
import { isolatedOf, type Isolated } from "./isolated.js";
import { message, type Cluster } from "./state.js";
import { pasted, type Subject } from "./subject.js";

export interface Proposal {
  name: string;
  /** Why there is none. */
  fault?: string;
  summary?: Diff["summary"];
  changes?: Diff["partitions"];
  cost?: Pick<Impact, "leaders" | "exposure" | "groups"> & {
    /** Decimal text; null where sizes are not known. */
    bytes: string | null;
    unknownBytes: number;
  };
  canary?: Subject["canary"];
  isolated?: Isolated;
  /** Why what it costs is not known. */
  costFault?: string;
  plan?: string;
  rollback?: string;
}

/** Changes that are listed one by one. */
const MOST_CHANGES = 200;
/** The same plan each time that somebody asks. */
const SEED = 42;

/** What kafka-reassign-partitions --generate proposes, with pods and canary partitions. */
export function anew(cluster: Cluster): Proposal {
  const subject = pasted({ ...cluster, as: "current" });
  const { brokers, canary, topics } = subject;
  return proposed("New assignment", () => {
    const { proposed, current } = generate({ brokers, canary, current: topics, seed: SEED });
    return weighed(subject, proposed, current);
  });
}

/** A plan that somebody else made. */
export const planned = (subject: Subject, plan: Plan): Proposal =>
  proposed("The pasted plan", () => weighed(subject, plan, rollback({ current: subject.topics, plan }).plan));

function proposed(name: string, make: () => Omit<Proposal, "name">): Proposal {
  try {
    return { name, ...make() };
  } catch (fault) {
    return { name, fault: reasonOf(fault) };
  }
}

/** For mixed replication factors, the library's message suggests an option that the page does not have. */
function reasonOf(fault: unknown): string {
  return fault instanceof PlacementError && fault.code === "INVALID_REPLICATION_FACTOR" && fault.field === "current"
    ? `topic ${fault.topic}: partitions have different numbers of replicas, ${fault.value}`
    : message(fault);
}

function weighed(subject: Subject, plan: Plan, back: Plan): Omit<Proposal, "name"> {
  const { summary, partitions } = diff(subject.topics, applied(subject.topics, plan));
  return {
    ...{ summary, changes: partitions.slice(0, MOST_CHANGES) },
    ...{ canary: subject.canary, isolated: isolatedOf(subject) },
    ...costOf(subject, plan),
    plan: toReassignmentJson(plan),
    rollback: toReassignmentJson(back),
  };
}

function costOf({ brokers, canary, topics, sizes, minIsr }: Subject, plan: Plan): Pick<Proposal, "cost" | "costFault"> {
  try {
    const { leaders, bytes, exposure, groups } = impact({
      ...{ brokers, canary, current: topics, plan },
      minInsyncReplicas: minIsr,
      logDirs: sizes === "" ? null : sizes,
      // For each topic a group that reads it alone: who reads several is bumped for each.
      groups: topics.map((topic) => ({ id: topic.name, type: "consumer" as const, topics: [topic.name] })),
    });
    return { cost: { leaders, exposure, groups, bytes: bytes.fullLocal, unknownBytes: bytes.unknown.length } };
  } catch (fault) {
    return { costFault: message(fault) };
  }
}

const keyOf = ({ topic, partition }: { topic: string; partition: number }): string => `${topic}-${partition}`;

/** All partitions, those of the plan as it has them. */
function applied(topics: readonly TopicState[], plan: Plan): Plan {
  const before = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partition, replicas }) => ({ topic: name, partition, replicas })),
  );
  const rows = new Map([...before, ...plan.partitions].map((row) => [keyOf(row), row]));
  return { version: 1, partitions: [...rows.values()] };
}
