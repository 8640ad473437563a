// @ts-check
// Finds and reads the topic in which a cluster has published its rule.
import { ClusterError, TOPIC_DENIED, UNKNOWN_TOPIC, checked, settled } from "./error.js";

export const RULE_TOPIC = "__podstripe_rule";

const DENIED = "permission denied; grant Read on the topic";
const HIDDEN = "it is hidden from this user, if it exists; grant Read on the topic";

/**
 * Returns the fields of a snapshot for the rule, which are none if the topic does not exist.
 *
 * @param {import("./client.js").Client} client
 * @param {number[]} brokers the live brokers
 * @returns {Promise<Pick<import("podstripe").SnapshotRequest, "ruleLog" | "ruleProblem">>}
 */
export async function readRule(client, brokers) {
  const log = await settled(logOf(client, brokers));
  if (!(log instanceof ClusterError)) return { ruleLog: log?.asRequest() ?? null };
  const cause = log.kafkaCode === TOPIC_DENIED ? DENIED : log.message;
  return { ruleProblem: `cannot read topic ${RULE_TOPIC}: ${cause.slice(0, 300)}` };
}

/**
 * @param {import("./client.js").Client} client
 * @param {number[]} brokers
 */
async function logOf(client, brokers) {
  const [topic] = await client.describe([RULE_TOPIC]);
  if (topic.errorCode === UNKNOWN_TOPIC) return undefined;
  if (topic.errorCode === TOPIC_DENIED && !(await hasLog(client, brokers))) return undefined;
  return client.records(checked(topic));
}

/**
 * Returns whether a broker holds the topic. Kafka does not tell a user who may not describe it whether it exists.
 *
 * @param {import("./client.js").Client} client
 * @param {number[]} brokers
 */
async function hasLog(client, brokers) {
  const results = await Promise.all(brokers.map((id) => client.logDirs && settled(client.logDirs(id, RULE_TOPIC))));
  const topics = results.flatMap((dirs) => (Array.isArray(dirs) ? dirs.flatMap((dir) => dir.topics) : []));
  if (topics.some(({ name, partitions }) => name === RULE_TOPIC && partitions.length > 0)) return true;
  if (results.every(Array.isArray)) return false;
  throw new ClusterError("KAFKA_ERROR", HIDDEN);
}
