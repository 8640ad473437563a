// @ts-check
// The errors of requests, in one form for both clients.

export const UNKNOWN_TOPIC = 3;
export const LEADER_NOT_AVAILABLE = 5;
export const REQUEST_TIMED_OUT = 7;
export const TOPIC_DENIED = 29;
export const CLUSTER_DENIED = 31;
export const UNSUPPORTED_VERSION = 35;
export const TOPIC_EXISTS = 36;
export const INVALID_PARTITIONS = 37;
export const QUOTA_EXCEEDED = 89;

/** @type {Record<number, string | undefined>} */
const CAUSES = {
  [UNKNOWN_TOPIC]: "the topic does not exist",
  [LEADER_NOT_AVAILABLE]: "a partition has no leader",
  6: "the partition's leader has changed",
  [REQUEST_TIMED_OUT]: "the broker timed out",
  [TOPIC_DENIED]: "not authorized",
  30: "not authorized",
  [CLUSTER_DENIED]: "not authorized",
  [UNSUPPORTED_VERSION]: "the broker does not support the request",
  [TOPIC_EXISTS]: "the topic already exists",
  [QUOTA_EXCEEDED]: "the cluster's controller_mutation_rate quota is exceeded",
};

export class ClusterError extends Error {
  /**
   * @param {string} code
   * @param {string} message
   * @param {{
   *   kafkaCode?: number | undefined, findings?: import("podstripe").Finding[], result?: import("./index.js").Creation,
   *   cause?: unknown,
   * }} [details]
   */
  constructor(code, message, { kafkaCode, findings = [], result, ...options } = {}) {
    super(message, options);
    this.name = "ClusterError";
    this.code = code;
    this.kafkaCode = kafkaCode;
    this.findings = findings;
    this.result = result;
  }
}

/**
 * Returns the error that a broker's error code stands for.
 *
 * @param {number} kafkaCode
 * @param {string | null} [message] the broker's own message
 */
export const kafkaError = (kafkaCode, message) =>
  new ClusterError("KAFKA_ERROR", message || (CAUSES[kafkaCode] ?? `Kafka's error ${kafkaCode}`), { kafkaCode });

/**
 * Returns a response or one of its results, unless it has an error code.
 *
 * @template {{ errorCode?: number, errorMessage?: string | null }} Result
 * @param {Result} result
 */
export function checked(result) {
  if (result.errorCode) throw kafkaError(result.errorCode, result.errorMessage);
  return result;
}

/** @type {(value: unknown) => boolean} In a test runner's sandbox, Node's own errors are of another realm. */
const isError = (value) => value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";

/**
 * Converts a client's error. Both clients wrap the cause, in `cause` or in `errors`.
 *
 * @param {any} error
 */
export function converted(error) {
  if (error instanceof ClusterError) return error;
  let root = error;
  for (let inner = error; isError(inner); inner = inner.errors?.at(-1) ?? inner.cause) {
    root = inner;
  }
  const kafkaCode = [root?.apiCode, root?.code].find(Number.isInteger);
  const message = (kafkaCode && CAUSES[kafkaCode]) || root?.serverErrorMessage || root?.message || String(root);
  return new ClusterError(kafkaCode ? "KAFKA_ERROR" : "NO_RESPONSE", message, { kafkaCode, cause: error });
}

/**
 * Returns the result of a request, or its error. A cancellation and an unsupported client are still thrown.
 *
 * @template Result
 * @param {Promise<Result>} request
 * @returns {Promise<Result | ClusterError>}
 */
export const settled = (request) =>
  request.catch((error) => {
    if (error instanceof ClusterError && error.code !== "UNSUPPORTED_CLIENT") return error;
    throw error;
  });
