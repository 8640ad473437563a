// The edits of the state, and the text of fields.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loaded, page, stateOf } from "../support/model.mjs";

const { FIRST, newChange } = page;
const kindsOf = ({ changes }) => changes.map(({ kind }) => kind);

test("changes are added, moved and removed, and each edit shows After", () => {
  const today = page.withView(FIRST, { time: "today", failed: [1] });
  const added = [newChange("add"), newChange("retire")].reduce(page.withChangeAdded, today);
  assert.deepEqual([kindsOf(added), added.view.time, added.view.failed], [["canary", "add", "retire"], "after", []]);
  assert.deepEqual(kindsOf(page.withChangeMoved(added, 2, 0)), ["retire", "canary", "add"]);
  assert.equal(page.withChangeMoved(added, 0, -1), added);
  assert.deepEqual(kindsOf(page.withChangeRemoved(added, 1)), ["canary", "retire"]);
  assert.deepEqual(kindsOf(today), ["canary"]);
});

test("real input drops the changes of a sample, and keeps its own", () => {
  const { inputs } = stateOf(loaded("a")).cluster;
  const first = page.withInputs(page.withPinToggled(FIRST), inputs);
  assert.deepEqual([first.changes, first.pinned], [[], null]);
  const planned = page.withChangeAdded(first, newChange("rebalance"));
  assert.deepEqual(kindsOf(page.withInputs(planned, [...inputs, ...inputs])), ["rebalance"]);
});

test("a sample or a design carries nothing of the loaded cluster", async () => {
  const real = page.withPinToggled(
    stateOf(loaded("secret"), [newChange("grow", { topic: "secret" })], { view: { topic: "secret" } }),
  );
  for (const kind of ["sample", "design"])
    assert.doesNotMatch(await page.fileOf(page.withSourceKind(real, kind)), /secret/);
});

test("a design with other brokers gets a new recommendation", () => {
  const state = page.asDesign(FIRST);
  const { design } = state.cluster;
  assert.deepEqual(page.withDesign(state, { ...design, minIsr: 1 }).changes, FIRST.changes);
  assert.deepEqual(page.withDesign(state, { ...design, brokers: page.brokersIn(24, 3) }).changes, [
    newChange("canary"),
  ]);
});

test("a plan fills the change that waits for one", () => {
  const waiting = [newChange("plan"), newChange("add")].reduce(page.withChangeAdded, FIRST);
  assert.equal(page.withPlan(waiting, "p").changes[1].text, "p");
  assert.deepEqual(kindsOf(page.withPlan(FIRST, "p")), ["canary", "plan"]);
});

test("a state that is too long fits no link, and a file keeps it", async () => {
  const long = "x".repeat(20_001);
  const state = stateOf(loaded(long), [newChange("grow", { topic: "secret" })]);
  assert.equal(page.fitsLink(state), false);
  assert.deepEqual(page.stateOfFragment(page.fragmentOf(state)).state, stateOf(page.NOTHING_LOADED));
  const { cluster, changes } = await page.stateOfFile(await page.fileOf(state));
  assert.deepEqual([await cluster.inputs[0].text.text(), changes], [long, state.changes]);
});

test("a damaged link or file says what is wrong", async () => {
  const faultOf = (fields) => page.stateOfFragment(page.linkOf(fields)).fault;
  assert.match(
    faultOf({ ...FIRST, changes: [{ kind: "retire", brokers: "4" }] }),
    /invalid value for changes.0.brokers: "4"/,
  );
  assert.match(faultOf({ name: "x" }), /none of the calculator's fields/);
  assert.match(faultOf({ mode: "cluster", cluster: { plan: { throttle: "$(echo 5)" } } }), /pace.throttle/);
  await assert.rejects(page.stateOfFile('{"madeBy": "podstripe calculator", "version": 9}'), /newer version/);
  assert.equal(await page.stateOfFile('{"brokers": [{"id": 1}]}'), undefined);
});

test("fields read numbers and ids as people type them", () => {
  const brokers = page.brokersIn(12, 3);
  assert.deepEqual(page.idsOf(" 10 - 12,4 4", brokers), [4, 10, 11, 12]);
  assert.throws(() => page.idsOf("4, 13", brokers), /no broker 13/);
  assert.throws(() => page.idsOf("8-4", brokers), /not a broker id or a range/);
  assert.equal(page.countOf(" 1,200 ", 1, 5000), 1200);
  for (const text of ["", "1,5", "1.5", "-1", "0", "5001"])
    assert.throws(() => page.countOf(text, 1, 5000), /^Error: Enter/, text);
  assert.deepEqual(
    ["1.5", ""].map((text) => page.amountOf(text, 1e12)),
    [1.5e12, null],
  );
  for (const text of ["1,5", "0", "4TB"]) assert.throws(() => page.amountOf(text, 1e12), /^Error: Enter/, text);
});
