// Reduces an input or a plan to what podstripe has read from it. The text itself may have passwords, and is never kept.
//
// The result is written from the library's data, so nothing here has to recognize a secret. Merging the results gives
// the same cluster as merging the texts.
import {
  convert,
  merge,
  parse,
  type Broker,
  type Document,
  type Merged,
  type Snapshot,
  type WritableFormat,
} from "podstripe";
import type { Input } from "../state/state.js";
import { contentOf, textOfString, type Text } from "../state/text.js";
import { planIn } from "./steps/moves.js";

/** The topic configs that reports use. The library reads all that an input has. */
export const TOPIC_CONFIGS: ReadonlySet<string> = new Set([
  "cleanup.policy",
  "compression.type",
  "confluent.placement.constraints",
  "confluent.tier.enable",
  "min.insync.replicas",
  "remote.storage.enable",
  "retention.bytes",
  "segment.bytes",
  "leader.replication.throttled.replicas",
  "follower.replication.throttled.replicas",
]);

/** The fields of a saved plan, and of each of its partitions. */
const SAVED_PLAN = [
  "version",
  "podstripePlan",
  "clusterId",
  "partitions",
  "topicConfigs",
  "partitionBytes",
  "allowProtectedGrowth",
  "maxDiskPercent",
  "desiredState",
  "drains",
  "goal",
  "throttle",
];
const SAVED_ROW = ["topic", "partition", "replicas", "log_dirs", "from", "topicId"];

/** The partitions and replica sizes above which an input is kept as a snapshot, which is smaller and faster to read. */
const MOST_ROWS = 50_000;

/** `merged` is the result for this input alone, which podstripe must have accepted. */
export async function reducedInput(input: Input, merged: Merged): Promise<Input> {
  const [{ what = null, notes = [] } = {}] = merged.inputs;
  const text = await textOfString(factsOf(await contentOf(input.text), merged), input.name);
  return {
    ...input,
    text,
    read: { what: what ?? "", notes: withoutIgnored(notes).map(({ code, message }) => ({ code, message })) },
  };
}

/** Returns the plan in a text from any tool. Rejects if there is none. */
export async function reducedPlan(text: Text): Promise<Text> {
  const content = await contentOf(text);
  if (content.trim() === "") return "";
  const plan = planIn(content);
  const kept = content.includes('"podstripePlan"') ? savedPlanIn(content) : plan;
  return textOfString(JSON.stringify(kept), text instanceof File ? text.name : "");
}

/** No call returns a saved plan whole without its cluster, so the fields of the format are copied. */
function savedPlanIn(content: string): object {
  const json = content.slice(content.indexOf("{"), content.lastIndexOf("}") + 1);
  let saved: { partitions: object[] };
  try {
    saved = JSON.parse(json) as typeof saved;
  } catch {
    // The engine's message would quote the text.
    throw new Error("a saved plan must be a file of its own");
  }
  const only = (own: object, names: readonly string[]): object =>
    Object.fromEntries(Object.entries(own).filter(([name]) => names.includes(name)));
  return { ...only(saved, SAVED_PLAN), partitions: saved.partitions.map((row) => only(row, SAVED_ROW)) };
}

