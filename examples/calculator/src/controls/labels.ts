// Errors speak of a request's fields; who looks at the page knows its labels.
import type { ErrorDetails } from "podstripe";
import { capitalized, sizeOf } from "./words.js";

/** What is wrong, in the page's words, and the label of the field where it can be mended. */
export interface Wrong {
  message: string;
  label?: string;
  /** The line beside that field, if it is shorter than the message. */
  brief?: string;
}

const LABELS: { [path: string]: string } = {
  "topics[0].name": "Name",
  "topics[0].partitions": "Partitions",
  "topics[0].replicationFactor": "Replication factor",
  "canary.interval": "Canary interval",
  "canary.pod": "Canary pod",
  minInsyncReplicas: "Min in-sync replicas",
  maxExposurePercent: "Highest exposure (%)",
  seed: "Seed",
  partitions: "Partitions to add",
  throttle: "Throttle (MB/s)",
  maxMoves: "Most replicas to move",
  maxMovesPerBroker: "New replicas per broker per batch",
};

/** Errors that come of one field without naming it. */
const OF_CODE: { [code: string]: string } = {
  INVALID_REPLICATION_FACTOR: "Replication factor",
  INVALID_PARTITIONS: "Partitions",
  INVALID_TOPIC_EXCEPTION: "Name",
};

/** Labels must differ, so those of later topics are numbered. */
export const topicLabel = (label: string, at: number): string => (at === 0 ? label : `${label} (topic ${at + 1})`);

export function worded(details: Partial<ErrorDetails> & Pick<ErrorDetails, "message">): Wrong {
  const { message, field, code } = details;
  const at = Number(/^topics\[(\d+)\]/.exec(field ?? "")?.[1] ?? 0);
  const known = LABELS[field?.replace(`[${at}]`, "[0]") ?? ""] ?? OF_CODE[code ?? ""];
  const label = known && topicLabel(known, at);
  const own = field === undefined || label === undefined ? message : message.replace(field, label);
  // The placer's answer is about a whole number; that JSON could also carry it as text helps nobody here.
  const words = own.replace(" (in JSON, as decimal text where it may pass 2^53)", "");
  if (!label) return { message: words };
  let brief = capitalized(words.replace(`${label}: `, ""));
  if (code === "INVALID_TOPIC_EXCEPTION") brief = "Not a valid topic name";
  if (code === "INVALID_REPLICATION_FACTOR" && Number(details.value) > 0) {
    brief = details.brokers ? `Too few brokers: only ${details.brokers}` : "Too few brokers";
  }
  return { message: words, label, brief };
}

/** Returns the line for the field with this label, or "" if the error is about something else. */
export const faultOf = (label: string, wrong?: Wrong): string =>
  wrong?.label === label.replace(" (optional)", "") ? (wrong.brief ?? wrong.message) : "";

/** The options and the shorthand of the library's messages, and the page's words for them. */
const ADVICE: readonly (readonly [option: string | RegExp, words: string])[] = [
  ["set exempt.internal", "exempt Kafka's internal topics"],
  [/ \(--[a-z-]+\)/g, ""],
  ["add it to the option retiring", "mark it as retiring"],
  [/\bbalanceLeaders\b/g, "balance-leaders"],
  [/\bchangeReplicationFactor\b/g, "change-replication-factor"],
  ["set partial to plan", "select the option below to plan"],
  // The exact count follows a rounded size, and would be rounded again.
  [/(?<=B) \(\d+ bytes\)/g, ""],
  [/, RF (?=\d)/g, " for a replication factor of "],
  [/\bRF (?=\d)/g, "replication factor "],
];

export const withoutFlags = (message: string): string =>
  ADVICE.reduce((result, [option, words]) => result.replace(option, words), message).replace(
    /\b(\d{4,20}) bytes/g,
    (_, bytes: string) => sizeOf(bytes),
  );
