// The partitions of all that podstripe takes for an assignment.
import type { Document, FlatPlacement, PartitionState, Placement, Plan, TopicState } from "podstripe";

/** Topics as they stand, a plan for kafka-reassign-partitions, or the answer of `place` or `placeFlat`. */
export type Assignment = readonly TopicState[] | Plan | Placement | FlatPlacement;

/** By topic. */
export function rowsOf(assignment: Assignment): Map<string, readonly PartitionState[]> {
  if ("partitions" in assignment) {
    const topics = new Map<string, PartitionState[]>();
    for (const row of assignment.partitions) {
      const rows = topics.get(row.topic);
      if (rows) rows.push(row);
      else topics.set(row.topic, [row]);
    }
    return topics;
  }
  const topics: readonly (TopicState | Placed)[] = "topics" in assignment ? assignment.topics : assignment;
  return new Map(topics.map((topic) => [topic.name, "partitions" in topic ? topic.partitions : placedRows(topic)]));
}

type Placed = (Placement | FlatPlacement)["topics"][number];

/** None of a topic that could not be placed. */
function placedRows(topic: Placed): PartitionState[] {
  if (!topic.replicas) return [];
  const { replicas, startPartition, replicationFactor } = topic;
  const count = ArrayBuffer.isView(replicas) ? replicas.length / replicationFactor : replicas.length;
  return Array.from({ length: count }, (_, at) => ({
    partition: startPartition + at,
    replicas: ArrayBuffer.isView(replicas)
      ? [...replicas.subarray(at * replicationFactor, (at + 1) * replicationFactor)]
      : (replicas[at] ?? []),
  }));
}

/** What a text shows: topics, or a plan. */
export const assignmentOf = ({ topics, proposed, plan, current }: Partial<Document>): Assignment | undefined =>
  topics && topics.length > 0 ? topics : (proposed ?? plan ?? current);

/** Returns the pod to which a placement has confined each partition of a topic, or undefined for any other assignment. */
export function confinedIn(assignment: Assignment, name: string): (string | null)[] | undefined {
  if (!("eligible" in assignment)) return undefined;
  const topics: readonly Placed[] = assignment.topics;
  const topic = topics.find((own) => own.name === name);
  if (!topic?.replicas) return undefined;
  const { specs } = topic;
  // A flat placement has three numbers per run: its start, its length and its set of brokers.
  const runs = ArrayBuffer.isView(specs)
    ? Array.from({ length: specs.length / 3 }, (_, at) => ({
        count: specs[3 * at + 1] ?? 0,
        pod: assignment.eligible[specs[3 * at + 2] ?? 0]?.pod ?? null,
      }))
    : specs;
  return runs.flatMap(({ count, pod }) => Array.from({ length: count }, () => pod));
}

/** Returns the first pod that a placement's rules isolate. */
export function isolatedPodOf(assignment: Assignment): string | undefined {
  const topics: readonly Placed[] = "eligible" in assignment ? assignment.topics : [];
  return topics.flatMap((topic) => (topic.replicas ? topic.exposure : []))[0]?.pod;
}
