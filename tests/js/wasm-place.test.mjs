// `podstripe/place` in Node: the contract for the calls that it has, and that it is apart from the whole.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

import { contract } from "./contract/all.mjs";
import { kip } from "./contract/requests.mjs";
import { packageFile, placerData, throwing } from "./data.mjs";

const entry = packageFile("podstripe/place/node.js");
const api = await import(entry);

for (const [name, check] of Object.entries(contract(api, placerData()))) test(name, check);

test("require() gives the same module", () => {
  assert.equal(createRequire(import.meta.url)(fileURLToPath(entry)).place, api.place);
});

test("the same bytes and the same class of errors as from the whole", async () => {
  const whole = await import(packageFile("podstripe/node.js"));
  assert.equal(api.placeJson(kip()), whole.placeJson(kip()));
  assert.equal(api.toReassignmentJson(whole.placeFlat(kip())), whole.toReassignmentJson(api.place(kip())));
  assert.equal(api.PlacementError, whole.PlacementError);
});

test("100,000 getters that throw leave memory and tables as they were", async () => {
  const { initSync } = await import(packageFile("podstripe/place/podstripe_place.js"));
  const { memory, __wbindgen_externrefs: table } = initSync();
  throwing(api, 100);
  const before = [memory.buffer.byteLength, table.length];
  throwing(api, 100_000);
  assert.deepEqual([memory.buffer.byteLength, table.length], before);
});

test("it rejects what only the full library supports, and exports that library's results", async () => {
  const topic = { name: "t", partitions: 1, replicationFactor: 1 };
  for (const fields of [
    { balance: true },
    { excludeBrokers: [1] },
    { topics: [{ ...topic, configs: { "retention.ms": 1 } }] },
    { topics: "- {name: t}" },
  ]) {
    assert.throws(() => api.place({ ...kip(), ...fields }), /only by place in the full library/);
  }
  assert.equal(api.placeJson({ ...kip(), balance: false }), api.placeJson(kip()));
  const whole = await import(packageFile("podstripe/node.js"));
  const placed = whole.placeFlat({ ...kip(), topics: [{ ...topic, configs: { "retention.ms": 1 } }], balance: true });
  const { topics } = api.toClientCall(placed, "kafkajs", "createTopics");
  assert.deepEqual(topics[0].configEntries, [{ name: "retention.ms", value: "1" }]);
});

test("a result with an error is exported only on request, in this entry and in the whole", async () => {
  const whole = await import(packageFile("podstripe/node.js"));
  const misspelt = { ...kip(), canary: { pod: "canry", interval: 10 } };
  const tooWide = { ...kip(), errors: "report" };
  tooWide.topics = [...tooWide.topics, { name: "wide", partitions: 1, replicationFactor: 99 }];
  function refuses(message, exported) {
    assert.throws(() => exported(), { code: "EXPORT_REFUSED", message });
    assert.throws(() => exported({ allowErrors: false }), { code: "EXPORT_REFUSED", message });
    assert.match(JSON.stringify(exported({ allowErrors: true })), /orders|^"\d:\d:\d,/);
  }
  for (const each of [api, whole]) {
    assert.equal(JSON.parse(each.toReassignmentJson(each.place(kip()))).partitions.length, 20);
    refuses(/canry/, (options) => each.toClientCall(each.place(misspelt), "kafkajs", "createTopics", options));
    refuses(/canry/, (options) => each.toReplicaAssignment(each.placeJson(misspelt), null, options));
    refuses(/canry/, (options) => each.toReassignmentJson(each.placeFlat(misspelt), options));
    refuses(/99/, (options) => each.toReassignmentJson(each.place(tooWide), options));
  }
  refuses(/canry/, (options) => whole.savePlan({ plan: whole.place(misspelt), ...options }));
  refuses(/canry/, (options) => whole.load(kip().brokers).savePlan(whole.place(misspelt), options));
});

test("it takes the brokers of a cluster with its rule", async () => {
  const { load } = await import(packageFile("podstripe/node.js"));
  const { brokers, canary, topics } = kip();
  const rackless = brokers.map(({ id, pod }) => ({ id, pod }));
  for (const list of [brokers, rackless]) {
    for (const rule of [canary, undefined]) {
      const request = { topics, canary: rule, seed: 1 };
      const expected = api.placeJson({ ...request, brokers: list, canary });
      assert.equal(api.placeJson({ ...request, brokers: load(list, { canary }).brokers }), expected);
    }
  }
});

test("the brokers of a cluster keep its rule beside an empty list of rules, and must have no marks", async () => {
  const { load } = await import(packageFile("podstripe/node.js"));
  const { brokers, canary, ...request } = kip();
  const ruled = load([], { brokers, canary });
  const replicas = (given) => api.toReplicaAssignment(api.place({ ...request, ...given }));
  for (const rules of [undefined, []]) assert.equal(replicas({ brokers: ruled.brokers, rules }), replicas(kip()));
  const marked = load(ruled, { retiring: [brokers[0].id] });
  for (const own of [marked.brokers, marked.brokers.slice(0, -1)])
    assert.throws(() => replicas({ brokers: own }), { code: "INVALID_REQUEST", field: "brokers" });
});

test("a rule beside the brokers of a cluster must state the exemptions that it replaces", async () => {
  const { load } = await import(packageFile("podstripe/node.js"));
  const { brokers, canary, ...request } = kip();
  const exempt = { topics: request.topics.map(({ name }) => name) };
  const exempting = load([], { brokers, canary: { ...canary, exempt } }).brokers;
  const replicas = (given) => api.toReplicaAssignment(api.place({ ...request, brokers: exempting, ...given }));
  for (const given of [{ canary }, { rules: [canary] }])
    assert.throws(() => replicas(given), { code: "INVALID_REQUEST", field: "brokers" });
  assert.equal(replicas({ canary: { ...canary, exempt } }), replicas({}));
  assert.equal(replicas({ canary: { ...canary, exempt: {} } }), replicas(kip()));
});
