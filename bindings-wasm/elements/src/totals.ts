// The figures of several plans that run one after the other. Sizes and durations are written as core writes them.
import type { Audit, BrokerDisk, Impact, OverviewFigure } from "podstripe";
import { plainCounted as counted } from "./words.js";

/** What one plan costs. */
export interface Cost {
  replicas: number;
  /** The known bytes to copy. Null if no size is known. */
  bytes: bigint | null;
  lacksSizes: boolean;
  /** Null without a throttle or sizes, or if the copy never finishes. */
  seconds: bigint | null;
  neverFinishes: boolean;
}

export function costOf({ moves, bytes, time, overview }: Impact): Cost {
  const seconds = time?.pacedSeconds ?? time?.seconds;
  return {
    replicas: moves.replicaAdds,
    bytes: bytes.fullLocal === null ? null : BigInt(bytes.fullLocal),
    lacksSizes: bytes.unknown.length > 0,
    seconds: seconds && bytes.fullLocal !== null ? BigInt(seconds) : null,
    neverFinishes: overview.lines.some(({ label, severity }) => label === "time" && severity === "error"),
  };
}

/** Returns a size with one decimal, such as "2.1 TB". */
export function sizeText(bytes: bigint): string {
  if (bytes < 1000n) return counted(Number(bytes), "byte");
  const power = Math.min(6, Math.floor((String(bytes).length - 1) / 3));
  const unit = 1000n ** BigInt(power);
  const tenths = (bytes + unit / 20n) / (unit / 10n);
  return `${tenths / 10n}.${tenths % 10n} ${"kMGTPE"[power - 1]}B`;
}

const PERIODS = [
  { large: "d", length: 86_400n, small: "h", part: 3600n },
  { large: "h", length: 3600n, small: "min", part: 60n },
  { large: "min", length: 60n, small: "s", part: 1n },
];

/** Returns a duration in two units, rounded down, such as "2 h 3 min". */
export function durationText(seconds: bigint): string {
  const period = PERIODS.find(({ length }) => seconds >= length);
  if (!period) return `${seconds} s`;
  const { large, length, small, part } = period;
  const rest = (seconds % length) / part;
  return `${seconds / length} ${large}${rest === 0n ? "" : ` ${rest} ${small}`}`;
}

export const figureOf = (label: string, value: string | null, detail: string): OverviewFigure => ({
  label,
  value,
  before: null,
  detail,
  severity: null,
});

const sumOf = (values: readonly (bigint | null)[]): bigint => values.reduce<bigint>((sum, it) => sum + (it ?? 0n), 0n);

export function copyFigure(costs: readonly Cost[]): OverviewFigure {
  const label = "to copy";
  const copying = costs.filter(({ replicas }) => replicas > 0);
  if (copying.length === 0) return figureOf(label, "nothing", "no replica moves");
  const replicas = counted(
    copying.reduce((sum, cost) => sum + cost.replicas, 0),
    "replica",
  );
  if (copying.every(({ bytes }) => bytes === null)) return figureOf(label, null, `${replicas} of unknown size`);
  const size = sizeText(sumOf(copying.map(({ bytes }) => bytes)));
  if (copying.some(({ bytes, lacksSizes }) => bytes === null || lacksSizes)) {
    return figureOf(label, `≥ ${size}`, `${replicas}, some of unknown size`);
  }
  return figureOf(label, size, replicas);
}

/** `throttle` is that of the costs, in bytes per second. */
export function timeFigure(costs: readonly Cost[], throttle: bigint | null): OverviewFigure {
  const label = "time to copy";
  const copying = costs.filter(({ replicas }) => replicas > 0);
  if (copying.length === 0) return figureOf(label, "none", "no replica moves");
  if (copying.some(({ neverFinishes }) => neverFinishes)) {
    return { ...figureOf(label, "never", "a plan cannot finish"), severity: "error" };
  }
  if (throttle === null) return figureOf(label, null, "needs a throttle");
  if (copying.every(({ seconds }) => seconds === null)) return figureOf(label, null, "needs replica sizes");
  const rate = `${sizeText(throttle)}/s per broker`;
  return figureOf(label, durationText(sumOf(copying.map(({ seconds }) => seconds))), `or more, at ${rate}`);
}

/** Returns the fullest disk after the plans, with that before them. `overflows` has the disks that a plan overfills. */
export function diskFigure(
  before: Audit | undefined,
  after: Audit | undefined,
  overflows: readonly BrokerDisk[],
): OverviewFigure {
  const label = "fullest disk";
  const [earlier, later] = [before, after].map((audit) => audit?.overview.figures?.find((it) => it.label === label));
  if (!later) return figureOf(label, null, "needs disk sizes");
  const [worst] = [...overflows].sort(
    (left, right) => (right.percentAfterNumber ?? 0) - (left.percentAfterNumber ?? 0),
  );
  if (worst) {
    const figure = figureOf(label, `${worst.percentAfter}%`, `broker ${worst.broker}`);
    return { ...figure, before: earlier?.value ?? null, severity: "error" };
  }
  return { ...later, before: later.value === null || earlier?.value === later.value ? null : (earlier?.value ?? null) };
}
