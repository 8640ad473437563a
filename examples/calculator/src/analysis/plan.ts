// The moves of a task on the pasted cluster, with its costs and files. Runs in a worker.
import { diff } from "podstripe";
import type { DiffSummary, Impact, PartitionChange, Plan, Reassigned, Share } from "podstripe";
import { memo } from "podstripe-elements/data";
import { pick } from "./checked.js";
import { isolatedIn, type Isolated } from "./isolated.js";
import { archiveOf, runCommands, type Settings } from "../my-cluster/archive.js";
import { outcomeOf } from "./recommendation.js";
import { taskOf, type Cluster } from "../state.js";
import { afterPlan, current, fewestMoves, type Subject } from "./subject.js";
import { gainsOf, tradeoffOf, type Tradeoff } from "./tradeoff.js";
import { verdictOf, type Verdict } from "./verdict.js";
import type { Step } from "../workers/step.js";

export interface Planned {
  canary: Subject["canary"];
  /** Only for isolating a cluster that has topics. */
  isolated?: Isolated;
  /** Absent if there are no topics, or no rule to apply. */
  verdict?: Verdict;
  /** Whether the plan is for other pods or another rule than the published ones. */
  replacesRule: boolean;
  /** Only for isolating. Absent if `recommend` cannot plan the selected pod. */
  settings?: Settings;
  /** Absent if nothing has to move or nothing can. The verdict says which. */
  moves?: Moves;
  /** Only in the last step, so that the earlier ones are fast. */
  files?: PlanFiles;
}

export interface Moves extends Tradeoff {
  summary: DiffSummary;
  topics: TopicChanges[];
  /** Only for isolating: the partitions with a replica in the canary pod. */
  exposed?: Record<"before" | "after", Share>;
}

export interface PlanFiles {
  batches: number;
  /** The output of the task's command with `--reassignment-json` and `--rollback-json`. */
  plan: Blob;
  rollback: Blob;
  archive: Blob;
  command: string;
}

export interface TopicChanges {
  name: string;
  partitions: number;
  /** The first changes. */
  changes: PartitionChange[];
}

/** The number of changes that are listed per topic. */
const MOST_CHANGES = 50;

const STEPS = ["finding the fewest moves", "estimating the cost", "writing the files"] as const;

export function mended(cluster: Cluster, step: (step: Step) => void): Planned {
  const begin = (done: number): void => step({ done, of: STEPS.length, words: STEPS[done] ?? "" });
  const subject = current(cluster);
  begin(0);
  const fewest = fewestMoves(cluster);
  const isIsolating = taskOf(cluster).kind === "isolate";
  const outcome = isIsolating && subject.settings.canary ? outcomeOf(subject) : undefined;
  const choice = outcome?.choice;
  const planned: Planned = {
    settings: choice ? { "pods.json": choice.podsJson, "podstripe.toml": choice.settingsToml } : undefined,
    canary: subject.canary,
    isolated: outcome && subject.topics.length > 0 ? isolatedIn(subject) : undefined,
    replacesRule: isIsolating && subject.replaces === "published",
  };
  if (!fewest) return planned;
  if (fewest.plan.partitions.length === 0) {
    return { ...planned, verdict: verdictOf(subject, fewest, { setsRule: isIsolating }) };
  }

  begin(1);
  const impact = impactOf(subject, fewest, cluster.plan.throttle);
  const { benefit, cost } = tradeoffOf(fewest, impact);
  const topics = changesOf(fewest.rollback, fewest.plan);
  const exposed = isIsolating ? exposureOf(subject, fewest.plan) : undefined;
  const moves = {
    summary: fewest.summary,
    benefit: [...gainsOf(fewest, subject.canary.pod !== ""), ...benefit],
    cost,
    topics,
    exposed,
  };
  const saved = cluster.step === "pod" ? undefined : subject.model.savePlan(fewest);
  const warnings = outcome?.obstacles.map((words) => `this pod does not work: ${words}`);
  const further = { checks: [pick(impact)], moves: saved, warnings, setsRule: isIsolating };
  if (cluster.step !== "export") return { ...planned, moves, verdict: verdictOf(subject, fewest, further) };

  begin(2);
  // `impact` has accepted the throttle, so it is a number.
  const throttle = cluster.plan.throttle === "" ? null : BigInt(cluster.plan.throttle);
  const { perBroker } = cluster.plan;
  const options = { ...subject.planning, throttle, maxMovesPerBroker: perBroker };
  const batched = perBroker === 0 ? undefined : subject.model.batches(fewest, options);
  if (batched) further.checks.push(pick(batched));
  const verdict = verdictOf(subject, fewest, further);
  const batches = batched?.batches ?? [];
  const limits = { throttle, perBroker, replacesRule: planned.replacesRule && planned.settings !== undefined };
  const files = {
    batches: batches.length,
    command: runCommands(limits),
    plan: new Blob([fileOf(fewest.plan)]),
    rollback: new Blob([fileOf(fewest.rollback)]),
    archive: archiveOf(
      { plan: `${saved}\n`, rollback: fileOf(fewest.rollback), settings: planned.settings },
      batches.map((part) => ({ plan: fileOf(part.plan), rollback: fileOf(part.rollback) })),
      limits,
      {
        verdict,
        figures: [...moves.benefit, ...cost, ...verdict.risks],
        brokersDown: fewest.notes.find(({ code }) => code === "SOURCE_BROKER_DOWN")?.message,
      },
    ),
  };
  return { ...planned, moves, verdict, files };
}

const impactOf = memo(({ model, planning }: Subject, planned: Reassigned, throttle: string): Impact =>
  model.impact(planned, { ...planning, throttle: throttle === "" ? null : throttle }),
);

const exposureOf = memo((subject: Subject, plan: Plan): Moves["exposed"] => {
  const hosted = ({ model, settings }: Subject): Share | undefined => {
    const { pods } = model.blastRadius({ ...settings, whatIf: { intervals: [], podSizes: [] } });
    return pods.find(({ name }) => name === subject.canary.pod)?.hosted;
  };
  const before = hosted(subject);
  const after = hosted(afterPlan(subject, plan));
  return before && after && { before, after };
});

/** Returns a plan as `podstripe isolate` and `podstripe rollback` print it. */
export const fileOf = (plan: Plan): string => `${JSON.stringify(plan)}\n`;

/** Groups the changes by topic, with the reasons for the first ones. */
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
