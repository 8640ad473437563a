// The pasted cluster in the selected view, with the settings of the page. Runs in a worker.
import { load, snapshot } from "podstripe";
import type { Broker, Canary, Cluster as Model, Plan, Reassigned, Snapshot } from "podstripe";
import { memo } from "podstripe-elements/data";
import { brokersOf } from "../cluster.js";
import { hasFixedRules, ruleSource } from "../my-cluster/loaded-rule.js";
import { known, type Known } from "./inventory.js";
import { taskOf, type Cluster } from "../state.js";
import { counted } from "../controls/words.js";

export interface Subject extends Pick<Known, "topics"> {
  /** For example, "6 brokers, 2 topics (pasted)". */
  name: string;
  /** The parsed inputs, which are the same object for any settings. */
  model: Model;
  /** The rule that the page describes. */
  canary: Canary & { pod: string };
  /** The pods and the rule, which every report takes. Without `canary`, the input's own rules apply. */
  settings: { brokers: Broker[]; canary?: Canary; minInsyncReplicas: number | null };
  /** The settings of calls about plans. */
  planning: Subject["settings"] & { rackAware: boolean };
  /** Whether plans ignore racks only because none is known. The command would refuse to make them. */
  ignoresRacks: boolean;
  /** The kind of the input's rule, if the page's differs from it. */
  replaces?: "loaded" | "published";
}

/** Returns the cluster as it is now, under the rule on screen. The same inputs give the same object. */
export function current(cluster: Cluster): Subject {
  const { texts, canary, pod, interval, exempt, minIsr } = cluster;
  const input = known(texts);
  const isSelected = ruleSource(cluster, input.inventory) === "selected";
  // Isolate also describes a rule that is still incomplete.
  const isEdited = taskOf(cluster).kind === "isolate" && !hasFixedRules(cluster, input.inventory);
  const selection = isSelected || isEdited ? { canary, pod, interval, exempt } : null;
  return subjectOf(input, JSON.stringify(selection), minIsr, isSelected && input.inventory.rules.length > 0);
}

const subjectOf = memo((input: Known, selected: string, minIsr: number, replacesRule: boolean): Subject => {
  const { model, topics, inventory } = input;
  const selection = JSON.parse(selected) as Pick<Cluster, "canary" | "pod" | "interval" | "exempt"> | null;
  const { pod = "", interval = 0, exempt } = selection ?? inventory.rules[0] ?? {};
  const brokers = selection ? brokersOf(inventory.brokers, selection) : inventory.brokers;
  const canary = { pod, interval, exempt };
  const settings = { brokers, ...(selection && { canary }), minInsyncReplicas: minIsr || null };
  const wantsRacks = model.summary.settings?.rackAware !== false;
  const ignoresRacks = wantsRacks && brokers.every(({ rack }) => rack === undefined);
  return {
    canary,
    name: nameOf(brokers, topics, "pasted"),
    topics,
    model,
    settings,
    ignoresRacks,
    planning: { ...settings, rackAware: wantsRacks && !ignoresRacks },
    ...(replacesRule && { replaces: inventory.isPublished ? "published" : "loaded" }),
  };
});

const nameOf = (brokers: readonly unknown[], topics: readonly unknown[], view: string): string =>
  `${counted(brokers.length, "broker")}, ${counted(topics.length, "topic")} (${view})`;

/** Returns the pods and the rule that the page has selected, or no options if the input's own apply. */
export function ruleOptions({ settings: { brokers, canary } }: Subject): { brokers?: Broker[]; canary?: Canary } {
  return canary ? { brokers, canary } : {};
}

/** Returns the options that the command would have for racks. */
export const rackOptions = ({ planning: { rackAware } }: Subject): { rackAware: boolean; requireRacks: true } => ({
  rackAware,
  requireRacks: true,
});

/** Returns the moves of the task, or undefined if it has none or has no rule to apply. */
export function fewestMoves(cluster: Cluster): Reassigned | undefined {
  const { plan } = cluster;
  const { kind, brokers, maxMoves } = taskOf(cluster);
  const subject = current(cluster);
  if (subject.topics.length === 0) return undefined;
  if (kind === "isolate") {
    return subject.settings.canary?.interval === 0 ? undefined : isolated(subject, plan.partial, plan.internalTopics);
  }
  if (kind === "drain") return drained(subject, plan.partial, JSON.stringify(brokers));
  return kind === "rebalance" ? rebalanced(subject, plan.partial, plan.internalTopics, maxMoves) : undefined;
}

const isolated = memo(({ model, planning }: Subject, partial: boolean, internalTopics: boolean) =>
  model.isolate({ ...planning, partial, internalTopics, requireRacks: true }),
);

const drained = memo((subject: Subject, partial: boolean, brokers: string) => {
  const { minInsyncReplicas } = subject.settings;
  const brokerIds = JSON.parse(brokers) as number[];
  return subject.model.drain({
    ...ruleOptions(subject),
    ...rackOptions(subject),
    minInsyncReplicas,
    partial,
    brokerIds,
  });
});

const rebalanced = memo((subject: Subject, partial: boolean, internalTopics: boolean, maxMoves: number) => {
  const { minInsyncReplicas } = subject.settings;
  const limits = { partial, internalTopics: internalTopics || null, maxMoves: maxMoves || null };
  return subject.model.rebalance({ ...ruleOptions(subject), ...rackOptions(subject), minInsyncReplicas, ...limits });
});

/** Returns the cluster in the selected view. A plan that was pasted without topics is shown as it leaves them. */
export function viewed(cluster: Cluster): Subject {
  const subject = current(cluster);
  const { plan } = known(cluster.texts);
  if (plan && (cluster.as === "planned" || subject.topics.length === 0)) {
    return projected(subject, plan, "afterPlan", "pasted, as planned");
  }
  const moves = cluster.as === "running" || cluster.as === "isolated" ? fewestMoves(cluster)?.plan : undefined;
  if (!moves?.partitions.length) return subject;
  return cluster.as === "running"
    ? projected(subject, moves, "duringPlan", "pasted, while the plan runs")
    : afterPlan(subject, moves);
}

export const afterPlan = (subject: Subject, plan: Plan): Subject =>
  projected(subject, plan, "afterPlan", "pasted, after the plan");

const projected = memo((subject: Subject, plan: Plan, phase: "duringPlan" | "afterPlan", view: string): Subject => {
  // Unlike `after`, this also shows a plan that Kafka would reject.
  const text = snapshot({ snapshot: subject.model.toJson(), [phase]: plan });
  const [model, { topics = [] }] = [load(text), JSON.parse(text) as Snapshot];
  return { ...subject, name: nameOf(subject.settings.brokers, topics, view), topics, model };
});
