// What a card says besides the sentence.
import type { Broker } from "podstripe";
import type { Card } from "./card.js";
import type { Judged } from "../state.js";
import { count, counted } from "../controls/words.js";

interface Shown {
  name: string;
  brokers: readonly Broker[];
  judged: Judged;
  /** The min ISR that applies, in words. */
  minIsr: string;
  /** The topic that is drawn. */
  topic: string;
  partitions: number;
  sentence: string;
  /** What the plan that is shown changes and costs. */
  plan?: string | undefined;
}

export function cardOf({
  name,
  brokers,
  judged,
  minIsr,
  topic,
  partitions,
  sentence,
  plan,
}: Shown): Omit<Card, "link"> {
  const { broken, interval, pod } = judged;
  const racks = new Set(brokers.map(({ rack }) => rack ?? "")).size;
  const rule =
    interval > 0 ? `1 in ${count(interval)} partitions must be confined to pod ${pod}` : "no canary partitions";
  return {
    title: name,
    sentence,
    facts: [
      ["Topic", `${topic}, ${counted(partitions, "partition")}`],
      ["Cluster", `${counted(brokers.length, "broker")}${racks > 1 ? ` in ${racks} racks` : ""}`],
      ["Rule", `${rule}; min ISR ${minIsr}`],
      // Without it nothing is said: brokers of a pasted cluster may be down.
      ...(broken.length === 0 ? [] : [["Simulated failure", brokenOf(broken)] as const]),
      ...(plan === undefined ? [] : [["Plan", plan] as const]),
    ],
  };
}

/** Broken brokers that are named, not only counted. */
const NAMED = 20;

const brokenOf = (ids: readonly number[]): string =>
  counted(ids.length, "broker") + (ids.length > NAMED ? "" : `: ${ids.join(", ")}`);
