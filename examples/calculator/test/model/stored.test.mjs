// The links and files of every version open with the same cluster, rule and assignment.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { load, place } from "podstripe";
import { ask, assignmentOf, exported, filesOf, page, stateOf } from "../support/model.mjs";
import { inRepository, read, recorded } from "../support/repository.mjs";

const stored = (path) => read(`tests/compat/${path}`);
const zipped = (path) => filesOf(readFileSync(inRepository(`tests/compat/${path}`)));
const listsOf = ({ partitions }) => partitions.map(({ replicas }) => replicas);
const membersOf = ({ brokers }) => brokers.filter(({ pod }) => pod === "canary").map(({ id }) => id);
const digestOf = (facts) => createHash("sha256").update(JSON.stringify(facts)).digest("hex");

function linked(fragment) {
  const { state, fault } = page.stateOfFragment(fragment.trim());
  assert.equal(fault, undefined);
  return state;
}

/** Reduces the texts of a state as the page does when it opens one. None may be rejected. */
async function reduced(given) {
  const { state, rejected } = await page.ANSWERS.reduced(given);
  assert.deepEqual(rejected, []);
  return state;
}

/** Returns the state of a link and a file, which must be the same, and its chain. `fields` is the state as stored. */
async function opened(fragment, file) {
  const fields = linked(fragment);
  assert.deepEqual(await page.stateOfFile(file), fields);
  const state = await reduced(fields);
  assert.deepEqual(linked(page.linkOf(state)), state);
  assert.deepEqual(await ask("summary", state), await ask("summary", fields));
  const chain = await page.chainOf(state);
  assert.equal(chain.obstacle, undefined);
  return { fields, state, ...chain };
}

/** Returns the cluster of an older state with its selected pod, by the calls that its release made. */
function selected({ texts, canary, pod, interval, exempt }) {
  const cluster = load(texts);
  const pods = canary && new Map(cluster.brokers.map(({ id }) => [id, canary.includes(id) ? pod : "stable"]));
  return load(cluster, { pods, canary: { pod, interval, exempt } });
}

test("version 1: a design has the same assignment, failure and pinned design", async () => {
  const brokers = [0, 1, 2, 3, 4, 5, 6, 7].map((id) => ({
    id,
    rack: "ab"[id % 2],
    pod: id < 4 ? "beta" : "main",
    fenced: id === 7,
  }));
  const design = {
    brokers,
    pod: "beta",
    interval: 4,
    minIsr: 1,
    topic: "t",
    partitions: 30,
    replicationFactor: 2,
    seed: "-9",
    spread: "grouped",
  };
  const fields = { ...design, broken: [1], pinned: { partitions: 40 } };
  const file = JSON.stringify(fields, null, 2);
  const { state, today } = await opened(`#${encodeURIComponent(file)}`, file);
  const topics = [{ name: "t", partitions: 30, replicationFactor: 2 }];
  const placed = place({ brokers, topics, canary: { pod: "beta", interval: 4 }, seed: "-9", spread: "grouped" });
  assert.deepEqual(listsOf(today.topics[0]), placed.topics[0].replicas);
  assert.deepEqual(today.rules, [{ pod: "beta", interval: 4 }]);
  assert.deepEqual(
    today.brokers.map(({ id, rack, pod, fenced }) => ({ id, rack, pod, fenced })),
    brokers,
  );
  assert.deepEqual([state.view.failed, state.pinned.cluster.design.topics[0].partitions], [[1], 40]);
});

test("version 1: pasted texts keep their brokers and rule, and a plan alone is the cluster", async () => {
  const brokers = [0, 1, 2, 3, 4, 5].map((id) => ({ id, rack: "abc"[id % 3], pod: id < 3 ? "stable" : "canary" }));
  const fragmentOf = (fields) => `#${encodeURIComponent(JSON.stringify({ brokers, interval: 3, ...fields }))}`;
  const { today } = await page.chainOf(await reduced(linked(fragmentOf({ current: recorded("describe.txt") }))));
  assert.deepEqual(assignmentOf(today), assignmentOf(load(recorded("describe.txt"))));
  assert.deepEqual([membersOf(today), today.rules[0].interval], [[3, 4, 5], 3]);
  const text = '{"version": 1, "partitions": [{"topic": "t", "partition": 0, "replicas": [0, 1]}]}';
  const planned = await reduced(linked(fragmentOf({ text })));
  assert.deepEqual([...assignmentOf((await page.chainOf(planned)).today)], [["t-0", [0, 1]]]);
});

