// One row of the table of topics.
import type { TopicChanges } from "../analysis/plan.js";

/** Counts of partitions. Null means that the input does not show the ISR. */
export interface TopicRow {
  name: string;
  partitions: number;
  offline: number | null;
  underMinIsr: number | null;
  violations: number;
  /** Partitions with a replica in the canary pod. */
  exposed: number;
  /** Absent while there is no plan. */
  moves?: number;
}

export const byName = (left: TopicRow, right: TopicRow): number => (left.name < right.name ? -1 : 1);

export const worstFirst = (left: TopicRow, right: TopicRow): number =>
  (right.offline ?? 0) - (left.offline ?? 0) ||
  (right.underMinIsr ?? 0) - (left.underMinIsr ?? 0) ||
  (right.moves ?? 0) - (left.moves ?? 0) ||
  right.violations - left.violations ||
  byName(left, right);

/** Returns the rows with the moves of a plan, worst first. */
export function withMoves(rows: readonly TopicRow[] = [], changes?: readonly TopicChanges[]): readonly TopicRow[] {
  if (!changes) return rows;
  const moves = new Map(changes.map(({ name, partitions }) => [name, partitions]));
  return rows.map((row) => ({ ...row, moves: moves.get(row.name) ?? 0 })).sort(worstFirst);
}
