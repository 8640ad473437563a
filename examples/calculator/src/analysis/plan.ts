// The moves of a task on the pasted cluster, with its costs and files. Runs in a worker.
import { diff } from "podstripe";
import type { DiffSummary, Finding, Impact, PartitionChange, Plan, Reassigned } from "podstripe";
import { memo } from "podstripe-elements/data";
import { withoutFlags } from "../controls/labels.js";
import { count, counted } from "../controls/words.js";
import { pick, type Checked } from "./checked.js";
import { effect, type Effect } from "./effect.js";
import { failuresOf, type Failures } from "./failures.js";
import { isolatedIn, type Isolated } from "./isolated.js";
import { archiveOf, runCommands, type Settings } from "../my-cluster/archive.js";
import { followsRule } from "../my-cluster/loaded-rule.js";
import { known } from "./inventory.js";
import { beyond, messagesOf } from "./objections.js";
import { outcomeOf } from "./recommendation.js";
import { taskOf, type Cluster } from "../state.js";
import { current, fewestMoves, type Subject } from "./subject.js";
import { verdictOf, type Verdict } from "./verdict.js";
import { drainSentence } from "../tasks/sentences.js";
import type { Step } from "../workers/step.js";

export interface Planned extends Effect {
  canary: Subject["canary"];
  /** Only for isolating a cluster that has topics. */
  isolated?: Isolated;
  checked: Checked;
  /** The number of partitions left for another plan. */
  remaining: number;
  /** Whether the plan is for other pods or another rule than the published ones. */
  replacesRule: boolean;
  /** Only for isolating. Absent if `recommend` cannot plan the selected pod. */
  settings?: Settings;
  /** Absent if nothing has to move or nothing can. The findings say which. */
  moves?: Moves;
  /** Only in the last step, so that the earlier ones are fast. */
  files?: PlanFiles;
}

export interface Moves {
  summary: DiffSummary;
  /** Whether racks were ignored, because none is known. */
  withoutRacks: boolean;
  topics: TopicChanges[];
  /** Its findings leave out those of the planner. */
  costs: Costs;
  /** The errors that applying the plan would cause. */
  errors: string[];
}

