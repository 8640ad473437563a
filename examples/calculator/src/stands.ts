// The pasted cluster as it stands, or as its plan leaves it: what brokers can hurt, and the topic that is drawn.
import { blastRadius, type BlastRadius, type Radius } from "podstripe";
import { countOf } from "../../../bindings-wasm/elements/src/condition.js";
import { columnsOfRows, type Columns } from "../../../bindings-wasm/elements/src/grid.js";
import type { Reach } from "./reached.js";
import type { Cluster } from "./state.js";
import { pasted, type Subject } from "./subject.js";

export interface Stands {
  /** The subject's name, its brokers, rule and size. */
  subject: Omit<Subject, "topics" | "sizes"> & { topics: number; partitions: number };
  reach: Reach & Pick<BlastRadius, "podless">;
  drawn: { topic: string; columns: Columns; conditions: BlastRadius["partitions"][number] } | undefined;
}

export function stands(cluster: Cluster): Stands | undefined {
  const { topics, sizes: _sizes, ...subject } = pasted(cluster);
  if (topics.length === 0) return undefined;
  const { brokers, canary, minIsr } = subject;
  const set = cluster.broken.length > 0 ? cluster.broken : null;
  const whatIf = { intervals: [], podSizes: [] };
  const request = { brokers, canary, brokerIds: set, minInsyncReplicas: minIsr, whatIf };
  // The conditions of each partition are wanted where brokers are broken, as the sentence counts them, and to draw.
  const all = blastRadius({ ...request, current: topics, listPartitions: set !== null });
  const some = topics.filter(({ partitions }) => partitions.length > 0);
  // Kafka's own topics are not what somebody looks for first.
  const topic =
    topics.find(({ name }) => name === cluster.topic) ?? some.find(({ name }) => !name.startsWith("__")) ?? some[0];
  const conditions = topic && blastRadius({ ...request, current: [topic], listPartitions: true }).partitions[0];
  const broken: Reach["broken"] = all.radius && withGoing(all.radius, all.partitions);
  return {
    subject: {
      ...subject,
      topics: topics.length,
      partitions: topics.reduce((sum, { partitions }) => sum + partitions.length, 0),
    },
    reach: { pods: all.pods, racks: all.racks, podless: all.podless, broken },
    drawn: topic &&
      conditions && { topic: topic.name, columns: columnsOfRows(topic.partitions, conditions), conditions },
  };
}

const withGoing = (radius: Radius, partitions: BlastRadius["partitions"]) => ({
  ...radius,
  goesUnderMinIsr: countOf("goesUnderMinIsr", partitions),
});
