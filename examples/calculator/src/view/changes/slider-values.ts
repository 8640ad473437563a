// The values that the sliders of a pod offer.
import type { GridCell } from "podstripe";

/** The intervals that the first screen offers until the full module has compared pods. */
export const FIRST_INTERVALS = [10, 12, 15, 20];

/** Returns the sizes that work with the interval, and the intervals that work with the size. */
export function workingValues(
  grid: readonly GridCell[],
  size: number,
  interval: number,
): Record<"sizes" | "intervals", number[]> {
  const working = grid.filter(({ obstacle }) => obstacle === null);
  const nearest = (name: "podSize" | "interval", value: number): number | undefined =>
    working.map((cell) => cell[name]).sort((left, right) => Math.abs(left - value) - Math.abs(right - value))[0];
  const column = nearest("interval", interval);
  const row = nearest("podSize", size);
  return {
    sizes: working.filter((cell) => cell.interval === column).map(({ podSize }) => podSize),
    intervals: working.filter(({ podSize }) => podSize === row).map((cell) => cell.interval),
  };
}
