// Other plans for the pasted topics: the pasted one, and a new assignment. Runs in a worker.
import { PlacementError, diff, toReassignmentJson } from "podstripe";
import type { Diff, Impact, Plan, Validation } from "podstripe";
import { memo } from "podstripe-elements/data";
import { pick } from "./checked.js";
import { isolatedIn, type Isolated } from "./isolated.js";
import { fileOf } from "./plan.js";
import { message, type Cluster } from "../state.js";
import { current, type Subject } from "./subject.js";
import { tradeoffOf, type Tradeoff } from "./tradeoff.js";
import { verdictOf, type Verdict } from "./verdict.js";

export interface Proposal {
  name: string;
  /** The reason why there is no plan. */
  fault?: string;
  summary?: Diff["summary"];
  changes?: Diff["partitions"];
  tradeoff?: Tradeoff;
  canary?: Subject["canary"];
  isolated?: Isolated;
  /** The reason why the cost is unknown. */
  costFault?: string;
  /** Absent if validation found an error. */
  files?: { plan: string; rollback: string };
  verdict?: Verdict;
}

/** The number of changes that are listed. */
const MOST_CHANGES = 200;
/** A fixed seed gives the same plan every time. */
const SEED = 42;

/** Returns what kafka-reassign-partitions --generate proposes, with pods and canary partitions. */
export function anew(cluster: Cluster): Proposal {
  const subject = current(cluster);
  const { minInsyncReplicas: _minIsr, ...rule } = subject.settings;
  return proposed("New assignment", () => {
    const generated = subject.model.generate({ ...rule, seed: SEED });
    const files = { plan: withLogDirs(generated.proposed), rollback: withLogDirs(generated.current) };
    return weighed(subject, generated.proposed, generated.current, files);
  });
}

export const planned = (subject: Subject, plan: Plan): Proposal =>
  proposed("The pasted plan", () => {
    const back = subject.model.rollback(plan).plan;
    return weighed(subject, plan, back, { plan: withLogDirs(plan), rollback: fileOf(back) });
  });

/** Checks a plan against everything that is known of the cluster, including its disks and version. */
export const validated = memo(({ model, settings }: Subject, plan: Plan): Validation => model.validate(plan, settings));

/** Returns a plan as `podstripe generate` and `podstripe convert` print it. */
const withLogDirs = (plan: Plan): string => `${toReassignmentJson(plan)}\n`;

function proposed(name: string, make: () => Omit<Proposal, "name">): Proposal {
  try {
    return { name, ...make() };
  } catch (fault) {
    return { name, fault: reasonOf(fault) };
  }
}

/** For mixed replication factors, the library's message suggests an option that the page does not have. */
function reasonOf(fault: unknown): string {
  const isAboutFactor =
    fault instanceof PlacementError && fault.code === "INVALID_REPLICATION_FACTOR" && fault.field === "current";
  // The value is a single number if there are too few brokers for it.
  return isAboutFactor && !Number.isInteger(Number(fault.value))
    ? `topic ${fault.topic}: partitions have different numbers of replicas, ${fault.value}`
    : message(fault);
}

function weighed(subject: Subject, plan: Plan, back: Plan, files: Proposal["files"]): Omit<Proposal, "name"> {
  const { summary, partitions } = diff(back, plan);
  const validation = validated(subject, plan);
  const proposal = {
    summary,
    changes: partitions.slice(0, MOST_CHANGES),
    canary: subject.canary,
    isolated: isolatedIn(subject),
    files: validation.counts.error === 0 ? files : undefined,
  };
  let impact: Impact;
  try {
    impact = subject.model.impact(plan, subject.planning);
  } catch (fault) {
    return { ...proposal, verdict: verdictOf(subject, validation, { moves: files?.plan }), costFault: message(fault) };
  }
  const verdict = verdictOf(subject, validation, { checks: [pick(impact)], moves: files?.plan });
  return { ...proposal, verdict, tradeoff: tradeoffOf(validation, impact) };
}
