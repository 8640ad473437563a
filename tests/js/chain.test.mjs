// A planner's result goes back into a call without the parts that core never reads.
import assert from "node:assert/strict";
import { test } from "node:test";

import { packageFile } from "./data.mjs";
import { largeCluster } from "./large-cluster.mjs";

const { load, place, savePlan } = await import(packageFile("podstripe/node.js"));
const worker = await import(packageFile("podstripe/worker/node.js"));
const { argumentsText } = await import(packageFile("podstripe/arguments.js"));
const cluster = load(largeCluster(place, { brokers: 9, topics: 12 }));

function chain(on, plan) {
  const after = on.after(plan);
  return [after.toJson(), after.notes, on.savePlan(plan), on.rollback(plan), on.validate(plan)];
}

test("the moves and the rollback are not written, and the result is not changed", () => {
  const planned = cluster.drain([1]);
  // A long text is handed over beside the JSON.
  delete planned.plan.podstripeOrigin;
  const copy = structuredClone(planned);
  const unread = { rollback: null, moves: null, findings: null, causes: null, overview: null };
  assert.deepEqual(JSON.parse(argumentsText([planned, { plan: planned, half: "current" }])[0]), [
    { ...copy, ...unread },
    { plan: { ...copy, ...unread }, half: "current" },
  ]);
  assert.deepEqual(structuredClone(planned), copy);
});

test("every form of savePlan records the assignment that the planner saw", async () => {
  const planned = cluster.drain([1]);
  const expected = cluster.savePlan(planned);
  const drained = cluster.after(planned);
  const current = drained.toJson();
  assert.equal(drained.savePlan(planned.plan), expected);
  assert.equal(drained.savePlan(planned), expected);
  assert.equal(savePlan({ plan: planned, current }), expected);
  assert.equal(await (await worker.load(current)).savePlan(planned), expected);
  assert.equal(await worker.savePlan({ plan: planned, current }), expected);
});

test("a result is read like its text, also when it is edited or passed to another cluster", () => {
  const planned = cluster.drain([1]);
  const other = load(cluster, { retiring: [4] });
  const edits = [
    () => {},
    () => planned.plan.partitions.pop(),
    () => (delete planned.plan.podstripeOrigin, delete planned.goal),
    () => (planned.plan.partitions[0].replicas[0] = 99),
    () => (planned.plan = planned.rollback),
  ];
  const seen = new Set();
  for (const edit of edits) {
    edit();
    for (const on of [cluster, other]) {
      const outcome = chain(on, planned);
      assert.deepEqual(outcome, chain(on, JSON.stringify(planned)));
      seen.add(JSON.stringify(outcome));
    }
  }
  assert.equal(seen.size, 2 * edits.length);
});
