// The pasted cluster in the selected view, with the settings of the page. Runs in a worker.
import { load, snapshot } from "podstripe";
import type { Broker, Canary, Cluster as Model, Plan, Reassigned, Snapshot } from "podstripe";
import { memo } from "podstripe-elements/data";
import { brokersOf } from "../cluster.js";
import { known, type Known } from "./inventory.js";
import type { Cluster } from "../state.js";
import { counted } from "../controls/words.js";

export interface Subject extends Pick<Known, "topics"> {
  /** For example, "6 brokers, 2 topics (pasted)". */
  name: string;
  /** The parsed inputs, which are the same object for any settings. */
  model: Model;
  /** The pods and the rule, which every report takes. */
  settings: { brokers: Broker[]; canary: Canary & { pod: string }; minInsyncReplicas: number | null };
  /** The settings of calls about plans. */
  planning: Subject["settings"] & { rackAware: boolean };
}

/** Returns the cluster as it is now. The result is the same object as long as the inputs are the same. */
export function current({ texts, canary, pod, interval, exempt, minIsr }: Cluster): Subject {
  return subjectOf(known(texts), JSON.stringify({ canary, pod, interval, exempt, minIsr }));
}

const subjectOf = memo(({ model, topics, inventory }: Known, rule: string): Subject => {
  const { canary, pod, interval, exempt, minIsr } = JSON.parse(rule) as Cluster;
  const brokers = brokersOf(inventory.brokers, { canary, pod });
  const settings = { brokers, canary: { pod, interval, exempt }, minInsyncReplicas: minIsr || null };
  return {
    name: nameOf(brokers, topics, "pasted"),
    topics,
    model,
    settings,
    planning: {
      ...settings,
      // With no rack known at all, this is the command's --disable-rack-aware. Partly known racks are an error.
      rackAware: model.summary.settings?.rackAware !== false && brokers.some(({ rack }) => rack !== undefined),
    },
  };
});

const nameOf = (brokers: readonly unknown[], topics: readonly unknown[], view: string): string =>
  `${counted(brokers.length, "broker")}, ${counted(topics.length, "topic")} (${view})`;

/** Returns the plan with the fewest moves, or undefined if there is no rule to apply. */
export function fewestMoves(cluster: Cluster): Reassigned | undefined {
  const { interval, plan } = cluster;
  return interval === 0 ? undefined : isolated(current(cluster), plan.partial, plan.internalTopics);
}

const isolated = memo(({ model, planning }: Subject, partial: boolean, internalTopics: boolean) =>
  model.isolate({ ...planning, partial, internalTopics, requireRacks: true }),
);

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
