// One row of the table of topics.

/** Counts of partitions. Null means that the input does not show the ISR. */
export interface TopicRow {
  name: string;
  partitions: number;
  offline: number | null;
  underMinIsr: number | null;
  violations: number;
  /** Partitions with a replica in the canary pod. */
  exposed: number;
}

export const byName = (left: TopicRow, right: TopicRow): number => (left.name < right.name ? -1 : 1);

export const worstFirst = (left: TopicRow, right: TopicRow): number =>
  (right.offline ?? 0) - (left.offline ?? 0) ||
  (right.underMinIsr ?? 0) - (left.underMinIsr ?? 0) ||
  right.violations - left.violations ||
  byName(left, right);
