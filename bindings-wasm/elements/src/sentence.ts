// What brokers can hurt, in a sentence.
import type { Share } from "podstripe";
import type { Reach } from "./reach.js";
import { count } from "./words.js";

/** What a pod can hurt. */
export function ofPod(pod: string, { part, whole, percent }: Share): string {
  const rest = whole - part;
  if (part === 0) {
    return `The canary tests nothing: none of ${count(whole)} partitions has a replica in pod ${pod}.`;
  }
  return (
    `A bad build on pod ${pod} affects ${count(part)} of ${count(whole)} partitions ` +
    `(${percent}%).${rest === 0 ? "" : ` ${count(rest)} ${rest === 1 ? "is" : "are"} unaffected.`}`
  );
}

export function withoutBroken(broken: readonly number[], radius: NonNullable<Reach["broken"]>): string {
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
  return `With ${brokersOf(broken)} down, out of ${count(radius.partitions)} partitions: ${what}.`;
}

const brokersOf = (ids: readonly number[]): string =>
  ids.length > 8 ? `${ids.length} brokers` : `broker${ids.length > 1 ? "s" : ""} ${ids.join(", ")}`;
