// Describes the loaded cluster and a placement on it, for which podstripe has no overview.
import type { Created } from "../analysis/creation.js";
import type { Inventory } from "../analysis/inventory.js";
import { count, counted } from "../controls/words.js";

export const named = (ids: readonly number[]): string =>
  ids.length > 12 ? counted(ids.length, "broker") : `broker${ids.length > 1 ? "s" : ""} ${ids.join(", ")}`;

/** Racks are counted only if every broker has one. */
function brokersInRacks(brokers: readonly { rack?: string | null }[]): string {
  const racks = new Set(brokers.map(({ rack }) => rack ?? null));
  return counted(brokers.length, "broker") + (racks.has(null) ? "" : ` in ${counted(racks.size, "rack")}`);
}

export function clusterSentence({ brokers, topics, partitions, listsTopics }: Inventory): string {
  const held =
    topics.length > 0 ? `${counted(partitions, "partition")} of ${counted(topics.length, "topic")}` : "no topics";
  const down = brokers.filter(({ fenced }) => fenced).map(({ id }) => id);
  const outage = down.length > 0 ? ` Down: ${named(down)}.` : "";
  return `${brokersInRacks(brokers)}${listsTopics ? `, with ${held}.` : ". The topics are not loaded."}${outage}`;
}

export function creationSentence({ topics, load }: Created): string {
  const added = topics.reduce((sum, { partitions }) => sum + partitions, 0);
  const canaries = topics.reduce((sum, { exposure }) => sum + (exposure?.confined.part ?? 0), 0);
  const [{ name, startPartition = 0 } = {}] = topics;
  const what = counted(added, startPartition > 0 ? "more partition" : "partition");
  const where = brokersInRacks(load.filter(({ replicas }) => replicas > 0));
  const ruled = `, ${canaries === 0 ? "none" : count(canaries)} of them ${canaries > 1 ? "canaries" : "a canary"}`;
  const total =
    startPartition > 0 ? ` It grows from ${count(startPartition)} to ${count(startPartition + added)}.` : "";
  const owner = topics.length > 1 ? counted(topics.length, "topic") : name;
  return `${owner}: ${what} on ${where}${topics.some(({ exposure }) => exposure) ? ruled : ""}.${total}`;
}
