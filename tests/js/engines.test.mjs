// Compares the values that WebAssembly exchanges as objects and the addon as JSON text.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { Worker } from "node:worker_threads";

import { kip } from "./contract/requests.mjs";
import { packageFile } from "./data.mjs";

const wasm = await import(packageFile("podstripe/node.js"));
const native = await import(packageFile("podstripe-node/index.js"));
assert.equal(native.engine().name, "native");

/** Returns the result or the error as JSON, which also records the order of fields and tells null from undefined. */
function outcome(api, call) {
  try {
    return JSON.stringify(call(api));
  } catch (error) {
    assert.ok(error instanceof api.PlacementError, error);
    assert.notEqual(error.code, "INTERNAL_ERROR", error.message);
    return JSON.stringify(error);
  }
}
const agree = (call) => assert.equal(outcome(wasm, call), outcome(native, call));

const looped = [];
looped.push(looped);
const VALUES = {
  numbers: [0, -0, 3, -1, 1.5, 2 ** 53, 1e300, NaN, -Infinity],
  "floats with 17 digits": Array.from({ length: 100 }, (_, at) => (at + 1) / 103),
  bigints: [3n, 2n ** 63n, 2n ** 64n, -(10n ** 30n)],
  strings: ["", "3", "canary", "\ufeffż", "\ud800", "x".repeat(2000)],
  "other primitives": [null, undefined, true, Symbol("s"), () => 3],
  lists: [[], [3, undefined], new Int32Array([3]), new Uint8Array([3]), new Float64Array([NaN]), looped],
  objects: [{ interval: 2, pod: undefined }, { 1: undefined }, { "\ud800": 1 }, JSON.parse('{"__proto__":1}')],
  maps: [new Map([["interval", 2]]), new Map().set("b", 1).set(1, 1), new Map([[1.5, 1]]), new Map([[{ a: 1n }, 1]])],
  instances: [new Set([3]), new Date(0), new ArrayBuffer(1), new DataView(new ArrayBuffer(1))],
};

for (const [kind, values] of Object.entries(VALUES)) {
  test(`partitioner options: ${kind}`, () => {
    for (const value of values) {
      agree((api) => api.partitioner(value).partition("key"));
      for (const name of ["topic", "partitions", "canary", "traffic", "batchSize", "preserveKeys", "unknown"]) {
        agree((api) => api.partitioner({ partitions: 10, [name]: value }).partition("key"));
      }
      agree((api) => api.partitioner({ partitions: 10 }).partition(value, { random: 1 }));
      for (const name of ["size", "available", "random"]) {
        agree((api) => api.partitioner({ partitions: 10 }).partition("key", { [name]: value }));
      }
    }
  });
}

test("the head of placeFlat, with a failed topic", () => {
  const topics = [{ name: "wide", partitions: 1, replicationFactor: 9 }, ...kip().topics];
  const request = kip({ topics, errors: "report", seed: 2n ** 63n - 1n });
  assert.deepEqual(wasm.placeFlat(request), native.placeFlat(request));
  agree((api) => api.placeFlat(request));
});

test("a getter that throws leaves a partitioner usable", () => {
  const thrown = { code: "MINE" };
  const available = {
    get length() {
      throw thrown;
    },
  };
  for (const api of [wasm, native]) {
    const partitioner = api.partitioner({ partitions: 10 });
    assert.throws(
      () => partitioner.partition(null, { available }),
      (error) => error === thrown,
    );
    assert.equal(partitioner.partition(null, { available: [3] }), 3);
  }
});

test("a cluster of one engine works in the other, and in a worker", async () => {
  const { brokers, topics, canary } = kip();
  const cluster = wasm.load(brokers, { canary });
  const expected = JSON.stringify(cluster.place(topics, { seed: 1 }));
  assert.equal(native.placeJson({ brokers: cluster, topics, seed: 1 }), expected);
  const script = `const { parentPort, workerData: { file, cluster, topics } } = require("node:worker_threads");
    import(file).then(({ load }) => parentPort.postMessage(JSON.stringify(load(cluster).place(topics, { seed: 1 }))));`;
  const file = String(packageFile("podstripe-node/index.js"));
  const worker = new Worker(script, { eval: true, workerData: { file, cluster, topics } });
  assert.deepEqual(await once(worker, "message"), [expected]);
});
