// Numbers, as all of the page says them.
import { count } from "podstripe-elements/data";

export { capitalized, count, counted, sizeOf } from "podstripe-elements/data";

/** Lists the first three names. */
export const firstOf = (names: readonly string[]): string =>
  names.slice(0, 3).join(", ") + (names.length > 3 ? ` and ${count(names.length - 3)} more` : "");