test("version 2: the stored links show their recorded figures and assignment", async () => {
  const [cluster, design] = JSON.parse(stored("stored-900cf7f/links.json")).links;
  const file = JSON.stringify({ madeBy: "podstripe calculator", ...page.fieldsOf(cluster.fragment) });
  const { state } = await opened(cluster.fragment, file);
  const [exposure, toCopy] = (await ask("summary", state)).figures;
  assert.ok(cluster.sentence.includes(exposure.detail), exposure.detail);
  assert.deepEqual([toCopy.detail, toCopy.value, state.pace.throttle], ["14 replicas", "2.8 MB", 50e6]);

  const designed = linked(design.fragment);
  assert.equal(
    listsOf((await page.chainOf(designed)).today.topics[0])
      .map((ids) => ids.join(":"))
      .join(),
    design.assignment,
  );
  assert.match((await ask("summary", designed)).headline, /^If pod canary fails, 12 partitions go offline/);
  assert.equal((await ask("summary", stateOf(designed.pinned.cluster))).figures[0].detail, "2 of 20 partitions");
});

for (const version of [3, 4]) {
  test(`version ${version}: the pod, the exemptions and the pace are kept`, async () => {
    const { fragment, exported: file } = JSON.parse(stored(`calculator-${version}.json`));
    const { state, today, end } = await opened(fragment, JSON.stringify(file));
    const expected = selected(file.cluster);
    assert.deepEqual(assignmentOf(today), assignmentOf(expected));
    assert.deepEqual([membersOf(end), end.rules], [file.cluster.canary, expected.rules]);
    assert.deepEqual(assignmentOf(end), assignmentOf(expected.after(expected.isolate())));
    assert.equal(state.changes[0].maxExposure, file.cluster.maxExposure ?? null);
    assert.match((await exported(state))["README.txt"], /--throttle 50000000 --max-moves-per-broker 2/);
  });
}

test("version 4: a recommended pod exports the settings of its release, and its zip still opens", async () => {
  const file = stored("stored-282523e7/calculator.json");
  const { state } = await opened(stored("stored-282523e7/calculator-link.txt"), file);
  const files = await exported(state);
  const old = zipped("stored-282523e7/calculator-plan.zip");
  for (const name of ["pods.json", "podstripe.toml"]) assert.equal(files[`1-canary/${name}`], old[name]);

  const zip = new File([readFileSync(inRepository("tests/compat/stored-282523e7/calculator-plan.zip"))], "old.zip");
  const isolated = load(JSON.parse(file).cluster.texts).after(old["plan.json"]).toJson();
  const added = [isolated, zip].map((text) => ({ text, name: "", replaces: [] }));
  const { inputs } = await page.ANSWERS.admit({ inputs: [], added, keepsAll: false });
  assert.equal((await page.chainOf(stateOf({ kind: "loaded", inputs }))).today.audit().isolation.holds, true);
});

test("version 5: a new topic gets the same brokers, and keeps its configs", async () => {
  const { fragment, exported: file } = JSON.parse(stored("calculator-5.json"));
  const { state, today, steps } = await opened(fragment, JSON.stringify(file));
  const expected = load(file.cluster.texts);
  assert.deepEqual([today.rules, assignmentOf(today)], [[], assignmentOf(expected)]);
  const { newTopics, balance, seed } = file.cluster.task;
  const topics = newTopics.map(({ name, partitions, replicationFactor }) => ({ name, partitions, replicationFactor }));
  assert.deepEqual(steps[0].placement.topics[0].replicas, expected.place(topics, { balance, seed }).topics[0].replicas);
  assert.match(
    (await exported(state))["1-create-topics/kafka-topics.txt"],
    /--create --topic refunds --config retention.ms=1000/,
  );
});

