// Errors speak of a request's fields; who looks at the page knows its labels.
import type { ErrorDetails } from "podstripe";

/** What is wrong, in the page's words, and the label of the field where it can be mended. */
export interface Wrong {
  message: string;
  label?: string;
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
};

/** Errors that come of one field without naming it. */
const OF_CODE: { [code: string]: string } = {
  INVALID_REPLICATION_FACTOR: "Replication factor",
  INVALID_PARTITIONS: "Partitions",
  INVALID_TOPIC_EXCEPTION: "Name",
};

export function worded({ message, field, code }: Partial<ErrorDetails> & Pick<ErrorDetails, "message">): Wrong {
  const label = LABELS[field ?? ""] ?? OF_CODE[code ?? ""];
  const own = field === undefined || label === undefined ? message : message.replace(field, label);
  // The placer's answer is about a whole number; that JSON could also carry it as text helps nobody here.
  return { message: own.replace(" (in JSON, as decimal text where it may pass 2^53)", ""), ...(label && { label }) };
}

/** The options and the shorthand of the library's messages, and the page's words for them. */
const ADVICE: readonly (readonly [option: string | RegExp, words: string])[] = [
  ["set exempt.internal (--exempt-internal-topics)", "exempt Kafka's internal topics"],
  ["set partial to plan", "select the option below to plan"],
  [/, RF (?=\d)/g, " for a replication factor of "],
  [/\bRF (?=\d)/g, "replication factor "],
];

export const withoutFlags = (message: string): string =>
  ADVICE.reduce((result, [option, words]) => result.replace(option, words), message);
