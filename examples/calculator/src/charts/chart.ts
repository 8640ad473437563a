// What each chart is made of.
import type { PlotOptions } from "@observablehq/plot";

export interface Chart<T> {
  options: PlotOptions;
  /** What is pointed at was pressed. */
  pressed: (value: T) => void;
}

/** Digits that tell numbers apart, and no more: 0, 0.03, 0.4, 1.2, 13. */
export const short = (value: number): string =>
  value >= 9.95 ? value.toFixed(0) : value >= 0.95 ? value.toFixed(1) : String(Number(value.toPrecision(1)));
