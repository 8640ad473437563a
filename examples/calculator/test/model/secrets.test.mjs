// The state keeps only what podstripe has read, and the address has nothing of a real cluster.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { load, merge } from "podstripe";
import { TOPIC_CONFIGS } from "../../../../bindings-wasm/js/kafka/reads.js";
import { ask, assignmentOf, exported, loaded, page, snapshot, stateOf } from "../support/model.mjs";
import { inRepository, read, recorded } from "../support/repository.mjs";
import { NAMES, SECRET, WITH_SECRETS } from "../support/secrets.mjs";

const { newChange } = page;
const PLAN = '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}';
const reduced = async (state) => (await page.ANSWERS.reduced(state)).state;
const textsOf = async (...texts) => (await reduced(stateOf(loaded(...texts)))).cluster.inputs.map(({ text }) => text);

/** Returns everything that inputs say together, without the configs that no report uses. */
async function factsOf(texts) {
  const merged = merge({ inputs: await Promise.all(texts.map((own) => own.text?.() ?? own)) });
  const cluster = JSON.parse(merged.snapshot, (name, value) =>
    name === "configs" && value
      ? Object.fromEntries(Object.entries(value).filter(([own]) => TOPIC_CONFIGS.includes(own)))
      : value,
  );
  // This says how sizes were passed, and the page passes all inputs alike.
  delete cluster.source?.explicitSizes;
  const errors = merged.inputs.map(({ error }) => error);
  return { cluster, errors, plan: merged.plan, notes: merged.notes, brokersListed: merged.brokersListed };
}

async function assertSameFacts(...texts) {
  assert.deepEqual(await factsOf(await textsOf(...texts)), await factsOf(texts));
}

test("L7: unused lines are not in the state, a file or the export, whether they were loaded or opened", async () => {
  const added = Object.entries(WITH_SECRETS).map(([name, text]) => ({ name, text, replaces: [] }));
  for (const { name, text } of added) assert.match(text, SECRET, name);
  const { inputs, plans, rejected } = await page.ANSWERS.admit({ inputs: [], added, keepsAll: false });
  assert.deepEqual([inputs.length, plans.length, rejected], [added.length - 1, 1, []]);
  const stateWith = (own, text) =>
    page.withPinToggled(stateOf({ kind: "loaded", inputs: own }, [newChange("plan", { text })]));
  const [state, older] = [stateWith(inputs, plans[0]), stateWith(added.slice(0, -1), added.at(-1).text)];
  assert.deepEqual(await reduced(older), state);
  assert.doesNotMatch(await page.fileOf(state), SECRET);
  assert.doesNotMatch(JSON.stringify(await exported(state)), SECRET);
  assert.deepEqual(await exported(state), await exported(older));
  assert.deepEqual(await page.ANSWERS.inventory(state.cluster), await page.ANSWERS.inventory(older.cluster));
});

test("a text that podstripe cannot read is dropped from an older link, with the reason", async () => {
  const text = "password HUNTER2";
  const older = stateOf(loaded(recorded("describe.txt"), text), [newChange("plan", { text })]);
  const { state, rejected } = await page.ANSWERS.reduced(older);
  assert.deepEqual([state.cluster.inputs.length, state.changes[0].text, rejected.length], [1, "", 2]);
  assert.doesNotMatch(await page.fileOf(state), SECRET);
});

test("the topic configs that are kept are those that the library asks a cluster for", () => {
  assert.deepEqual([...page.TOPIC_CONFIGS], TOPIC_CONFIGS);
});

test("any two reduced inputs give the same cluster as their texts", async () => {
  const files = ["kafka-4.4", "other-tools"].flatMap((folder) =>
    readdirSync(inRepository(`examples/data/${folder}`)).map((name) => read(`examples/data/${folder}/${name}`)),
  );
  const others = ['{"3": "canary"}', '{"canary": [4]}', "0,1,2,3,4,5", "0:1,1:2", "canary-interval = 0"];
  const texts = [...files, ...Object.values(WITH_SECRETS), ...others].filter(
    (text) => !merge({ inputs: [text] }).inputs[0].error,
  );
  const kept = await textsOf(...texts);
  for (const first of texts.keys()) {
    for (const second of texts.keys()) {
      const [actual, expected] = [kept, texts].map((own) => factsOf([own[first], own[second]]));
      assert.deepEqual(await actual, await expected, `${texts[first].slice(0, 80)}\n${texts[second].slice(0, 80)}`);
    }
  }
});

