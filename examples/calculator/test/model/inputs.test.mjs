// What becomes of new input.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";
import { strToU8, zipSync } from "fflate";
import { load, merge } from "podstripe";
import { ask, assignmentOf, exported, loaded, page, snapshot, stateOf } from "../support/model.mjs";
import { inRepository, recorded } from "../support/repository.mjs";

const { newChange } = page;
const inputOf = (text) => ({ text, name: text.name ?? "", replaces: [] });
const admit = (inputs, texts, keepsAll = false) => page.ANSWERS.admit({ inputs, added: texts.map(inputOf), keepsAll });

/** Adds the texts one after the other, and returns the last admission with its cluster. */
async function after(texts, keepsAll) {
  let admission = { inputs: [] };
  for (const text of texts) admission = await admit(admission.inputs, [text], keepsAll);
  const state = stateOf({ kind: "loaded", inputs: admission.inputs });
  const { today } = await page.chainOf(state);
  return { ...admission, state, today, topics: today.topics?.map(({ name }) => name) };
}

const BOTH = recorded("describe.txt");
const ORDERS = BOTH.split(/(?=^Topic:)/m).find((part) => part.startsWith("Topic: orders"));
const BROKERS = recorded("list-endpoints.txt");

test("C6: newer output replaces the older, and no plan moves a deleted topic", async () => {
  const { inputs, replaced, state, topics } = await after([BROKERS, BOTH, ORDERS]);
  assert.deepEqual([inputs.length, topics, replaced], [2, ["orders"], ["the output of kafka-topics --describe"]]);
  const { steps } = await page.chainOf({ ...state, changes: [newChange("retire", { brokers: [1, 3] })] });
  assert.deepEqual(new Set(steps[0].moves.plan.partitions.map(({ topic }) => topic)), new Set(["orders"]));
  assert.equal((await after([BROKERS, BOTH, ORDERS], true)).topics.length, 2);
});

test("C6: a newer listing in another format also decides which topics exist, and keeps the other facts", async () => {
  const { topics, today, replaced } = await after([recorded("snapshot.json"), ORDERS]);
  assert.deepEqual(
    [topics, replaced],
    [["orders"], ["the earlier topics, and lacks __consumer_offsets, pay-ments.v1"]],
  );
  assert.ok(today.summary.sizes > 0 && today.brokers.every(({ rack }) => rack));
  const kept = (await after([BOTH, BROKERS, recorded("kcat.txt")])).today;
  assert.deepEqual(
    kept.topics.map(({ configs }) => configs["min.insync.replicas"]),
    ["2", "2"],
  );
  assert.ok(kept.brokers.every(({ rack }) => rack));
});

test("a filtered listing, and files that arrive together, replace nothing", async () => {
  for (const name of ["describe-under-min-isr.txt", "list-running.txt", "list.txt"]) {
    const { replaced, today } = await after([BOTH, recorded(name)]);
    assert.deepEqual([replaced, today.summary.partitions], [[], 10], name);
  }
  assert.equal((await admit([], BOTH.split(/(?=^Topic:)/m))).inputs.length, 2);
});

test("every recorded output of Kafka's tools is an input, a plan or a rejection, as the library reads it", async () => {
  const seen = new Set();
  for (const name of readdirSync(inRepository("examples/data/kafka-4.4"))) {
    const text = recorded(name);
    const { plan, inputs } = merge({ inputs: [text] });
    const kind = inputs[0].error ? "rejected" : (plan && "plans") || "inputs";
    const admission = await admit([], [text]);
    assert.equal(admission[kind].length, 1, name);
    seen.add(kind);
    if (kind !== "inputs") continue;
    const state = stateOf(loaded(text), [], { view: { picture: "partitions" } });
    for (const question of ["summary", "picture", "review"]) await ask(question, state);
    assert.equal((await page.ANSWERS.inventory(state.cluster)).topics, inputs[0].topics, name);
  }
  assert.equal(seen.size, 3);
});

