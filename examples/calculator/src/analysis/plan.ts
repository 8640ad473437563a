// The moves of a task on the pasted cluster, with its costs and files. Runs in a worker.
import { diff } from "podstripe";
import type { BalanceStep, BrokerChange, BrokerDisk, DiffSummary, Impact, PartitionChange, Plan } from "podstripe";
import { pick, type Checked } from "./checked.js";
import { failuresOf, type Failures } from "./failures.js";
import { isolatedIn, type Isolated } from "./isolated.js";
import { archiveOf, runCommands, type Settings } from "../my-cluster/archive.js";
import { followsRule } from "../my-cluster/loaded-rule.js";
import { known } from "./inventory.js";
import { beyond, errorsOf } from "./objections.js";
import { outcomeOf } from "./recommendation.js";
import { taskOf, type Cluster } from "../state.js";
import { current, fewestMoves, type Subject } from "./subject.js";
import type { Step } from "../workers/step.js";

export interface Planned {
  canary: Subject["canary"];
  isolated: Isolated;
  checked: Checked;
  /** The number of partitions left for another plan. */
  remaining: number;
  disks: BrokerDisk[];
  /** The replicas and leaders of each broker, before and after the plan. */
  load: BrokerChange[];
  /** For a rebalance, the balance before and after it. */
  balance?: Record<"before" | "after", BalanceStep>;
  /** Whether the plan is for other pods or another rule than the published ones. */
  replacesRule: boolean;
  podBrokers: number[];
  /** The brokers whose disks the plan takes over their capacity. */
  overfull: number[];
  /** Only for isolating. Absent if `recommend` cannot plan the selected pod. */
  settings?: Settings;
  /** Absent if nothing has to move or nothing can. The findings say which. */
  moves?: Moves;
}

export interface Moves {
  summary: DiffSummary;
  /** Whether racks were ignored, because none is known. */
  withoutRacks: boolean;
  topics: TopicChanges[];
  /** Its findings leave out those of the planner. */
  costs: Costs;
  /** The errors that applying the plan or its batches would cause. */
  errors: string[];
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
  const [before, after] = [fewest?.progress?.[0], fewest?.progress?.at(-1)];
  const answer = {
    settings: choice ? { "pods.json": choice.podsJson, "podstripe.toml": choice.settingsToml } : undefined,
    canary: subject.canary,
    isolated: isolatedIn(subject),
    checked: pick(fewest ?? { findings: [], notChecked: [] }),
    remaining: fewest?.remaining ?? 0,
    disks: fewest?.disks ?? [],
    load: fewest?.brokers ?? [],
    balance: before && after && { before, after },
    replacesRule,
    podBrokers: subject.settings.brokers.filter(({ pod }) => pod === subject.canary.pod).map(({ id }) => id),
    overfull: fewest?.findings.flatMap(({ code, brokers = [] }) => (code === "DISK_FULL" ? brokers : [])) ?? [],
  };
  if (!fewest?.plan.partitions.length) return answer;
  const { plan, rollback, summary } = fewest;
  const { throttle, perBroker } = cluster.plan;
  begin(1);
  const costs = costsOf(subject, plan, throttle);
  begin(2);
  const options = { ...subject.planning, throttle: costs.throttle, maxMovesPerBroker: perBroker };
  const batched = perBroker === 0 ? undefined : subject.model.batches(plan, options);
  const parts = batched?.batches ?? [];
  const errors = errorsOf(costs.checked, ...(batched ? [pick(batched)] : []));
  const limits = { throttle: costs.throttle, perBroker, replacesRule: replacesRule && answer.settings !== undefined };
  const saved = subject.model.savePlan(plan);
  return {
    ...answer,
    moves: {
      summary,
      costs: { ...costs, checked: beyond(answer.checked, costs.checked) },
      errors,
      withoutRacks: !subject.planning.rackAware,
      batches: parts.length,
      topics: changesOf(rollback, plan),
      command: runCommands(limits),
      plan: new Blob([fileOf(plan)]),
      rollback: new Blob([fileOf(rollback)]),
      archive: archiveOf(
        { plan: `${saved}\n`, rollback: fileOf(rollback), settings: answer.settings },
        parts.map((part) => ({ plan: fileOf(part.plan), rollback: fileOf(part.rollback) })),
        limits,
        { errors, brokersDown: fewest.notes.find(({ code }) => code === "SOURCE_BROKER_DOWN")?.message },
      ),
    },
  };
}

/** Returns a plan as `podstripe isolate` and `podstripe rollback` print it. */
export const fileOf = (plan: Plan): string => `${JSON.stringify(plan)}\n`;

/** `throttle` is unchecked text. It becomes a number only after podstripe has accepted it. */
export function costsOf(subject: Subject, plan: Plan, throttle = ""): Costs {
  const { model, planning, topics } = subject;
  const options = {
    ...planning,
    throttle: throttle === "" ? null : throttle,
    // One group per topic counts the topics whose consumers get an epoch bump.
    groups: topics.map(({ name }) => ({ id: name, type: "consumer" as const, topics: [name] })),
  };
  const { moves, leaders, time, exposure, groups, unfinished, bytes, straysLeft, canary, ...found } = model.impact(
    plan,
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
    failures: failuresOf(subject, plan),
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
