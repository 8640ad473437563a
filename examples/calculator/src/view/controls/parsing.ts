// Reads the text of fields. Each function throws a sentence for the user.
import type { Broker } from "podstripe";
import { count } from "podstripe-elements/data";
import { MOST_BROKERS } from "../../state/design.js";

/** Accepts thousands separators. */
export function countOf(text: string, min: number, max: number): number {
  const digits = text.trim().replace(/^\d{1,3}(,\d{3})+$/, (grouped) => grouped.replaceAll(",", ""));
  if (!/^\d+$/.test(digits)) throw new Error("Enter a whole number.");
  if (Number(digits) < min) throw new Error(`Enter at least ${count(min)}.`);
  if (Number(digits) > max) throw new Error(`Enter at most ${count(max)}.`);
  return Number(digits);
}

/** Returns a positive decimal number of `unit`s in bytes, or null for an empty text. */
export function amountOf(text: string, unit: number, max = Infinity): number | null {
  if (text.trim() === "") return null;
  if (!/^(\d+\.?\d*|\.\d+)$/.test(text.trim())) throw new Error("Enter a number, such as 1.5, or leave it empty.");
  if (Number(text) > max) throw new Error(`Enter at most ${count(max)}, and check the unit.`);
  const bytes = Math.round(Number(text) * unit);
  if (bytes === 0) throw new Error("Enter more than 0, or leave it empty.");
  if (!Number.isSafeInteger(bytes)) throw new Error("This number is too large.");
  return bytes;
}

export const itemsOf = (text: string): string[] => text.match(/[^\s,]+/g) ?? [];

/** Reads ids and ranges, such as "4, 10-12". `expand` returns the ids of a range. */
function rangesOf(text: string, expand: (from: number, to: number) => number[]): number[] {
  const ids = itemsOf(text.replaceAll(/\s*-\s*/g, "-")).flatMap((item) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(item) ?? [];
    if (!(Number(first) <= Number(last))) throw new Error(`"${item}" is not a broker id or a range.`);
    return expand(Number(first), Number(last));
  });
  return [...new Set(ids)].sort((left, right) => left - right);
}

/** Reads the ids of brokers that need not exist. */
export const newIdsOf = (text: string): number[] =>
  rangesOf(text, (from, to) => {
    if (to - from >= MOST_BROKERS) throw new Error(`A range has at most ${count(MOST_BROKERS)} ids.`);
    return Array.from({ length: to - from + 1 }, (_, at) => from + at);
  });

/** Both ends of a range must be brokers of the cluster, if any are known. */
export function idsOf(text: string, brokers: readonly Broker[]): number[] {
  if (brokers.length === 0) return newIdsOf(text);
  const known = brokers.map(({ id }) => id);
  return rangesOf(text, (from, to) => {
    const unknown = [from, to].find((id) => !known.includes(id));
    if (unknown !== undefined) throw new Error(`The cluster has no broker ${unknown}.`);
    return known.filter((id) => id >= from && id <= to);
  });
}
