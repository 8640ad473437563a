// Numbers, as all of the page says them.
import { count } from "podstripe-elements/data";

export { count, counted } from "podstripe-elements/data";

/** Two units, rounded down as the time is a lower bound: "2 h 3 min". */
export function timed(seconds: number): string {
  if (seconds < 60) return `${seconds} s`;
  const at = UNITS.findIndex(([, length]) => seconds >= length);
  const [[large, length], [small, part]] = [UNITS[at], UNITS[at + 1]] as [Unit, Unit];
  const rest = Math.floor((seconds % length) / part);
  return `${count(Math.floor(seconds / length))} ${large}${rest > 0 ? ` ${rest} ${small}` : ""}`;
}

type Unit = readonly [name: string, seconds: number];
const UNITS: readonly Unit[] = [
  ["d", 86_400],
  ["h", 3600],
  ["min", 60],
  ["s", 1],
];

/** Lists the first three names. */
export const firstOf = (names: readonly string[]): string =>
  names.slice(0, 3).join(", ") + (names.length > 3 ? ` and ${count(names.length - 3)} more` : "");

const SIZES = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
const rounded = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

/** Formats a decimal number of bytes, such as "2.82 MB". */
export function sizeOf(bytes: string | bigint): string {
  const power = Math.floor((String(bytes).length - 1) / 3);
  return `${rounded.format(Number(bytes) / 1000 ** power)} ${SIZES[power]}`;
}
