// Shortens the names of racks and pods so that they remain distinguishable.
import type { Broker } from "podstripe";

/** The length up to which a name is shown whole where there is enough room. */
export const LONGEST_NAME = 20;

/** Returns a function that gives each rack or pod of these brokers a distinct label of at most `limit` characters. */
export function labeller(brokers: readonly Broker[], kind: "pod" | "rack", limit: number): (name: string) => string {
  const names = new Set(brokers.map((broker) => broker[kind] ?? ""));
  const long = [...names].filter((name) => [...name].length > limit);
  const labels = new Map<string, string>();

  function assign(group: readonly string[]): void {
    const byLabel = new Map<string, string[]>();
    const shorten = shortener(group, limit);
    for (const name of group) {
      const label = shorten(name);
      byLabel.set(label, [...(byLabel.get(label) ?? []), name]);
    }
    for (const [label, alike] of byLabel) {
      // Names with the same label have more in common than the whole group, so more of them can be omitted.
      if (alike.length > 1 && alike.length < group.length) assign(alike);
      else for (const name of alike) labels.set(name, unused(label));
    }
  }

  /** Numbers a label if it is already a name or another label. */
  function unused(label: string): string {
    let result = label;
    for (let number = 2; names.has(result); number += 1) {
      result = `${[...label].slice(0, limit - `#${number}`.length).join("")}#${number}`;
    }
    names.add(result);
    return result;
  }

  assign(long);
  return (name) => labels.get(name) ?? name;
}

/** Returns a function that omits the start and the end that all these names share, and then the middle if necessary. */
function shortener(names: readonly string[], limit: number): (name: string) => string {
  const byWords = trimmer(names, /[\p{L}\p{N}]+|./gsu);
  // Whole words read better, but the difference may be in the middle of a long word.
  const differ = new Set(names.map((name) => withoutMiddle(byWords(name), limit))).size > 1;
  const trim = differ ? byWords : trimmer(names, /./gsu);
  return (name) => withoutMiddle(trim(name), limit);
}

function withoutMiddle(name: string, limit: number): string {
  const characters = [...name];
  if (characters.length > limit) characters.splice(Math.floor(limit / 2), characters.length - limit + 1, "…");
  return characters.join("");
}

/** Returns a function that replaces the parts at either end that all these names share with an ellipsis. */
function trimmer(names: readonly string[], part: RegExp): (name: string) => string {
  const split = (name: string): string[] => name.match(part) ?? [];
  const all = names.map(split);
  let [start, end] = [0, 0];
  // At least one part of each name remains.
  const isShared = (at: number): boolean =>
    all.length > 1 && all.every((parts) => parts.length > start + end + 1 && parts.at(at) === all[0]?.at(at));
  while (isShared(start)) start += 1;
  while (isShared(-1 - end)) end += 1;
  return (name) => {
    const kept = split(name).slice(start, -end || undefined);
    return (start > 0 ? "…" : "") + kept.join("") + (end > 0 ? "…" : "");
  };
}
