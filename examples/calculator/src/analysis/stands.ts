// The blast radius of the pasted cluster, and the diagram of one topic. Runs in a worker.
import { blastRadius, type Broker, type Finding, type Share, type TopicConditions, type TopicState } from "podstripe";
import {
  columnsOfRows,
  outagesOf,
  reachOf,
  type Columns,
  type Grid,
  type Outages,
  type Reach,
} from "podstripe-elements/data";
import { topicRows, violationsOf } from "./judged.js";
import type { Cluster } from "../state.js";
import { viewed, type Subject } from "./subject.js";

export interface Stands {
  name: string;
  reach: Reach;
  outages: Outages;
  /** The partitions that the rule makes canaries. Absent if the pod is empty or cannot hold them. */
  canaries?: Share;
}

const radiusOptions = ({ broken }: Cluster) => ({
  brokerIds: broken.length > 0 ? broken : null,
  whatIf: { intervals: [], podSizes: [] },
  listPartitions: true,
});

/** Returns null if the input has no topics. */
export function stands(cluster: Cluster): Stands | null {
  const { name, topics, model, settings } = viewed(cluster);
  if (topics.length === 0) return null;
  const { step, pod, interval } = cluster;
  const podSize = settings.brokers.filter((broker) => broker.pod === pod).length;
  const whatIf = step === "pod" && interval > 0 && podSize > 0 && { intervals: [interval], podSizes: [podSize] };
  const radius = model.blastRadius({ ...settings, ...radiusOptions(cluster), ...(whatIf && { whatIf }) });
  const canaries = radius.whatIf.find(({ fits }) => fits)?.isolated;
  return { name, reach: reachOf(radius), outages: outagesOf(radius.partitions), canaries };
}

export interface Drawn extends Pick<Grid, "violations"> {
  topic: string;
  brokers: Broker[];
  columns: Columns;
  conditions: TopicConditions;
}

/** Returns the selected topic, or else the worst one that has partitions. */
export function drawn(cluster: Cluster): Drawn | null {
  const subject = viewed(cluster);
  const named = (name: string | undefined) => subject.topics.find((topic) => topic.name === name);
  const topic = named(cluster.topic) ?? named(topicRows(subject).find(({ partitions }) => partitions > 0)?.name);
  if (!topic) return null;
  const findings = violationsOf(subject).filter((finding) => finding.topic === topic.name);
  return diagramOf(subject, topic, cluster, findings);
}

/** Returns the diagram of a topic, which need not exist yet. `findings` are its violations. */
export function diagramOf(
  subject: Subject,
  topic: TopicState,
  cluster: Cluster,
  findings: Finding[] = [],
): Drawn | null {
  const { settings, model } = subject;
  const rules = settings.canary ? null : model.rules;
  const [conditions] = blastRadius({ ...settings, rules, current: [topic], ...radiusOptions(cluster) }).partitions;
  if (!conditions) return null;
  return {
    topic: topic.name,
    brokers: subject.settings.brokers,
    conditions,
    columns: columnsOfRows(topic.partitions, conditions),
    violations: new Map(findings.map(({ partition = -1, brokers = [] }) => [partition, brokers])),
  };
}
