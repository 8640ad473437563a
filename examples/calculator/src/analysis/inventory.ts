// The pasted inputs, merged by podstripe. Runs in a worker.
import { load, merge } from "podstripe";
import type { Broker, Cluster, ErrorDetails, Merged, MergedInput, Plan, Snapshot, TopicState } from "podstripe";
import { SAMPLES, isSample } from "../my-cluster/sample-names.js";
import { sample } from "../my-cluster/sample.js";
import type { Text } from "../state.js";
import { counted } from "../controls/words.js";

export interface Fault extends Pick<ErrorDetails, "code" | "message" | "line" | "column"> {
  /** The part of the faulty line around the column, and the column's place in it. */
  excerpt?: { words: string; caret: number };
}

/** One input, as the page lists it. */
export interface Entry {
  /** For example, "the output of kafka-topics --describe, 12 topics, 480 partitions". */
  what: string;
  notes: string[];
  fault?: Fault;
}

export interface Inventory extends Omit<Merged, "snapshot" | "plan" | "inputs"> {
  entries: Entry[];
  brokers: Broker[];
  topics: string[];
  /** Whether an input lists the topics, even if there are none. */
  listsTopics: boolean;
  partitions: number;
  /** The number of partitions in the pasted plan. */
  planned: number;
  hasSizes: boolean;
  /** The rules of a snapshot or of the settings. */
  rules: Cluster["rules"];
  /** Whether these are the rules that the cluster has published. */
  isPublished: boolean;
  /** How loaded settings differ from the published ones, which the page uses in their place. */
  outdated?: string;
}

/** The merged inputs: the model that podstripe reads, and the topics that the page draws. */
export interface Known {
  topics: TopicState[];
  inventory: Inventory;
  plan: Plan | null;
  model: Cluster;
}

export const inventory = (texts: readonly Text[]): Inventory => known(texts).inventory;

let last: { key: string; known: Known } | undefined;

export function known(texts: readonly Text[]): Known {
  // Each message carries a new File object, so files are identified by name, size and date.
  const key = JSON.stringify(
    texts.map((text) => (typeof text === "string" ? text : [text.name, text.size, text.lastModified])),
  );
  if (last?.key !== key) last = { key, known: merged(texts) };
  return last.known;
}

function contentOf(text: Text): string {
  if (isSample(text)) return sample({ brokers: 18, topics: 24 }, text === SAMPLES.ruled);
  return typeof text === "string" ? text : new FileReaderSync().readAsText(text);
}

function merged(texts: readonly Text[]): Known {
  const inputs = texts.map(contentOf);
  const { snapshot: given, plan, inputs: read, notes, ...facts } = merge({ inputs });
  const loaded = load(given);
  const { conflict } = loaded.summary;
  const text = conflict === undefined ? given : asPublished(loaded);
  const { brokers = [], topics = [], logDirs } = JSON.parse(text) as Snapshot;
  const model = text === given ? loaded : load(text);
  return {
    topics,
    plan,
    model,
    inventory: {
      ...facts,
      notes: notes.filter(({ code }) => conflict === undefined || code !== "RULE_REPLACED"),
      isPublished: Boolean(model.summary.settings?.published?.rules.length),
      outdated: conflict,
      entries: read.map((input, at) => entryOf(input, inputs[at] ?? "")),
      brokers,
      topics: topics.map(({ name }) => name),
      listsTopics: model.summary.topics !== null,
      partitions: topics.reduce((sum, { partitions }) => sum + partitions.length, 0),
      planned: plan?.partitions.length ?? 0,
      hasSizes: logDirs !== undefined,
      rules: model.rules,
    },
  };
}

/** Returns the cluster's snapshot with its published pods and rules. `apply` would reject a plan for any others. */
function asPublished(cluster: Cluster): string {
  const { rules = [], pods = {} } = cluster.summary.settings?.published ?? {};
  const podOf = new Map(Object.entries(pods).flatMap(([pod, ids]) => ids.map((id) => [id, pod] as const)));
  return load(cluster, { rules, pods: new Map(cluster.brokers.map(({ id }) => [id, podOf.get(id) ?? null])) }).toJson();
}

function entryOf({ what, brokers, topics, partitions, sizes, notes, error }: MergedInput, text: string): Entry {
  if (error) return { what: "", notes: [], fault: faultOf(error, text) };
  const counts = Object.entries({ broker: brokers, topic: topics, partition: partitions, replica: sizes });
  return {
    what: [what, ...counts.flatMap(([noun, number]) => (number === null ? [] : counted(number, noun)))].join(", "),
    notes: notes.map(({ message }) => message),
  };
}

function faultOf({ code, message, line, column = 1 }: ErrorDetails, text: string): Fault {
  const own = line === undefined ? undefined : text.split("\n", line)[line - 1];
  if (own === undefined) return { code, message };
  const start = Math.max(0, column - 40);
  return { code, message, line, column, excerpt: { words: own.slice(start, start + 100), caret: column - 1 - start } };
}
