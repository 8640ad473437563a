// Small helpers for the page's own labels. Sentences about a cluster come from podstripe.
export { capitalized, plainCounted as counted } from "podstripe-elements/data";

/** Counts have no separators, as in podstripe's sentences. */
export const count = (value: number): string => String(value);

/** Ends a sentence, unless it has its own mark. */
export const stopped = (text: string): string => (/[.?]$/.test(text) ? text : `${text}.`);

export const messageOf = (fault: unknown): string => (fault instanceof Error ? fault.message : String(fault));

/** Lists the first few items, and counts the others. */
export function firstOf(items: readonly (string | number)[], most = 3): string {
  const others = items.length > most ? ` and ${count(items.length - most)} more` : "";
  return items.slice(0, most).join(", ") + others;
}

/** Returns "broker 4", "brokers 4, 8" or "20 brokers". */
export function brokersNamed(ids: readonly number[]): string {
  if (ids.length === 0) return "no brokers";
  if (ids.length > 8) return `${count(ids.length)} brokers`;
  return `${ids.length === 1 ? "broker" : "brokers"} ${ids.join(", ")}`;
}
