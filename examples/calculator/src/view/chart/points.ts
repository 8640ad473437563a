// The points and axes of the chart of exposure against coverage.
import type { RecommendedChoice, Share } from "podstripe";
import { sizeText } from "podstripe-elements/data";
import type { Advice } from "../../compute/answers/advice.js";
import { counted } from "../../words.js";

export interface Point {
  interval: number;
  exposure: Share;
  coverage: Share;
  /** The choices with these figures. Without one, the exposure is an estimate. */
  choices: RecommendedChoice[];
  /** Why no pod works with the interval. */
  obstacle?: string;
}

/** The obstacles that every pod of an interval has, and then those of the pods that come closest to working. */
const TELLING = ["exposure", "noCanary", "plan", "disks"];

/** Returns the points of the choices, and then one for each other interval. */
export function pointsOf({ choices, grid, maxExposurePercent }: Advice): Point[] {
  const points: Point[] = [];
  for (const choice of choices) {
    const { interval, after, coverage } = choice;
    const same = points.find((own) => own.interval === interval && own.exposure.part === after.partitions.part);
    if (same) same.choices.push(choice);
    else points.push({ interval, exposure: after.partitions, coverage: coverage.topics, choices: [choice] });
  }
  for (const first of grid) {
    const { interval, exposure, coverage } = first;
    if (points.some((own) => own.interval === interval)) continue;
    const cells = grid.filter((cell) => cell.interval === interval);
    const [best = first] = [null, ...TELLING].flatMap((kind) => cells.filter((cell) => cell.obstacle === kind));
    const reason = best.obstacle === "exposure" ? `it is over the limit of ${maxExposurePercent}%` : best.message;
    points.push({ interval, exposure, coverage, choices: [], obstacle: best.obstacle ? reason : undefined });
  }
  return points;
}

export function toCopy({ bytesMoved, sizesUnknown, replicasMoved }: RecommendedChoice): string {
  if (replicasMoved === 0) return "nothing";
  if (bytesMoved === null) return counted(replicasMoved, "replica");
  return `${sizesUnknown > 0 ? "at least " : ""}${sizeText(BigInt(bytesMoved))}`;
}

export interface Axis {
  ticks: number[];
  /** Returns the position of a percentage, from 0 to 100. */
  at: (value: number) => number;
}

export function axisOf(values: readonly number[]): Axis {
  const most = Math.max(1, ...values);
  const step = [0.5, 1, 2, 5, 10, 20].find((own) => most <= 5 * own) ?? 20;
  const steps = Math.ceil(most / step);
  return {
    ticks: Array.from({ length: steps + 1 }, (_, at) => at * step),
    at: (value) => (100 * value) / (steps * step),
  };
}
