// What Node logs for a result and for a cluster.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inspect } from "node:util";

import { packageFile } from "./data.mjs";

const brokers = [1, 2, 3, 4].map((id) => ({ id, rack: null }));
const current = [{ name: "t", partitions: [{ partition: 0, replicas: [1, 2, 3] }] }];

for (const entry of ["podstripe/node.js", "podstripe-node/index.js"]) {
  const api = await import(packageFile(entry));

  test(`${entry} logs a plan and a report as their overview`, () => {
    const cluster = api.load([brokers, current]);
    const plan = cluster.drain({ brokerIds: [3] });
    assert.match(inspect(plan), /^plan to drain broker 3: 1 partition changes/);
    for (const result of [plan, cluster.audit(), api.audit({ brokers, current })]) {
      assert.equal(inspect(result), result.overview.text);
      assert.equal(`${result}`, result.overview.text);
      assert.deepEqual(result, JSON.parse(JSON.stringify(result)));
      assert.deepEqual(structuredClone(result), result);
      assert.match(inspect(result, { customInspect: false }), /verdict: /);
    }
  });

  test(`${entry} logs a placement as its overview`, () => {
    const topics = [{ name: "own", replicaAssignment: new Map([[0, [2, 1]]]) }];
    const bare = api.place({ brokers, topics: [{ name: "own", partitions: 1, replicationFactor: 2 }] });
    for (const placed of [
      bare,
      api.place({ brokers, topics }),
      api.load([1, 2, 3], { rackAware: false }).place(topics),
    ]) {
      assert.match(inspect(placed), /^placement of own: 1 partition, replication factor 2\n {2}verdict/);
      assert.equal(`${placed}`, placed.overview.text);
    }
    assert.ok(!JSON.stringify(bare).includes("overview"));
    assert.deepEqual(api.place({ brokers, topics }).topics[0].replicas, [[2, 1]]);
  });

  test(`${entry} logs a cluster in one line`, () => {
    const logged = inspect(api.load([brokers, current]));
    assert.equal(logged, "Cluster { brokers: 4, topics: 1, partitions: 1, isolatedPods: [] }");
  });
}
