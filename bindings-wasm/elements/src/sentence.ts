// What brokers can hurt, in a sentence.
import type { Share, TopicConditions } from "podstripe";
import type { Reach } from "./reach.js";
import { count } from "./words.js";

/** The partitions that are already unavailable. `underMinIsr` excludes the offline ones. */
export interface Outages {
  offline: number;
  underMinIsr: number;
}

export function outagesOf(topics: readonly TopicConditions[]): Outages {
  const outages = { offline: 0, underMinIsr: 0 };
  for (const { now } of topics) {
    for (const health of now) if (health === "offline" || health === "underMinIsr") outages[health] += 1;
  }
  return outages;
}

/** Returns a sentence about the outages, after a space, or nothing if there are none. */
export function alreadyDown(outages?: Outages): string {
  const { offline = 0, underMinIsr = 0 } = outages ?? {};
  const already = [
    offline > 0 && `${count(offline)} offline`,
    underMinIsr > 0 && `${count(underMinIsr)} under min ISR`,
  ];
  return offline + underMinIsr > 0 ? ` Already ${already.filter(Boolean).join(" and ")}.` : "";
}

/** Describes what a bad build on a pod affects. During an outage, no partition is called unaffected. */
export function ofPod(pod: string, { part, whole, percent }: Share, outages?: Outages): string {
  const down = alreadyDown(outages);
  if (part === 0) {
    return `The canary tests nothing: none of ${count(whole)} partitions has a replica in pod ${pod}.${down}`;
  }
  const rest = whole - part;
  const unaffected = rest === 0 ? "" : ` ${count(rest)} ${rest === 1 ? "is" : "are"} unaffected.`;
  return `A bad build on pod ${pod} affects ${count(part)} of ${count(whole)} partitions (${percent}%).${down || unaffected}`;
}

export function withoutBroken(
  broken: readonly number[],
  radius: NonNullable<Reach["broken"]>,
  outages?: Outages,
): string {
  const { hosted, belowMinIsr, alreadyBelowMinIsr } = radius;
  const parts = [
    [radius.offline.part, "offline"],
    [radius.goesUnderMinIsr, "under min ISR"],
    [hosted.part - belowMinIsr.part - alreadyBelowMinIsr.part, "with fewer replicas"],
    [alreadyBelowMinIsr.part, "already under min ISR"],
    [radius.led.part, "without their leader"],
  ] as const;
  const said = parts.filter(([number]) => number > 0).map(([number, what]) => `${count(number)} ${what}`);
  const what = said.length > 0 ? said.join(", ") : "none affected";
  const offline = outages?.offline ? ` Already ${count(outages.offline)} offline.` : "";
  return `With ${brokersOf(broken)} down, out of ${count(radius.partitions)} partitions: ${what}.${offline}`;
}

const brokersOf = (ids: readonly number[]): string =>
  ids.length > 8 ? `${ids.length} brokers` : `broker${ids.length > 1 ? "s" : ""} ${ids.join(", ")}`;