test("a rejected input changes nothing, and its faulty line is shown", async () => {
  const { inputs, rejected } = await after([BOTH, '{"version": 1,\n "partitions": [}']);
  assert.equal(inputs.length, 1);
  assert.match(rejected[0].message, /^The text was not loaded: .*line 2/);
  assert.equal(rejected[0].excerpt, ' "partitions": [}\n                ^');
});

test("a file as people save it reads like a clean one", async () => {
  const windows = BOTH.replaceAll("\n", "\r\n");
  const little = Buffer.from(`\ufeff${windows}`, "utf16le");
  for (const [at, bytes] of [Buffer.from(`\ufeff${windows}`), little, Buffer.from(little).swap16()].entries()) {
    assert.deepEqual(
      assignmentOf((await after([new File([bytes], `saved-${at}.txt`)])).today),
      assignmentOf(load(BOTH)),
    );
  }
});

test("an export supplies the settings of its last change", async () => {
  const text = snapshot();
  const changes = [newChange("canary"), newChange("add")];
  const zip = new File([await ask("archive", stateOf(loaded(text), changes))], "podstripe-plan.zip");
  const { steps } = await page.chainOf(stateOf(loaded(text), changes));
  const real = load(text).after(steps[0].plan).addBrokers(3).after(steps[1].plan);
  const { today, inputs } = await after([real.toJson(), zip]);
  assert.deepEqual(
    inputs.map(({ name }) => name),
    ["", "pods.json", "podstripe.toml"],
  );
  assert.equal(today.audit().isolation.holds, true);
});

test("an export without settings does not keep a new snapshot from loading", async () => {
  const text = snapshot();
  const state = stateOf(loaded(text), [newChange("add")]);
  const zip = new File([await ask("archive", state)], "podstripe-plan.zip");
  assert.equal((await after([text, zip])).inputs.length, 1);
});

test("a canary respects the exemptions of settings without a rule", async () => {
  const { today } = await after([snapshot(), 'exempt-prefix = ["pay"]\n']);
  assert.deepEqual(today.recommend().choices[0].rule.exempt.prefixes, ["pay"]);
});

test("a zip that cannot be used says why", async () => {
  const cases = [
    [{ "plan.json": "{}" }, /it has no pods.json/],
    [{ "a/pods.json": "{}", "b/pods.json": "{}" }, /settings in several folders/],
    [{ "pods.json": " ".repeat(2 << 20) }, /over the limit/],
  ];
  for (const [files, reason] of cases) {
    const bytes = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));
    await assert.rejects(admit([], [new File([bytes], "x.zip")]), reason);
  }
});

test("a pasted plan may be Kafka's output or a saved one, and a stale one is an error", async () => {
  const generated = stateOf(loaded(BOTH, BROKERS), [newChange("plan", { text: recorded("generate.txt") })]);
  const { end } = await page.chainOf(generated);
  assert.deepEqual(assignmentOf(end), assignmentOf(load([BOTH, BROKERS]).after(recorded("generate.txt"))));

  const text = snapshot();
  const cluster = load(text);
  const drained = cluster.after(cluster.drain(4));
  const creation = drained.savePlan(drained.place([{ name: "t", partitions: 4, replicationFactor: 3 }]));
  const drain = newChange("plan", { text: cluster.savePlan(cluster.drain(4)) });
  const fresh = stateOf(loaded(text), [drain, newChange("plan", { text: creation })]);
  assert.equal((await page.chainOf(fresh)).end.summary.partitions, 332);
  assert.match((await ask("summary", fresh)).headline, /11 brokers instead of 12/);
  const stale = stateOf(loaded(text), [newChange("canary"), drain]);
  assert.ok((await ask("review", stale)).errors.some(({ change }) => change === 2));
});

