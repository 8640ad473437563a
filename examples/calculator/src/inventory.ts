// What is known of a cluster from all texts that were pasted, and what is missing.
//
// A later text wins over an earlier one. What no text says stays unknown.
import { convert, parse } from "podstripe";
import type { Broker, Document, PartitionState, Plan, TopicState } from "podstripe";
import { inPods } from "./cluster.js";
import type { Cluster, Text } from "./state.js";
import { planned } from "./planned.js";
import { keyOfAll, readings, wordsOf, type Fault } from "./texts.js";
import { counted } from "./words.js";
import type { Step } from "./worker.js";

/** A text, as the page lists it. */
export interface Entry {
  /** What it was taken for: "the output of kafka-topics --describe, 12 topics, 480 partitions". */
  what: string;
  notes: string[];
  fault?: Fault;
}

export interface Inventory {
  entries: Entry[];
  brokers: Broker[];
  /** Whether a text lists the brokers; if none does, they are those that topics name. */
  isListed: boolean;
  /** Brokers that topics name though a text lists the brokers without them. */
  unlisted: number[];
  topics: { name: string; partitions: number }[];
  partitions: number;
  /** How many partitions the pasted plan has. */
  planned: number;
  hasSizes: boolean;
}

/** The same with all that workers need of it. */
export interface Known {
  inventory: Inventory;
  topics: TopicState[];
  plan: Plan | undefined;
  /** What kafka-log-dirs printed; empty where nothing did. */
  sizes: string;
}

/** The name of a topic of which a text shows the replicas alone. */
const UNNAMED = "unnamed";

export const inventory = (cluster: Cluster, step: (step: Step) => void): Inventory => known(cluster, step).inventory;

let last: { key: string; known: Known } | undefined;

export function known(cluster: Cluster, step: (step: Step) => void = () => {}): Known {
  const { texts, canary, pod } = cluster;
  const key = JSON.stringify([keyOfAll(texts), canary, pod]);
  if (last?.key !== key) last = { key, known: merged(cluster, step) };
  return last.known;
}

function merged({ texts, canary, pod }: Cluster, step: (step: Step) => void): Known {
  const of = texts.length;
  const read = readings(texts, (at) => step({ done: at, of, words: `input ${at + 1} of ${of}` }));
  const brokers = new Map<number, Broker>();
  const pods = new Map<number, string>();
  const topics = new Map<string, TopicState>();
  let plan: Plan | undefined;
  let sizes: Text = "";
  const entries = read.map((reading, at): Entry => {
    if ("fault" in reading) return { what: "", notes: [], fault: reading.fault };
    const { document } = reading;
    for (const broker of document.brokers ?? document.brokerList?.map((id) => ({ id })) ?? []) {
      brokers.set(broker.id, { ...brokers.get(broker.id), ...said(broker) });
    }
    for (const { brokerSetId, brokerIds } of document.brokerSets ?? []) {
      for (const id of brokerIds) pods.set(id, brokerSetId);
    }
    for (const topic of document.topics ?? []) topics.set(topic.name, joined(topics.get(topic.name), topic));
    // What --generate prints shows replicas as they are, too: better than nothing.
    const before = document.proposed && document.current ? planned([], document.current) : [];
    for (const topic of before) if (!topics.has(topic.name)) topics.set(topic.name, topic);
    const own = planOf(document, () => wordsOf(texts[at] ?? ""), [...topics.keys()]);
    plan = own ?? plan;
    if (document.logDirs) sizes = texts[at] ?? "";
    return {
      what: [document.what, ...counts(document, own)].join(", "),
      notes: document.notes.map(({ message }) => message),
    };
  });
  const named = namedIn([...topics.values()], plan);
  const isListed = brokers.size > 0;
  const unlisted = isListed ? named.filter((id) => !brokers.has(id)) : [];
  for (const id of isListed ? pods.keys() : [...named, ...pods.keys()]) if (!brokers.has(id)) brokers.set(id, { id });
  for (const [id, pod] of pods) brokers.set(id, { ...brokers.get(id), id, pod });
  const all = [...brokers.values()].sort((left, right) => left.id - right.id);
  const list = [...topics.values()];
  return {
    inventory: {
      entries,
      brokers: canary ? inPods(all, canary, pod) : all,
      isListed,
      unlisted,
      topics: list.map(({ name, partitions }) => ({ name, partitions: partitions.length })),
      partitions: list.reduce((sum, { partitions }) => sum + partitions.length, 0),
      planned: plan?.partitions.length ?? 0,
      hasSizes: sizes !== "",
    },
    topics: list,
    plan,
    sizes: wordsOf(sizes),
  };
}

/** What a text says of a broker: where it has nothing to say, an earlier one may. */
const said = (broker: Broker): Broker =>
  Object.fromEntries(
    Object.entries(broker).filter(([name, value]) => name !== "pod" || value !== null),
  ) as unknown as Broker;

/** A listing of some partitions leaves the others as they were known. */
function joined(before: TopicState | undefined, topic: TopicState): TopicState {
  if (!before || !topic.partial) return topic;
  const rows = new Map<number, PartitionState>(
    [...before.partitions, ...topic.partitions].map((row) => [row.partition, row]),
  );
  return { ...before, partitions: [...rows.values()].sort((left, right) => left.partition - right.partition) };
}

/** The plan that a text holds. */
function planOf(
  { proposed, plan, current, replicas, proposals }: Document,
  words: () => string,
  topics: readonly string[],
): Plan | undefined {
  if (proposals) return parse(convert(words(), "reassignment")).plan;
  const topic = topics.length === 1 ? (topics[0] ?? UNNAMED) : UNNAMED;
  const rows = replicas?.map((replicas, partition) => ({ topic, partition, replicas }));
  return proposed ?? plan ?? current ?? (rows && { version: 1, partitions: rows });
}

/** "12 topics", "480 partitions", ... */
function counts(document: Document, plan: Plan | undefined): string[] {
  const { brokers, brokerList, topics, topicsToMove, logDirs, brokerSets } = document;
  const some = (value: number | undefined, one: string, more?: string): string[] =>
    value === undefined ? [] : [counted(value, one, more)];
  const partitions = topics?.reduce((sum, topic) => sum + topic.partitions.length, 0);
  return [
    ...some(brokers?.length ?? brokerList?.length, "broker"),
    ...some(brokerSets?.length, "broker set"),
    ...some(topics?.length ?? topicsToMove?.length, "topic"),
    ...some(partitions ?? plan?.partitions.length, "partition"),
    ...some(logDirs?.sizes.length, "replica"),
  ];
}

function namedIn(topics: readonly TopicState[], plan: Plan | undefined): number[] {
  const ids = new Set<number>();
  for (const { partitions } of topics) for (const { replicas } of partitions) for (const id of replicas) ids.add(id);
  for (const { replicas } of plan?.partitions ?? []) for (const id of replicas) ids.add(id);
  return [...ids].sort((left, right) => left - right);
}
