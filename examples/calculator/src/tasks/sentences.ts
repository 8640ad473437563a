// The sentence that answers each task's question. It needs no DOM, so that the exported README can have it too.
import type { Created } from "../analysis/creation.js";
import type { Effect } from "../analysis/effect.js";
import type { Change } from "../analysis/failures.js";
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

/** Returns the number of replicas on these brokers. */
export function replicasOn(brokers: readonly number[], { load }: Effect): Change {
  const rows = load.filter(({ broker }) => brokers.includes(broker));
  const sum = (name: "replicasBefore" | "replicasAfter"): number => rows.reduce((total, row) => total + row[name], 0);
  return { before: sum("replicasBefore"), after: sum("replicasAfter") };
}

export function drainSentence(brokers: readonly number[], effect: Effect): string {
  const { before, after } = replicasOn(brokers, effect);
  if (before === 0) return `The input shows no replica on ${named(brokers)}.`;
  if (after > 0)
    return `The plan does not empty ${named(brokers)}: ${count(after)} of ${counted(before, "replica")} stay.`;
  if (effect.isPartial) {
    return `The plan moves ${counted(before, "replica")} off ${named(brokers)}. Any that the input does not show stay.`;
  }
  const receivers = effect.load.filter((row) => row.replicasAfter > row.replicasBefore).length;
  return `The plan empties ${named(brokers)}: ${counted(before, "replica moves", "replicas move")} to ${counted(receivers, "broker")}.`;
}

export function rebalanceSentence({ balance, summary }: Effect, hasPods: boolean): string {
  if (!balance) return summary ? "The plan evens out the brokers." : "No moves are needed.";
  const today = `Today, the fullest broker is ${balance.before.percentAboveMean}% above the mean${hasPods ? " of its pod" : ""}.`;
  if (!summary) return `${today} There is no plan to improve that.`;
  if (summary.replicasAdded === 0) return `${today} The plan only changes leaders.`;
  return `${today} After ${counted(summary.replicasAdded, "move")}: ${balance.after.percentAboveMean}%.`;
}
