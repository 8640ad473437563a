// Values of another realm, such as a frame or a test runner's sandbox, give the results of this realm's values.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

import { kip } from "./contract/requests.mjs";
import { packageFile } from "./data.mjs";
import { largeCluster } from "./large-cluster.mjs";

const other = runInNewContext("({ ArrayBuffer, DataView, Error, Int32Array, Map, Uint8Array })");
const bytesOf = (text) => other.Uint8Array.from(Buffer.from(text));
const mapOf = (object) => new other.Map(Object.entries(object));
const BYTES = { Uint8Array: bytesOf, ArrayBuffer: (text) => bytesOf(text).buffer };

const { place } = await import(packageFile("podstripe/node.js"));
const snapshot = largeCluster(place, { brokers: 6, topics: 2 });
const plan = JSON.stringify({ version: 1, partitions: [{ topic: "t", partition: 0, replicas: [1, 2, 3] }] });

for (const entry of ["podstripe/node.js", "podstripe/worker/node.js", "podstripe-node/index.js"]) {
  const api = await import(packageFile(entry));
  const cluster = await api.load(snapshot);
  async function agree(convert, calls) {
    for (const call of calls) assert.deepEqual(await call(convert), await call((value) => value), String(call));
  }

  for (const [name, convert] of Object.entries(BYTES)) {
    test(`${entry}: ${name}`, () =>
      agree(convert, [
        async (as) => (await api.load(as(snapshot))).toJson(),
        async (as) => (await api.load([as(snapshot)])).toJson(),
        async (as) => (await cluster.after(as(plan))).toJson(),
        (as) => cluster.place(as("- name: new\n  partitions: 2\n  replicas: 3\n"), { seed: 1 }),
        (as) => cluster.validate(as(plan)),
        (as) => api.parse(as(snapshot)),
        (as) => api.readBrokers(as(snapshot)),
        (as) => api.audit({ brokers: as(snapshot), current: as(snapshot) }),
        (as) => api.partitionFor({ partitions: 1000, keys: [as("key")] }),
        (as) => api.partitioner?.({ partitions: 1000 }).partition(as("key")),
        (as) => api.partitioner?.({ partitions: 1000 }).partition(as("key"), { size: 1 }),
      ]));
  }

  test(`${entry}: Map`, () =>
    agree(mapOf, [
      (as) => api.place(as(kip())),
      async (as) => (await api.load(snapshot, as({ pods: as({ canary: [0, 1, 2], stable: [3, 4, 5] }) }))).brokers,
      (as) => api.partitioner?.(as({ partitions: 1000 })).partition("key"),
    ]));

  test(`${entry}: Int32Array and DataView`, async () => {
    await agree((ids) => other.Int32Array.from(ids), [(as) => cluster.blastRadius({ brokerIds: as([1, 2]) })]);
    const brokers = new other.DataView(new other.ArrayBuffer(8));
    await assert.rejects(async () => api.place(kip({ brokers })), { code: "INVALID_REQUEST", message: /DataView/ });
  });
}

test("podstripe/kafka finds the cause of a client's error", async () => {
  const { converted } = await import(packageFile("podstripe/kafka/error.js"));
  assert.equal(converted(new Error("failed", { cause: new other.Error("refused") })).message, "refused");
});
