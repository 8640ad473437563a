// What podstripe finds wrong with the pasted cluster and the pasted plan. Runs in a worker.
import type { Audit, Finding } from "podstripe";
import { memo, outagesOf } from "podstripe-elements/data";
import { pick, type Checked } from "./checked.js";
import { known } from "./inventory.js";
import { worstFirst, type TopicRow } from "../my-cluster/topic-row.js";
import { planned, validated, type Proposal } from "./proposal.js";
import type { Cluster } from "../state.js";
import { current, viewed, type Subject } from "./subject.js";

export interface Judgment {
  /** The topics in the selected view, worst first. */
  rows: TopicRow[];
  topics?: Checked;
  /** The pasted plan, checked against the current topics, and its cost. */
  plan?: Checked;
  cost?: Proposal;
  preflight: Checked;
}

const audited = memo(({ model, settings }: Subject): Audit => model.audit({ ...settings, allowEmpty: true }));

export const isViolation = ({ code }: Finding): boolean =>
  code === "CANARY_OUTSIDE_POD" || code === "ORDINARY_INSIDE_POD";

/** Returns one finding for each partition that violates the rule. */
export const violationsOf = (subject: Subject): Finding[] => audited(subject).findings.filter(isViolation);

export const topicRows = memo((subject: Subject): TopicRow[] => {
  const { model, settings, canary } = subject;
  const pod = settings.brokers.some((broker) => broker.pod === canary.pod) ? canary.pod : null;
  const radius = model.blastRadius({ ...settings, pod, whatIf: { intervals: [], podSizes: [] }, listPartitions: true });
  const exposed = new Map(radius.topics.map(({ topic, hosted }) => [topic, hosted]));
  const violations = new Map<string | undefined, number>();
  for (const { topic } of violationsOf(subject)) violations.set(topic, (violations.get(topic) ?? 0) + 1);
  const rows = radius.partitions.map((conditions): TopicRow => {
    const { topic: name, partitions, now } = conditions;
    const { offline, underMinIsr } = outagesOf([conditions]);
    const isKnown = !now.includes(null);
    return {
      name,
      partitions: partitions.length,
      violations: violations.get(name) ?? 0,
      offline: isKnown || offline > 0 ? offline : null,
      underMinIsr: isKnown || underMinIsr > 0 ? underMinIsr : null,
      exposed: exposed.get(name) ?? 0,
    };
  });
  return rows.sort(worstFirst);
});

export function judged(cluster: Cluster): Judgment {
  const { plan } = known(cluster.texts);
  const [now, shown] = [current(cluster), viewed(cluster)];
  const { minInsyncReplicas: _minIsr, ...rule } = now.settings;
  const hasTopics = now.topics.length > 0;
  const judgment: Judgment = {
    rows: topicRows(shown),
    preflight: pick((hasTopics ? shown : now).model.preflight({ ...rule, internalTopics: false })),
  };
  if (hasTopics) judgment.topics = pick(audited(shown));
  if (plan) {
    judgment.plan = pick(validated(now, plan));
    if (hasTopics) judgment.cost = planned(now, plan);
  }
  return judgment;
}
