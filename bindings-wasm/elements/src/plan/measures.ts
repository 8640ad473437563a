// What the bars can measure, and a broker's figures in words.
import { sizeOf } from "../sizes.js";
import { count, counted } from "../words.js";
import { UNKNOWN, type Amount, type BrokerRow } from "./rows.js";

export interface Measure {
  name: string;
  of: (row: BrokerRow) => Amount;
  /** Returns the short figure above a bar. */
  format: (value: number) => string;
  /** The value of a full bar, unless a broker exceeds it. */
  top: number;
}

export const DISK_USE: Measure = {
  name: "Disk use",
  of: ({ disk }) => (disk ? { before: disk.percentBeforeNumber, after: disk.percentAfterNumber } : UNKNOWN),
  format: (percent) => `${Math.round(percent)}%`,
  top: 100,
};
const DATA: Measure = {
  name: "Data",
  of: ({ disk }) => (disk ? { before: disk.bytesBeforeNumber, after: disk.bytesAfterNumber } : UNKNOWN),
  format: (bytes) => sizeOf(BigInt(bytes)),
  top: 1,
};
const REPLICAS: Measure = { name: "Replicas", of: ({ replicas }) => replicas, format: count, top: 1 };
const LEADERS: Measure = { name: "Leaders", of: ({ leaders }) => leaders, format: count, top: 1 };

export const NEW_REPLICAS: Measure = {
  name: "New replicas",
  of: ({ added }) => ({ before: added, after: added }),
  format: count,
  top: 1,
};

/** Returns the measures that are known, or else the replicas. */
export function measuresOf(rows: readonly BrokerRow[]): Measure[] {
  const measures: Measure[] = [];
  const disks = rows.flatMap(({ disk }) => disk ?? []);
  if (disks.length > 0) measures.push(disks.every(({ percentBefore }) => percentBefore !== null) ? DISK_USE : DATA);
  if (rows.some(({ replicas }) => replicas.before !== null)) measures.push(REPLICAS, LEADERS);
  if (measures.length > 0) return measures;
  return [rows.some(({ added }) => added > 0) ? NEW_REPLICAS : REPLICAS];
}

export function changes(measure: Measure, row: BrokerRow): boolean {
  const { before, after } = measure.of(row);
  return before !== after;
}

/** Returns the first measure that the plan changes, such as the leaders if it copies nothing. */
export function defaultMeasure(measures: readonly Measure[], rows: readonly BrokerRow[]): Measure {
  // New partitions are empty, and have their own mark.
  const moved = rows.filter(({ added }) => added === 0);
  return measures.find((measure) => moved.some((row) => changes(measure, row))) ?? measures[0] ?? REPLICAS;
}

function inWords(name: string, { before, after }: Amount, format: Measure["format"]): string | undefined {
  if (before === null) return undefined;
  if (before === after) return `${name} ${format(before)}`;
  return `${name} ${format(before)} → ${after === null ? "unknown" : format(after)}`;
}

/** Returns all figures of a broker, for its tooltip and for screen readers. */
export function detailsOf(row: BrokerRow): string {
  const { disk, added } = row;
  const peak = disk?.percentPeak;
  const details = [
    row.condition === "down" && row.reasons.length === 0 && "down",
    ...row.reasons,
    row.isDrained && "to drain",
    row.pod && `pod ${row.pod}`,
    inWords("disk", DISK_USE.of(row), (percent) => `${percent}%`),
    peak && peak !== disk.percentBefore && peak !== disk.percentAfter && `peak ${peak}%`,
    inWords("data", DATA.of(row), DATA.format),
    inWords("replicas", row.replicas, count) ?? (added > 0 ? counted(added, "new replica") : "replicas unknown"),
    inWords("leaders", row.leaders, count),
  ];
  return details.filter(Boolean).join(", ");
}