test("version 5: another task than isolating keeps the selected rule, and moves nothing else", async () => {
  const { exported: file } = JSON.parse(stored("calculator-5.json"));
  const cluster = { ...file.cluster, canary: [3, 4, 5], interval: 3 };
  const { today, steps } = await page.chainOf(await page.stateOfFile(JSON.stringify({ ...file, cluster })));
  assert.deepEqual([membersOf(today), today.rules], [cluster.canary, selected(cluster).rules]);
  assert.deepEqual([steps.length, steps[0].placement.topics[0].replicas[2].toSorted()], [1, [3, 4, 5]]);
});

test("version 6: the samples are the same clusters", async () => {
  for (const { fragment, exported: file, sha256 } of JSON.parse(stored("calculator-6.json"))) {
    const { today, steps } = await opened(fragment, JSON.stringify(file));
    const facts = [
      today.brokers.map(({ id, rack, pod }) => [id, rack, pod]),
      today.rules.map(({ pod, interval }) => [pod, interval]),
      today.topics.map((topic) => [topic.name, listsOf(topic)]),
    ];
    assert.deepEqual([digestOf(facts), steps], [sha256, []]);
  }
});

for (const [kind, fragment] of Object.entries(JSON.parse(stored("stored-c8d77444/calculator-links.json")))) {
  test(`version 6: the task ${kind} becomes a change, and its stored plan still fits`, async () => {
    const file = stored(`stored-c8d77444/calculator-${kind}.json`);
    const { steps, end } = await opened(fragment, file);
    const [{ change, start }] = steps;
    assert.equal(change.kind, { isolate: "canary", drain: "retire" }[kind] ?? kind);
    const creates = kind === "create" || kind === "grow";
    const path = `stored-c8d77444/calculator-${kind}-plan`;
    const plan = creates ? stored(`${path}.json`) : zipped(`${path}.zip`)["plan.json"];
    assert.equal(start.validate(plan).counts.error, 0);
    assert.deepEqual(JSON.parse(start.savePlan(plan)).partitions, JSON.parse(plan).partitions);
    // The planners may improve, but the same partitions exist afterwards, on the same brokers.
    const [then, now] = [start.after(plan), end].map(assignmentOf);
    assert.deepEqual([...now.keys()], [...then.keys()]);
    assert.deepEqual(new Set([...now.values()].flat()), new Set([...then.values()].flat()));
    assert.deepEqual(membersOf(end), JSON.parse(file).cluster.canary ?? []);
  });
}

test("version 7: the stored links and files have the same state, and the samples the same clusters", async () => {
  const { states, samples } = JSON.parse(stored("calculator-7.json"));
  for (const { fragment, exported: file } of states) {
    const { fields } = await opened(fragment, JSON.stringify(file));
    assert.deepEqual({ madeBy: file.madeBy, version: 7, ...fields }, file);
  }
  assert.deepEqual(
    new Set(states.flatMap(({ exported: file }) => file.changes.map(({ kind }) => kind))),
    new Set(Object.keys(page.CHANGE_NAMES)),
  );
  for (const [name, sha256] of Object.entries(samples))
    assert.equal(digestOf(page.snapshotOf(page.SAMPLES[name].design)), sha256, name);
});

test("version 8: the stored links and files have the same state, with the same cluster and inputs", async () => {
  for (const { fragment, exported: file, inputs, sha256 } of JSON.parse(stored("calculator-8.json"))) {
    const { state, today } = await opened(fragment, JSON.stringify(file));
    assert.deepEqual({ madeBy: file.madeBy, version: 8, ...state }, file);
    assert.deepEqual(
      (await page.ANSWERS.inventory(state.cluster)).inputs,
      inputs.map((what) => ({ what, fault: undefined })),
    );
    const brokers = today.brokers.map(({ id, rack, pod }) => [id, rack, pod]);
    assert.equal(digestOf([brokers, today.rules, [...assignmentOf(today)]]), sha256);
  }
});
