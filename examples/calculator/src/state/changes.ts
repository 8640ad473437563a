// The changes that can be made to a cluster. Each is one call of the library.
import * as v from "valibot";
import { Count, Exempt, Ids, TextField, orNull } from "./fields.js";

const off = v.optional(v.boolean(), false);
const on = v.optional(v.boolean(), true);
const blank = v.optional(v.string(), "");

/** podstripe recommends whatever is null. If all is null, a cluster with a rule keeps it, and is repaired. */
const Canary = v.object({
  kind: v.literal("canary"),
  way: orNull(v.picklist(["pod", "leader"])),
  /** The name of the pod. */
  pod: orNull(v.string()),
  brokers: orNull(Ids),
  /** The number of brokers to recommend. Ignored if `brokers` is given. */
  size: orNull(Count),
  interval: orNull(v.number()),
  exempt: orNull(Exempt),
  /** The highest exposure of a recommendation, in percent. */
  maxExposure: orNull(v.number()),
  /** Whether to plan for the partitions that can reach the goal, if others cannot. */
  partial: off,
  internalTopics: off,
});

const AddBrokers = v.object({
  kind: v.literal("add"),
  count: v.optional(Count, 3),
  /** Their ids, in place of `count` and the next free ones. Those that the cluster has already are only filled. */
  brokers: orNull(Ids),
  /** If a name is empty, podstripe chooses. */
  rack: blank,
  pod: blank,
  diskBytes: orNull(Count),
  /** Whether to move replicas onto the new brokers. */
  fill: on,
  internalTopics: off,
});

const Retire = v.object({ kind: v.literal("retire"), brokers: v.optional(Ids, []), partial: off });

const Rebalance = v.object({
  kind: v.literal("rebalance"),
  maxMoves: orNull(v.number()),
  bytesOnly: off,
  partial: off,
  internalTopics: off,
});

export const NewTopic = v.object({
  name: v.optional(v.string(), "new-topic"),
  partitions: v.optional(v.number(), 12),
  replicationFactor: v.optional(v.number(), 3),
  /** The expected size of one copy. */
  bytes: orNull(Count),
  /** One `name=value` per line. */
  configs: blank,
});
export type NewTopic = v.InferOutput<typeof NewTopic>;

/** `seed` is decimal text. If it is empty, it follows from the topics' names. */
const placer = { balance: on, seed: blank };

const Create = v.object({ kind: v.literal("create"), topics: v.optional(v.array(NewTopic), [{}]), ...placer });

const Grow = v.object({
  kind: v.literal("grow"),
  topic: blank,
  partitions: v.optional(v.number(), 1),
  /** The count to reach, in place of the number to add. */
  total: v.optional(Count),
  ...placer,
});

const PastedPlan = v.object({
  kind: v.literal("plan"),
  /** Null stands for the plan among the cluster's inputs, where versions 1 to 6 kept it. */
  text: v.optional(v.nullable(TextField), ""),
});

export const Change = v.variant("kind", [Canary, AddBrokers, Retire, Rebalance, Create, Grow, PastedPlan]);
export type Change = v.InferOutput<typeof Change>;
export type ChangeOf<Kind extends Change["kind"]> = Extract<Change, { kind: Kind }>;

/** Returns a change with the defaults of its kind. */
export function newChange<Kind extends Change["kind"]>(kind: Kind, fields?: Partial<ChangeOf<Kind>>): ChangeOf<Kind> {
  return v.parse(Change, { ...fields, kind }) as ChangeOf<Kind>;
}

export const CHANGE_NAMES: Record<Change["kind"], string> = {
  canary: "Canary",
  add: "Add brokers",
  retire: "Retire brokers",
  rebalance: "Rebalance",
  create: "Create topics",
  grow: "Add partitions",
  plan: "Paste a plan",
};
