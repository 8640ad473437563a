// What is marked above a column: podstripe's answer about its partition, in one word.
import type { PartitionHealth, TopicConditions } from "podstripe";

/** The worst first. What "goes" or "loses" does so without the broken brokers, the others are so already. */
export const MARKS = ["offline", "goesOffline", "underMinIsr", "goesUnderMinIsr", "losesLeader"] as const;
export type Mark = (typeof MARKS)[number];

export function markOf({ now, without, led }: TopicConditions, column: number): Mark | undefined {
  const health = without[column];
  if (health === "offline") return now[column] === health ? health : "goesOffline";
  if (health === "underMinIsr") return now[column] === health ? health : "goesUnderMinIsr";
  return led[column] ? "losesLeader" : undefined;
}

/** How many partitions of all topics have a mark. */
export function countOf(mark: Mark, topics: readonly TopicConditions[]): number {
  let count = 0;
  for (const topic of topics) {
    for (let column = 0; column < topic.partitions.length; column += 1) count += Number(markOf(topic, column) === mark);
  }
  return count;
}

const HEALTH: { [H in PartitionHealth]: string } = {
  inSync: "It is not under-replicated.",
  underReplicated: "It is under-replicated.",
  underMinIsr: "It is under min ISR.",
  offline: "It is offline.",
};

const CHANGES: { [M in Mark]?: string } = {
  goesOffline: "The simulated failure takes it offline.",
  goesUnderMinIsr: "The simulated failure takes it under min ISR.",
  losesLeader: "The simulated failure forces a leader election.",
};

/** What is known of a partition, in sentences; none where nothing is. */
export function sentencesOf(conditions: TopicConditions, column: number): string[] {
  const [now, mark] = [conditions.now[column], markOf(conditions, column)];
  return [now && HEALTH[now], mark && CHANGES[mark]].filter((words) => words !== undefined && words !== null);
}
