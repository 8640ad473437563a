// The changes that place new partitions.
import type { Cluster, PlacedTopic, Placement } from "podstripe";
import type { ChangeOf } from "../../state/changes.js";
import { configsOf } from "../../state/configs.js";
import { Incomplete, rackOption, type Step } from "./step.js";

export function createStep(before: Cluster, change: ChangeOf<"create">): Step {
  const { topics, balance } = change;
  if (topics.length === 0) throw new Incomplete("Add a topic.");
  const requested = topics.map(({ name, partitions, replicationFactor, bytes, configs }) => {
    if (name.trim() === "") throw new Incomplete("Enter the topic's name.");
    return { name: name.trim(), partitions, replicationFactor, expectedBytes: bytes, configs: configsOf(configs) };
  });
  const options = { balance, seed: seedOf(change) };
  return placed(before, before.place(requested, { ...options, ...rackOption(before) }));
}

export function growStep(before: Cluster, change: ChangeOf<"grow">): Step {
  const { topic, balance } = change;
  if (topic === "") throw new Incomplete("Enter one of the cluster's topics.");
  const options = { balance, seed: seedOf(change), ...rackOption(before) };
  const partitions = change.total === undefined ? change.partitions : change.total - partitionCountOf(before, topic);
  if (change.total !== undefined && partitions <= 0) return { start: before, after: before };
  const placement = before.addPartitions(topic, partitions, options);
  const [{ startPartition }] = placement.topics as [PlacedTopic];
  return { ...placed(before, placement), total: startPartition + partitions };
}

function partitionCountOf({ topics }: Cluster, topic: string): number {
  const known = topics?.find(({ name }) => name === topic);
  return known?.partitionCount ?? known?.partitions.length ?? 0;
}

const placed = (start: Cluster, placement: Placement): Step => ({
  start,
  after: start.after(placement),
  result: placement,
  plan: placement,
  placement,
});

/**
 * Returns the change's seed, or else FNV-1a of its names. A fixed seed would start every topic on the same brokers, and
 * a random one would not survive a link.
 */
export function seedOf(change: ChangeOf<"create" | "grow">): string {
  if (change.seed !== "") return change.seed;
  const names = change.kind === "grow" ? change.topic : change.topics.map(({ name }) => name.trim()).join();
  return String(
    [...names].reduce((hash, character) => Math.imul(hash ^ character.charCodeAt(0), 0x01000193) >>> 0, 0x811c9dc5),
  );
}