function factsOf(content: string, merged: Merged): string {
  const [{ what = null, partitions = null, sizes = null } = {}] = merged.inputs;
  const isLarge = !merged.plan && (partitions ?? 0) + (sizes ?? 0) > MOST_ROWS;
  const isSnapshot = /^\s*\{\s*"podstripeSnapshot"/.test(content);
  // `parse` does not read the rule topic.
  if (isLarge || isSnapshot || what === "the records of the rule topic") return snapshotOf(merged);
  // Nor does it say whether kcat has listed all topics. Brokers that are taken as stopped must not pass for listed.
  if (isKcat(merged) && !merged.snapshot.includes('"fenced":true')) return snapshotOf(merged);

  // A snapshot would lose the facts that wait for another input, such as the configs of topics that it lists.
  const document = parse(content);
  const { format, brokers, topics, configs, brokerSets, notes, unknown } = document;
  if (what === "the settings of podstripe.toml") return settingsOf(document, content);
  // The library does not accept these results of `parse` as input.
  if (document.replicas) return document.replicas.map((ids) => ids.join(":")).join();
  if (document.topicsToMove || document.proposals) return convert(content, format as WritableFormat);
  if (topics?.length === 0) return snapshotOf(merged);
  // Unlike sets, a map by broker id need not list all members of its pods.
  if (brokerSets && /^\W*\d+\W?\s*:\s*[^\s[]/.test(content)) {
    const pods = brokerSets.flatMap(({ brokerSetId, brokerIds }) => brokerIds.map((id) => [id, brokerSetId]));
    if (pods.length > 0) return JSON.stringify(Object.fromEntries(pods));
  }
  const mayBePaged = unknown?.some((fact) => fact.what === "topics");
  // Only `merge` joins a list of pages.
  if (mayBePaged && content.trimStart().startsWith("[")) return snapshotOf(merged);
  for (const own of [...(topics ?? []).map((topic) => topic.configs), ...Object.values(configs?.topic ?? {})])
    dropUnused(own);
  return JSON.stringify({
    ...document,
    ...(mayBePaged && pagingOf(content)),
    ...(format === "brokers" && !showsFencing(content) && { brokers: brokers?.map(withoutFencing) }),
    conditions: undefined,
    brokerSets: brokerSets?.map(({ brokerSetId, brokerIds }) => ({ brokerSetId, brokerIds })),
    notes: withoutIgnored(notes),
  });
}

const isKcat = ({ inputs: [own] }: Merged): boolean => own?.what?.includes("kcat") ?? false;

function snapshotOf(merged: Merged): string {
  const data = JSON.parse(merged.snapshot) as Snapshot;
  // Brokers that were inferred from replica lists must not pass for a listing.
  if (!merged.brokersListed) delete data.brokers;
  for (const { configs } of data.topics ?? []) dropUnused(configs);
  return JSON.stringify(data);
}

/**
 * `parse` says that a broker is not fenced even if its input cannot show that. The difference appears only once a later
 * list of running brokers lacks the broker.
 */
function showsFencing(content: string): boolean {
  const running = JSON.stringify([{ id: 2 ** 31 - 1, host: "localhost", port: 9092 }]);
  return merge({ inputs: [content, running] }).snapshot.includes('"fenced":true');
}

const withoutFencing = (broker: Broker): object => ({ ...broker, fenced: undefined });

function dropUnused(configs: Record<string, string> | null | undefined): void {
  for (const name of Object.keys(configs ?? {})) if (!TOPIC_CONFIGS.has(name)) delete configs?.[name];
}

/** These notes name the fields and columns that were not read. */
const withoutIgnored = <Note extends { code: string }>(notes: readonly Note[]): Note[] =>
  notes.filter(({ code }) => code !== "FIELDS_IGNORED");

/** Returns the fields by which podstripe finds that the pages of a listing are complete. */
function pagingOf(content: string): object {
  try {
    const { pageCount, total, nextCursor } = JSON.parse(content) as Record<string, unknown>;
    const { topicName, partitionIndex } = Object(nextCursor) as Record<string, unknown>;
    if (typeof pageCount === "number") return { pageCount };
    // A total counts only beside a page size, whose value is not read.
    if (typeof total === "number") return { total, pageSize: total };
    return typeof topicName === "string" ? { nextCursor: { topicName, partitionIndex } } : {};
  } catch {
    return {};
  }
}

/** Settings override the other inputs in any order, so they stay a `podstripe.toml`. */
function settingsOf({ settings, kafkaVersion, clusterId }: Document, content: string): string {
  const [rule] = settings?.rules ?? [];
  const exempt = rule?.exempt ?? settings?.exempt;
  // An interval of 0 removes the cluster's rule, which shows only if there is one to remove.
  const removesRule = !merge({ inputs: ["canary-interval = 2", content] }).snapshot.includes('"interval":');
  const values = {
    "canary-name": rule?.pod,
    // An empty setting is unset, and keeps the file recognizable.
    "canary-interval": rule?.interval ?? (removesRule ? 0 : ""),
    "exempt-topic": exempt?.topics,
    "exempt-prefix": exempt?.prefixes,
    "exempt-internal-topics": exempt?.internal,
    "min-insync-replicas": settings?.minInsyncReplicas,
    "kafka-version": kafkaVersion,
    "cluster-id": clusterId,
    retiring: settings?.retiring,
    demoted: settings?.demoted,
  };
  const lines = Object.entries(values).filter(([, value]) => value !== undefined && value !== null);
  return lines.map(([name, value]) => `${name} = ${JSON.stringify(value)}\n`).join("");
}
