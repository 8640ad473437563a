// podstripe's messages name the options of its API. This replaces them with the controls of the page.
import type { ErrorDetails } from "podstripe";
import { messageOf } from "../words.js";

export const PARTIAL = "Plan for the partitions that can move";
export const INTERNAL_TOPICS = "Also move Kafka's internal topics";
export const BYTES_ONLY = "Only even out the data";

/** A test fails for a phrase of core's `spelling.rs` that still names an option after these. */
const PHRASES: readonly (readonly [written: string | RegExp, shown: string])[] = [
  ["set partial to plan", `tick "${PARTIAL}" to plan`],
  ["Set bytesOnly to plan", `Tick "${BYTES_ONLY}" to plan`],
  ["Name the topics, or include internal topics", `Tick "${INTERNAL_TOPICS}"`],
  ["include them to spread", `tick "${INTERNAL_TOPICS}" to spread`],
  ["; create it with place", ""],
  ["isolate it first", 'add the change "Canary" first'],
  [
    /^move the replicas to brokers that the rules allow$/g,
    'the change "Canary" moves them, and Topics below lists them',
  ],
  [/(?<=needs attention: .*)(broker|rack) failure/g, "the effect of losing a $1"],
  [/(, but fill would|; fill returns a broker to service|, which fill can return to service)/g, ""],
  [", which also tells topics from strays", ""],
  [/^indirectly: /g, ""],
  ["a new snapshot or live cluster of Kafka 3.3 or later", "a snapshot, or the size of each disk under Inputs"],
  [/\ba limit (?=cut|leaves)/g, "the limit on moves or a lack of disk space "],
  ["cannot reach the goal", "cannot be moved"],
  [/(run|plan with) isolate( first)?/g, 'add the change "Canary"'],
  [/\b(run|use|with) (fill|fix|drain|validate)\b/g, "$1 podstripe $2"],
  [", or take a new snapshot with Describe permission", ""],
  ["take a new snapshot with Describe permission", "load the output of kafka-metadata-quorum"],
  [/^a failure of pod .*\d$/g, "$&. This matters only if a whole pod is down at once"],
  ["set exempt.internal if", "keep Kafka's internal topics out of the pod if"],
  ["add it to the option retiring and", "retire it and"],
  [/give its voters \(voters: .*?\) or the output/g, "load the output"],
  ["list new ones in newBrokers", 'enter the ids of new ones in an earlier change "Add brokers"'],
  ["drained ones in the option retiring", "select drained ones too"],
  ["give a canary interval of 0", "add the text canary-interval = 0 as an input"],
  ["or set allowFewerReplicas", "or pass --allow-fewer-replicas"],
  ["a planned broker with addBrokers", 'it with "Add brokers" in an earlier change'],
  ["with allowProtectedGrowth", "with podstripe place --allow-protected-growth"],
  ["balanceLeaders with brokerIds", "podstripe balance-leaders --broker-list"],
  [/\bbalanceLeaders\b/g, "podstripe balance-leaders"],
  [/\bchangeReplicationFactor\b/g, "podstripe change-replication-factor"],
  [
    /Unable to replicate .* replication factor of (\d+) cannot be reached because only (\d+) broker.* cordoned\./g,
    "$1 replicas need as many brokers, and only $2 can take them. Add brokers, or choose fewer replicas",
  ],
  // The exact count follows a rounded size.
  [/(?<=B) \(\d+ bytes\)/g, ""],
  [/, RF (?=\d)/g, " for a replication factor of "],
  [/\bRF (?=\d)/g, "replication factor "],
];

export const worded = (message: string): string =>
  PHRASES.reduce((result, [written, shown]) => result.replace(written, shown), message);

/** Returns why an input was rejected. The library lists every format for a text in none, so `expected` replaces that. */
export const rejectionText = (error: ErrorDetails, expected: string): string =>
  error.message.includes("unrecognized format")
    ? `it is not ${expected}`
    : faultText(Object.assign(new Error(error.message), error));

/** Returns the message of an error, without the path of the request's field that starts it. */
export function faultText(fault: unknown): string {
  const { field } = Object(fault) as { field?: string };
  const message = messageOf(fault);
  if (field === undefined || !message.startsWith(`${field}: `)) return worded(message);
  const rest = message.slice(field.length + 2);
  // The last name of the path says what a message such as "expected a number" is about.
  const name = /(\w+)(?:\[\d+\])*$/.exec(field)?.[1]?.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return worded(rest.startsWith("expected") && name ? `${name}: ${rest}` : rest);
}
