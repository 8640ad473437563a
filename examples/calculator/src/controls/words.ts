// Numbers, as all of the page says them.
import { count } from "podstripe-elements/data";

export { count, counted, sizeOf } from "podstripe-elements/data";

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Lists the first three names. */
export const firstOf = (names: readonly string[]): string =>
  names.slice(0, 3).join(", ") + (names.length > 3 ? ` and ${count(names.length - 3)} more` : "");