test("reduced settings still override a later snapshot", async () => {
  const ruled = load(snapshot({ topics: 4 }), { pods: { canary: [1, 2, 3] }, canary: { pod: "canary", interval: 5 } });
  const all =
    'canary-name = "beta"\ncanary-interval = 3\nexempt-topic = ["a"]\nexempt-internal-topics = true\n' +
    'min-insync-replicas = 3\nkafka-version = "3.9"\ncluster-id = "abc"\nretiring = [4]\ndemoted = [5]';
  for (const text of [all, "canary-interval = 0", 'pods = "pods.json"']) await assertSameFacts(text, ruled.toJson());
});

test("reduced pages of a listing are still joined", async () => {
  const { topics } = JSON.parse(recorded("snapshot.json"));
  const pages = [topics.slice(0, 2), topics.slice(2)].map((own) => JSON.stringify({ pageCount: 2, topics: own }));
  await assertSameFacts(...pages);
  await assertSameFacts(...pages.slice(1));
});

test("a large input is reduced too, and lists no brokers that it did not have", async () => {
  const rows = Array.from(
    { length: 50_001 },
    (_, at) => `\tTopic: t\tPartition: ${at}\tLeader: 1\tReplicas: 1\tIsr: 1`,
  );
  const [file] = await textsOf(`$ PASSWORD=HUNTER2 kafka-topics\n${rows.join("\n")}`);
  const text = await file.text();
  const { brokers, topics } = JSON.parse(text);
  assert.deepEqual([SECRET.test(text), brokers, topics[0].partitions.length], [false, undefined, rows.length]);
});

test("a reduced saved plan keeps its goal, its configs and the state that it expects", async () => {
  const cluster = load(snapshot());
  const topics = [{ name: "t", partitions: 4, replicationFactor: 3, configs: { "retention.ms": "1" } }];
  for (const text of [cluster.drain(4), cluster.place(topics)].map((plan) => cluster.savePlan(plan))) {
    const annotated = text.replace("{", '{"token":"HUNTER2",').replace('"topic":', '"token":"HUNTER2","topic":');
    assert.equal(await page.ANSWERS.reducedPlan(annotated), text);
  }
});

const grow = newChange("grow", { topic: "pay-ments.v1" });
const pasted = newChange("plan", { text: PLAN.replace("orders", "pay-ments.v1") });
const PRIVATE = {
  "a loaded cluster": stateOf(loaded(recorded("describe.txt"))),
  "changes whose inputs were removed": stateOf(loaded(), [grow]),
  "a topic whose inputs were removed": stateOf(loaded(), [], { view: { topic: "orders" } }),
  "pinned changes whose inputs were removed": stateOf(loaded(), [], { pinned: { changes: [grow] } }),
  "a plan for a sample": page.withChangeAdded(page.FIRST, pasted),
  "a pinned plan for a design": { ...page.asDesign(page.FIRST), pinned: { cluster: null, changes: [pasted] } },
};

for (const [name, state] of Object.entries(PRIVATE)) {
  test(`L7: neither the address nor a redacted file has the names of ${name}`, async () => {
    assert.deepEqual(page.stateOfFragment(page.fragmentOf(state)).state, stateOf(page.NOTHING_LOADED));
    // The sample has a topic of its own with the other name.
    const names = state.cluster.kind === "loaded" ? NAMES : /pay-ments/;
    assert.match(await page.fileOf(state), names);
    assert.doesNotMatch(await page.fileOf(await page.ANSWERS.redacted(state)), names);
  });
}

test("a sample and a design stay in the address", () => {
  for (const state of [page.FIRST, page.asDesign(page.FIRST), page.withChangeAdded(page.FIRST, newChange("plan"))])
    assert.deepEqual(page.stateOfFragment(page.fragmentOf(state)).state, state);
});

test("redaction keeps the plan that an older link has among its inputs", async () => {
  const inputs = loaded(recorded("describe.txt"), recorded("list-endpoints.txt"), PLAN);
  const state = await reduced(stateOf(inputs, [newChange("plan", { text: null })]));
  const shared = await page.ANSWERS.redacted(state);
  assert.deepEqual(assignmentOf((await page.chainOf(shared)).end).get("topic-1-0"), [1, 2, 3]);
  assert.deepEqual((await ask("summary", shared)).figures, (await ask("summary", state)).figures);
});
