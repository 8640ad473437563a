// What the tasks are called, and what each needs before it can be planned.
import type { Inventory } from "../analysis/inventory.js";
import { topicLabel, type Wrong } from "../controls/labels.js";
import { taskOf, type Cluster, type Task } from "../state.js";

interface Words {
  name: string;
  purpose: string;
  /** The name of the second step. */
  step: string;
  /** The heading of the result. */
  plan: string;
}

const FEWEST = "Plan with the fewest moves";

export const WORDS: Record<Task["kind"], Words> = {
  create: {
    name: "Create topics",
    purpose: "Place new topics by load, under the rule",
    step: "Topics",
    plan: "New topics",
  },
  grow: {
    name: "Add partitions",
    purpose: "Grow a topic without breaking the rule",
    step: "Partitions",
    plan: "New partitions",
  },
  isolate: { name: "Isolate", purpose: "Choose a canary pod, or repair one", step: "Canary pod", plan: FEWEST },
  drain: { name: "Drain a broker", purpose: "Move every replica off some brokers", step: "Brokers", plan: FEWEST },
  rebalance: { name: "Rebalance", purpose: "Even out data and leaders", step: "Limits", plan: "Plan to rebalance" },
};

export const wordsOf = (cluster: Cluster): Words => WORDS[taskOf(cluster).kind];

export const createsPartitions = ({ kind }: Task): boolean => kind === "create" || kind === "grow";

/** Returns what the user must still enter or correct, or undefined if the task can be planned. podstripe checks the values. */
export function missingInput(task: Task, { topics, listsTopics, planned }: Inventory): Wrong | undefined {
  if (task.kind === "isolate" && (listsTopics || planned > 0)) return undefined;
  if (task.kind !== "create" && topics.length === 0) {
    if (listsTopics) return { message: "The cluster has no topics for this task." };
    return { message: "This task needs the current topics. Add them in step 1." };
  }
  if (task.kind === "drain" && task.brokers.length === 0) return { message: "Select the brokers to drain." };
  if (task.kind === "grow") {
    if (task.topic === "") return { message: "Choose one of the cluster's topics." };
    if (!topics.includes(task.topic)) return { label: "Topic", message: "The cluster has no such topic." };
    if (task.partitions < 1) return { label: "Partitions to add", message: "Enter at least 1." };
  }
  if (task.kind !== "create") return undefined;
  if (task.newTopics.length === 0) return { message: "Add a topic." };
  for (const [at, { name, partitions, configs }] of task.newTopics.entries()) {
    const { fault } = configsOf(configs);
    if (name.trim() === "") return { label: topicLabel("Name", at), message: "Enter a name." };
    if (partitions < 1) return { label: topicLabel("Partitions", at), message: "Enter at least 1." };
    if (fault !== undefined) return { label: topicLabel("Configs", at), message: fault };
  }
  return undefined;
}

/** Reads lines of `name=value`. Blank lines and comments are skipped, as in a properties file. */
export function configsOf(text: string): { configs: Map<string, string>; fault?: string } {
  const configs = new Map<string, string>();
  for (const [at, line] of text.split(/\r\n?|\n/).entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const [, name, value = ""] = /^\s*([^\s=]+)\s*=(.*)$/.exec(line) ?? [];
    if (name === undefined) return { configs, fault: `Line ${at + 1} is not name=value.` };
    if (configs.has(name)) return { configs, fault: `${name} is given twice.` };
    configs.set(name, value.trim());
  }
  return { configs };
}