export interface PlanFiles {
  verdict: Verdict;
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

export type Costs = Pick<Impact, "moves" | "leaders" | "time" | "exposure" | "groups" | "unfinished"> & {
  checked: Checked;
  failures: Failures;
  /** Decimal text, or null if sizes are unknown. */
  bytes: string | null;
  /** Bytes per second, as podstripe accepted it. */
  throttle: bigint | null;
  unknownSizes: number;
  strays: number;
  violations: { before: number; after: number } | null;
};

/** The number of changes that are listed per topic. */
const MOST_CHANGES = 50;

const STEPS = ["finding the fewest moves", "estimating the cost", "writing the files"] as const;

export function mended(cluster: Cluster, step: (step: Step) => void): Planned {
  const begin = (done: number): void => step({ done, of: STEPS.length, words: STEPS[done] ?? "" });
  const subject = current(cluster);
  begin(0);
  const fewest = fewestMoves(cluster);
  const isIsolating = taskOf(cluster).kind === "isolate";
  const choice = isIsolating ? outcomeOf(subject).choice : null;
  const { inventory } = known(cluster.texts);
  const replacesRule = isIsolating && inventory.isPublished && !followsRule(cluster, inventory);
  const answer: Planned = {
    ...effect(cluster),
    settings: choice ? { "pods.json": choice.podsJson, "podstripe.toml": choice.settingsToml } : undefined,
    canary: subject.canary,
    isolated: isIsolating && subject.topics.length > 0 ? isolatedIn(subject) : undefined,
    checked: pick(fewest ?? { findings: [], notChecked: [] }),
    remaining: fewest?.remaining ?? 0,
    replacesRule,
  };
  if (!fewest?.plan.partitions.length) return answer;
  begin(1);
  const costs = lastCosts(subject, fewest, cluster.plan.throttle);
  answer.moves = {
    summary: fewest.summary,
    costs: { ...costs, checked: beyond(answer.checked, costs.checked) },
    errors: messagesOf("error", [costs.checked]),
    withoutRacks: subject.ignoresRacks,
    topics: changesOf(fewest.rollback, fewest.plan),
  };
  if (cluster.step !== "export") return answer;
  begin(2);
  return { ...answer, files: filesOf(cluster, fewest, answer, costs) };
}

const lastCosts = memo(costsOf);

/** Returns the warnings of earlier steps that the checks of the plan lack. */
function risksOf(cluster: Cluster, { checked }: Planned, { failures }: Costs): string[] {
  const { before = 0, after = 0 } = failures.rack?.belowMinIsr ?? {};
  const risks =
    after > before
      ? [`the worst rack failure would take ${counted(after, "partition")} below min ISR (${count(before)} today)`]
      : [];
  if (taskOf(cluster).kind !== "isolate") return risks;
  const { choice, obstacles } = outcomeOf(current(cluster));
  const isNew = ({ code, severity }: Finding): boolean =>
    severity !== "info" && !checked.findings.some((own) => own.code === code);
  const strains = choice?.findings.filter(isNew).map(({ message }) => message) ?? [];
  return [...obstacles.map((words) => `this pod does not work: ${words}`), ...strains, ...risks].map(withoutFlags);
}

function filesOf(cluster: Cluster, fewest: Reassigned, planned: Planned, costs: Costs): PlanFiles {
  const { plan, rollback, notes } = fewest;
  const [subject, task] = [current(cluster), taskOf(cluster)];
  const [{ perBroker }, { throttle }, { settings }] = [cluster.plan, costs, planned];
  const options = { ...subject.planning, throttle, maxMovesPerBroker: perBroker };
  const batched = perBroker === 0 ? undefined : subject.model.batches(fewest, options);
  const parts = batched?.batches ?? [];
  const limits = { throttle, perBroker, replacesRule: planned.replacesRule && settings !== undefined };
  const saved = subject.model.savePlan(fewest);
  const verdict = verdictOf(
    subject,
    [planned.checked, costs.checked, ...(batched ? [pick(batched)] : [])],
    saved,
    risksOf(cluster, planned, costs),
  );
  return {
    verdict,
    batches: parts.length,
    command: runCommands(limits),
    plan: new Blob([fileOf(plan)]),
    rollback: new Blob([fileOf(rollback)]),
    archive: archiveOf(
      { plan: `${saved}\n`, rollback: fileOf(rollback), settings },
      parts.map((part) => ({ plan: fileOf(part.plan), rollback: fileOf(part.rollback) })),
      limits,
      {
        verdict,
        outcome: task.kind === "drain" ? drainSentence(task.brokers, planned) : undefined,
        brokersDown: notes.find(({ code }) => code === "SOURCE_BROKER_DOWN")?.message,
      },
    ),
  };
}

/** Returns a plan as `podstripe isolate` and `podstripe rollback` print it. */
export const fileOf = (plan: Plan): string => `${JSON.stringify(plan)}\n`;

/** `throttle` is unchecked text. It becomes a number only after podstripe has accepted it. */
export function costsOf(subject: Subject, planned: Plan | Reassigned, throttle = ""): Costs {
  const { model, planning, topics } = subject;
  const options = {
    ...planning,
    throttle: throttle === "" ? null : throttle,
    // One group per topic counts the topics whose consumers get an epoch bump.
    groups: topics.map(({ name }) => ({ id: name, type: "consumer" as const, topics: [name] })),
  };
  const { moves, leaders, time, exposure, groups, unfinished, bytes, straysLeft, canary, ...found } = model.impact(
    planned,
    options,
  );
  return {
    moves: { ...moves, detail: [] },
    leaders,
    time,
    exposure,
    groups,
    unfinished,
    checked: pick(found),
    failures: failuresOf(subject, "plan" in planned ? planned.plan : planned),
    bytes: bytes.fullLocal,
    throttle: throttle === "" ? null : BigInt(throttle),
    unknownSizes: bytes.unknown.length,
    strays: straysLeft.length,
    violations: canary && { before: violations(canary.before), after: violations(canary.after) },
  };
}

const violations = ({ canaryOutside, ordinaryInside }: NonNullable<Impact["canary"]>["before"]): number =>
  canaryOutside.length + ordinaryInside.length;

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
