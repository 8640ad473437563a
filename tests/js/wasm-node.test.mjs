// The package `podstripe` in Node: the contract, and what only WebAssembly has to show.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { contract } from "./contract/all.mjs";
import { brokerLists } from "./contract/broker-lists.mjs";
import { kip } from "./contract/requests.mjs";
import { ONLY_NATIVE, data, packageFile, throwing } from "./data.mjs";

const entry = packageFile("podstripe/node.js");
const api = await import(entry);

for (const [name, check] of Object.entries(contract(api, data("wasm")))) test(name, check);

for (const [name, check] of Object.entries(brokerLists(api))) test(name, check);

test("require() gives the same module", () => {
  assert.equal(createRequire(import.meta.url)(fileURLToPath(entry)).place, api.place);
});

// The development build needs a minute for the full count. `make test-browser` sets PACKAGES to the release build.
const PLACEMENTS = process.env.PACKAGES ? 100_000 : 5000;

test(`${PLACEMENTS} placements, and failing ones between, leave memory flat`, async () => {
  const { memory } = (await import(packageFile("podstripe/podstripe.js"))).initSync();
  const bad = kip({ seed: 1.5 });
  const run = (count) => {
    for (let seed = 0; seed < count; seed += 1) {
      api.place(kip({ seed }));
      if (seed % 10 === 0) assert.throws(() => api.place(bad));
    }
  };
  run(100);
  const before = memory.buffer.byteLength;
  run(PLACEMENTS);
  assert.equal(memory.buffer.byteLength, before);
});

test("100,000 getters that throw leave memory and tables as they were", async () => {
  const { memory, __wbindgen_externrefs: table } = (await import(packageFile("podstripe/podstripe.js"))).initSync();
  throwing(api, 100);
  const before = [memory.buffer.byteLength, table.length];
  throwing(api, 100_000);
  assert.deepEqual([memory.buffer.byteLength, table.length], before);
});

test("without crypto a seed must be given", () => {
  const own = Object.getOwnPropertyDescriptor(globalThis, "crypto");
  Object.defineProperty(globalThis, "crypto", { value: undefined, configurable: true });
  try {
    assert.throws(() => api.place(kip({ seed: undefined })), { code: "INVALID_REQUEST", field: "seed" });
    assert.equal(api.place(kip()).seed, "42");
  } finally {
    Object.defineProperty(globalThis, "crypto", own);
  }
});

test("the calls that it leaves out say where to find them", () => {
  for (const name of ONLY_NATIVE)
    assert.throws(() => api[name]({}), { name: "PlacementError", message: /podstripe-node/ });
});
