// A cluster that is described by a few numbers.
import type { Broker } from "podstripe";
import * as v from "valibot";
import { count } from "podstripe-elements/data";
import { Count, orNull } from "./fields.js";

/** Topics of the same shape. */
const TopicGroup = v.object({
  name: v.string(),
  count: Count,
  partitions: v.number(),
  replicationFactor: v.number(),
  /** The size of one copy of each topic. */
  bytes: orNull(Count),
});
export type TopicGroup = v.InferOutput<typeof TopicGroup>;

export const Brokers = v.array(v.custom<Broker>((value) => typeof value === "object" && value !== null));

export const Design = v.object({
  brokers: Brokers,
  diskBytes: orNull(Count),
  topics: v.array(TopicGroup),
  minIsr: v.optional(v.number(), 2),
  /** The rule under which the topics were placed. The brokers declare their pods. */
  rule: orNull(v.object({ pod: v.string(), interval: v.number() })),
  /** Decimal text, because a seed has 64 bits. */
  seed: v.optional(v.string(), "1"),
  spread: v.optional(v.picklist(["controller", "grouped"]), "controller"),
});
export type Design = v.InferOutput<typeof Design>;

export const MOST_BROKERS = 5000;
export const MOST_ZONES = 26;
const MOST_PARTITIONS = 1_000_000;

/** Returns brokers with ids from 1, in the zones "zone-a", "zone-b" and so on in turn. Zero zones means no racks. */
export function brokersIn(brokers: number, zones: number): Broker[] {
  const zoneOf = (at: number): string | null => (zones > 0 ? `zone-${String.fromCharCode(97 + (at % zones))}` : null);
  return Array.from({ length: brokers }, (_, at) => ({ id: at + 1, rack: zoneOf(at) }));
}

export const zonesOf = (brokers: readonly Broker[]): number => new Set(brokers.flatMap(({ rack }) => rack ?? [])).size;

/** Returns one entry for each topic. Throws if the design is too large. */
export function topicsOf({ topics }: Design): Omit<TopicGroup, "count">[] {
  const partitions = topics.reduce((sum, group) => sum + group.count * Math.max(1, group.partitions), 0);
  if (partitions > MOST_PARTITIONS) {
    throw new Error(`the design has ${count(partitions)} partitions; the limit is ${count(MOST_PARTITIONS)}`);
  }
  return topics.flatMap(({ count: length, name, ...shape }) =>
    Array.from({ length }, (_, at) => ({ ...shape, name: length === 1 ? name : `${name}-${at + 1}` })),
  );
}
