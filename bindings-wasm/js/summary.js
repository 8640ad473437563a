// @ts-check
// Makes results and clusters print as summaries. `console.dir` still shows their fields.

/** The key of the method that Node, Deno and Bun call to log an object. */
export const INSPECT = Symbol.for("nodejs.util.inspect.custom");

/** @this {{ overview: { text: string } }} */
function summary() {
  return this.overview.text;
}

/**
 * Parses a result. One with an overview is logged, and converted to a string, as that overview.
 *
 * @param {string} text
 */
export function parseResult(text) {
  const result = JSON.parse(text);
  return typeof result?.overview?.text === "string" ? withSummary(result) : result;
}

/**
 * Makes a result print as its overview, without reading that yet.
 *
 * @param {any} result
 */
export function withSummary(result) {
  // These are not enumerable, so copies and comparisons see plain data.
  const method = { value: summary, writable: true, configurable: true };
  return Object.defineProperties(result, { [INSPECT]: method, toString: method });
}

/**
 * Returns one line about a cluster.
 *
 * @param {{ brokers: unknown[], topics: number | null, partitions: number | null, isolatedPods: string[] }} summary
 */
export function describeCluster({ brokers, topics, partitions, isolatedPods }) {
  const pods = JSON.stringify(isolatedPods);
  return `Cluster { brokers: ${brokers.length}, topics: ${topics}, partitions: ${partitions}, isolatedPods: ${pods} }`;
}
