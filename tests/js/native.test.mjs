// The package `podstripe-node`: the contract with the native engine.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

import { contract } from "./contract/all.mjs";
import { brokerLists } from "./contract/broker-lists.mjs";
import { data, packageFile, throwing } from "./data.mjs";

const entry = packageFile("podstripe-node/index.js");
const api = await import(entry);

for (const [name, check] of Object.entries(contract(api, data("native", "bindings-node/index.d.ts"))))
  test(name, check);

for (const [name, check] of Object.entries(brokerLists(api))) test(name, check);

test("require() gives the same module", () => {
  assert.equal(createRequire(import.meta.url)(fileURLToPath(entry)).place, api.place);
});

test("100,000 getters that throw, and as many failing calls, leave the heap as it was", () => {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc");
  const heap = (times) => {
    throwing(api, times);
    for (let at = 0; at < times; at += 1) assert.throws(() => api.place({ brokers: [], seed: 1n }), api.PlacementError);
    collect();
    return process.memoryUsage().heapUsed;
  };
  const before = heap(1000);
  assert.ok(heap(100_000) - before < 1 << 20);
});