test("redaction removes every name, and keeps the result", async () => {
  const plan = JSON.stringify({ version: 1, partitions: [{ topic: "orders", partition: 0, replicas: [2, 1, 0] }] });
  const changes = [
    newChange("canary", {
      brokers: [3, 4, 5],
      interval: 3,
      exempt: { topics: [], prefixes: ["pay-ments"], internal: true },
    }),
    newChange("create", { topics: [{ name: "secret", configs: "retention.ms=1" }] }),
    newChange("grow", { topic: "secret" }),
    newChange("plan", { text: plan }),
  ];
  const inputs = [BOTH, BROKERS, recorded("kcat.txt")].map((text) => ({ text, name: "secret.txt" }));
  const state = page.withPinToggled(stateOf({ kind: "loaded", inputs }, changes, { view: { topic: "pay-ments.v1" } }));
  const secrets = /kafka\.example|pay-ments|orders|secret|retention\.ms/;
  const redacted = await page.ANSWERS.redacted(state);
  assert.doesNotMatch(await page.fileOf(redacted), secrets);
  assert.deepEqual(await ask("summary", redacted), await ask("summary", state));
  assert.deepEqual((await ask("picture", redacted)).load, (await ask("picture", state)).load);
});

test("the export of a redacted cluster says that its plans cannot be run", async () => {
  const state = stateOf(loaded(snapshot()), [newChange("add")]);
  const shared = await page.stateOfFile(await page.fileOf(await page.ANSWERS.redacted(state)));
  assert.match((await exported(shared))["README.txt"], /invented names, so do not run them/);
  assert.doesNotMatch((await exported(state))["README.txt"], /redacted/);
});

test("what a newer listing lacks stays gone, whatever is loaded afterwards", async () => {
  const fewer = BROKERS.replace(/^5 .*\n/m, "");
  const first = await after([recorded("snapshot.json")]);
  const second = await admit(first.inputs, [fewer, ORDERS]);
  assert.match(second.replaced.join(), /the earlier brokers, and lacks 5/);
  const { inputs } = await admit(second.inputs, [`${fewer}\n`]);
  const { today } = await page.chainOf(stateOf({ kind: "loaded", inputs }));
  assert.deepEqual([today.brokers.map(({ id }) => id), today.topics.length], [[0, 1, 2, 3, 4], 1]);
  assert.equal((await after([recorded("snapshot.json"), "id,rack\n6,a\n"])).today.brokers.length, 7);
});

test("inputs that conflict, or have skipped lines, get a warning", async () => {
  const broken = `${BOTH}Error while executing topic command : Timed out\n`;
  const { risks } = await ask("review", stateOf(loaded(BROKERS, "id,rack\n1,z\n", broken)));
  const warnings = risks.filter(({ kind }) => kind === "warning").map(({ text }) => text);
  assert.match(warnings.join("\n"), /contradicts an earlier input[^]*input 3: .*skipped/);
  assert.equal((await ask("review", stateOf(loaded(BROKERS)))).isChecked, false);
});

test("an input with another cluster id replaces all others", async () => {
  const own = recorded("snapshot.json");
  const other = JSON.stringify({ ...JSON.parse(snapshot()), clusterId: "another" });
  const { isOtherCluster, inputs, today } = await after([BROKERS, own, other]);
  assert.deepEqual([isOtherCluster, inputs.length, today.brokers.length], [true, 1, 12]);
  for (const next of [own, BOTH]) assert.equal((await after([own, next])).isOtherCluster, false);
});

test("a topic from kcat's listing does not grow, because it may be compacted", async () => {
  const { state } = await after([recorded("kcat.txt"), BROKERS]);
  const { steps } = await page.chainOf({ ...state, changes: [newChange("grow", { topic: "orders" })] });
  assert.equal(steps[0].result.findings.find(({ severity }) => severity === "error").code, "PROTECTED_TOPIC");
});

test("an export marks the broker that it has retired, so that a rebalance leaves it empty", async () => {
  const state = stateOf(loaded(snapshot()), [newChange("retire", { brokers: [12] })]);
  const zip = new File([await ask("archive", state)], "export.zip");
  const { settings: _, ...unmarked } = JSON.parse((await page.chainOf(state)).end.toJson());
  const opened = await after([JSON.stringify(unmarked), "demoted = [5]\n", zip]);
  const { retiring, demoted } = opened.today.summary.settings;
  assert.deepEqual([retiring, demoted], [[12], [5]]);
  const { end } = await page.chainOf({ ...opened.state, changes: [newChange("rebalance")] });
  assert.ok([...assignmentOf(end).values()].every((replicas) => !replicas.includes(12)));
});
