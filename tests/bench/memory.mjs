// Measures the WebAssembly memory of a server that loads 300 brokers per request: node memory.mjs [TOPICS] [REQUESTS]
// Each request places a topic, and the later half also call `after`. The event loop never turns, so no finalizer helps.
import assert from "node:assert/strict";

import { packageFile } from "../js/data.mjs";
import { largeCluster } from "../js/large-cluster.mjs";

const [topics = 8000, requests = 100] = process.argv.slice(2).map(Number);
// This entry has its own memory.
const { place } = await import(packageFile("podstripe/place/node.js"));
const { load } = await import(packageFile("podstripe/node.js"));
const { memory } = (await import(packageFile("podstripe/podstripe.js"))).initSync();
const megabytes = (bytes) => `${(bytes / 1e6).toFixed(0)} MB`;

const snapshot = largeCluster(place, { brokers: 300, topics });
const { partitions } = load(snapshot).summary;
const first = memory.buffer.byteLength;
for (let seed = 0; seed < requests; seed += 1) {
  const cluster = load(snapshot);
  const placed = cluster.place([{ name: "orders", partitions: 24, replicationFactor: 3 }], { seed });
  if (seed >= requests / 2) cluster.after(placed);
}
const last = memory.buffer.byteLength;
console.log(
  `${partitions} partitions in ${megabytes(snapshot.length)}: ${megabytes(first)} after the first load, ` +
    `${megabytes(last)} after ${requests} requests (${(last / first).toFixed(1)} times)`,
);
assert.ok(last < 4 * first, "the target is under four times");
