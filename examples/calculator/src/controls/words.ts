// Numbers, as all of the page says them.
import { count } from "podstripe-elements/data";

export { count, counted } from "podstripe-elements/data";

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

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
