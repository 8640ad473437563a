// Seeded lists of changes are exported, and their plans are applied in order to a model that shares no code with the page.
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import fc from "fast-check";
import { load } from "podstripe";
import { ask, assignmentOf, exported, loaded, page, snapshot, stateOf } from "../support/model.mjs";
import { printed } from "../support/repository.mjs";
import { repetitionIf } from "../support/tier.mjs";

const { newChange } = page;

/** Each function makes a change that suits the cluster, and the library's own calls for it. */
const MAKERS = [
  (cluster) => {
    const [choice] = cluster.recommend({ maxExposurePercent: 20 }).choices;
    if (!choice) return undefined;
    const { podBrokers: brokers, interval } = choice;
    const start = cluster.adopt(choice);
    return { change: newChange("canary", { brokers, interval }), start, result: start.isolate() };
  },
  (cluster, roll) => {
    const count = 1 + roll(3);
    const start = cluster.addBrokers(count);
    return {
      change: newChange("add", { count }),
      start,
      result: start.fill(start.brokers.slice(-count).map(({ id }) => id)),
    };
  },
  (start, roll) => {
    const stable = start.brokers.filter(({ pod }) => pod !== "canary");
    const brokers = [stable[roll(stable.length)].id];
    return { change: newChange("retire", { brokers }), start, result: start.drain(brokers) };
  },
  (start, roll) => {
    const maxMoves = 5 + roll(50);
    return { change: newChange("rebalance", { maxMoves }), start, result: start.rebalance({ maxMoves }) };
  },
  (start, roll) => {
    const topic = { name: `new-${start.topics.length}`, partitions: 1 + roll(30), replicationFactor: 3 };
    const result = start.place([{ ...topic, expectedBytes: 30e9 }], { balance: true, seed: 7 });
    return { change: newChange("create", { topics: [{ ...topic, bytes: 30e9 }], seed: "7" }), start, result };
  },
  (start, roll) => {
    const topic = start.topics[roll(start.topics.length)].name;
    const partitions = 1 + roll(12);
    const result = start.addPartitions(topic, partitions, { balance: true, seed: 7 });
    return { change: newChange("grow", { topic, partitions, seed: "7" }), start, result };
  },
  (start, roll) => {
    const { name, partitions } = start.topics[roll(start.topics.length)];
    const rows = partitions
      .slice(0, 3)
      .map(({ partition, replicas }) => ({ topic: name, partition, replicas: replicas.toReversed() }));
    const result = { version: 1, partitions: rows };
    return { change: newChange("plan", { text: JSON.stringify(result) }), start, result };
  },
];

/** Applies the plans of an export, and returns the assignment after them and the number of replicas that they copy. */
function applied(text, files) {
  const assignment = assignmentOf(JSON.parse(text));
  let copied = 0;
  for (const path of Object.keys(files)
    .filter((own) => own.endsWith("/plan.json"))
    .sort()) {
    const rollback = JSON.parse(files[path.replace("plan.json", "rollback.json")] ?? '{"partitions": []}').partitions;
    const { partitions } = JSON.parse(files[path]);
    for (const { topic, partition, replicas } of rollback)
      assert.deepEqual(replicas, assignment.get(`${topic}-${partition}`), path);
    assert.equal(rollback.length, partitions.filter(({ from }) => from.length > 0).length, path);
    for (const { topic, partition, replicas, from } of partitions) {
      assert.deepEqual(
        from,
        assignment.get(`${topic}-${partition}`) ?? [],
        `${path} is stale for ${topic}-${partition}`,
      );
      if (from.length > 0) copied += replicas.filter((id) => !from.includes(id)).length;
      assignment.set(`${topic}-${partition}`, replicas);
    }
  }
  return { assignment, copied };
}

async function composes(seed, numRuns) {
  const kinds = new Set();
  const numbers = fc.array(fc.nat(9999), { minLength: 30, maxLength: 30 });
  for (const [run, dice] of fc.sample(numbers, { seed, numRuns, unbiased: true }).entries()) {
    const roll = (below) => dice.pop() % below;
    const text = snapshot({ brokers: 12 + 3 * roll(3), topics: 8, seed: String(run) });
    let cluster = load(text);
    const changes = [];
    for (let left = 2 + roll(4); left > 0; left -= 1) {
      const made = MAKERS[roll(MAKERS.length)](cluster, roll);
      if (!made || made.result.counts?.error) continue;
      changes.push(made.change);
      kinds.add(made.change.kind);
      cluster = made.start.after(made.result);
    }
    const state = stateOf(loaded(text), changes);
    const message = `run ${run}: ${JSON.stringify(changes)}`;
    const { assignment, copied } = applied(text, await exported(state));
    assert.deepEqual(assignment, assignmentOf(cluster), message);

    const { load: drawn } = await ask("picture", state);
    const all = [...assignment.values()];
    for (const { broker, replicasAfter } of drawn.brokers) {
      assert.equal(replicasAfter, all.filter((ids) => ids.includes(broker)).length, message);
    }
    assert.deepEqual(assignmentOf((await page.chainOf(state)).end), assignment, message);
    const [exposure, toCopy] = (await ask("summary", state)).figures;
    if (copied > 0) assert.equal(toCopy.detail, `${copied} replica${copied === 1 ? "" : "s"}`, message);
    const pod = cluster.brokers.filter((broker) => broker.pod === "canary").map(({ id }) => id);
    const exposed = all.filter((ids) => ids.some((id) => pod.includes(id))).length;
    if (pod.length > 0) assert.equal(exposure.detail, `${exposed} of ${all.length} partitions`, message);
  }
  assert.equal(kinds.size, MAKERS.length);
}

test("exported plans compose, and give the page's After and the library's own chain", () => composes(1, 40));
test("exported plans compose, for many more lists", repetitionIf(true), () => composes(2, 400));

const TEXT = snapshot();
const POD = [1, 5, 9];
const CANARY = newChange("canary", { brokers: POD, interval: 10 });
const RETIRE = newChange("retire", { brokers: [4, 8] });

test("C1: a drain keeps the isolation before it, and a new topic avoids the drained brokers", async () => {
  const files = await exported(stateOf(loaded(TEXT), [CANARY, RETIRE, newChange("create")]));
  const { assignment } = applied(TEXT, files);
  assert.equal(assignment.size, 328 + 12);
  for (const [name, ids] of assignment) {
    assert.ok(
      ids.every((id) => POD.includes(id) === name.endsWith("9")),
      `${name} breaks the rule`,
    );
    assert.ok(!ids.includes(4) && !ids.includes(8), `${name} is on a retired broker`);
  }
  assert.doesNotMatch(/--replica-assignment (.*)/.exec(files["3-create-topics/kafka-topics.txt"])[1], /\b[48]\b/);
});

test("the command accepts each plan in its folder, and has the README's options", async (context) => {
  const state = stateOf(loaded(TEXT), [RETIRE, CANARY, newChange("add")]);
  const files = await exported(state, { withBatches: true });
  const root = mkdtempSync(join(tmpdir(), "podstripe-"));
  context.after(() => rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  // A real cluster has no pods, so only the folder's settings can make the result isolated.
  let real = load(TEXT);
  for (const folder of ["1-retire-brokers", "2-canary", "3-add-brokers"]) {
    if (folder === "3-add-brokers") real = real.addBrokers(3);
    writeFileSync(join(root, "now.json"), real.toJson());
    const { counts } = JSON.parse(
      printed(["validate", "plan.json", "--snapshot", "../now.json", "--json"], join(root, folder)),
    );
    assert.equal(counts.error, 0, folder);
    real = real.after(files[`${folder}/plan.json`]);
  }
  writeFileSync(join(root, "now.json"), real.toJson());
  const audit = JSON.parse(printed(["audit", "--snapshot", "../now.json", "--json"], join(root, "3-add-brokers")));
  assert.equal(audit.isolation.holds, true);
  assert.equal(files["1-retire-brokers/pods.json"], undefined);

  const batched = Object.keys(files).filter((path) => /^2-canary\/batches\/batch-\d+\.json$/.test(path));
  const rows = (paths) =>
    paths
      .flatMap((path) =>
        JSON.parse(files[path]).partitions.map((own) => `${own.topic}-${own.partition}:${own.replicas}`),
      )
      .sort();
  assert.ok(batched.length > 1);
  assert.deepEqual(rows(batched), rows(["2-canary/plan.json"]));

  const help = printed(["apply", "--help"]);
  const commands = files["README.txt"].match(/podstripe apply .*/g).join(" ");
  for (const option of commands.match(/--[a-z-]+/g)) assert.ok(help.includes(option), option);
});

test("a design exports its settings, and no plan", async () => {
  const files = await exported(page.withSourceKind(page.FIRST, "design"));
  assert.deepEqual(Object.keys(files), ["README.txt", "1-canary/pods.json", "1-canary/podstripe.toml"]);
  assert.doesNotMatch(files["README.txt"], /podstripe apply/);
});

test("nothing is exported while a change cannot be made", async () => {
  const state = stateOf(loaded(TEXT), [newChange("grow", { topic: "t77" }), CANARY]);
  await assert.rejects(exported(state), /change 1 cannot be made: .*77/);
});

test("the user's names stay text in the commands and the README", async () => {
  const topics = [{ name: "-t", configs: "retention.ms=1\ncleanup.policy=compact,delete" }];
  const changes = [newChange("add", { count: 1, rack: "x\nrm -rf y", fill: false }), newChange("create", { topics })];
  const files = await exported(stateOf(loaded(TEXT), changes));
  assert.match(files["2-create-topics/kafka-topics.txt"], / --topic='-t' .*--config cleanup.policy=compact,delete /);
  assert.doesNotMatch(files["README.txt"], /^[^#\n]*rm -rf/m);
  assert.throws(() => stateOf(loaded(TEXT), [], { pace: { throttle: "$(echo 5)" } }), /pace.throttle/);
});

test("another pod than the published one is published first, and so are new brokers", async () => {
  const ruled = (await page.chainOf(stateOf(loaded(TEXT), [CANARY]))).end;
  const stored = JSON.parse(ruled.toJson());
  const stable = stored.brokers.map(({ id }) => id).filter((id) => !POD.includes(id));
  stored.settings.published = { source: "topic", rules: stored.settings.rules, pods: { canary: POD, stable } };
  const other = newChange("canary", { brokers: [10, 11, 12], interval: 10 });
  const state = stateOf(loaded(JSON.stringify(stored)), [newChange("rebalance"), other, newChange("add"), RETIRE]);
  const publishing = (await exported(state))["README.txt"].match(
    /\(cd \S+ && podstripe publish .* && podstripe apply/g,
  );
  assert.deepEqual(
    publishing.map((line) => line.split(" ")[1]),
    ["2-canary", "3-add-brokers"],
  );

  const fields = { texts: [JSON.stringify(stored)], canary: [10, 11, 12], task: { kind: "create" } };
  const { errors } = await ask("review", page.stateOfFields({ mode: "cluster", cluster: fields }));
  assert.match(errors[0].text, /publishes other pods/);

  const old = [
    '{"canary": [10, 11, 12], "stable": [1, 2, 3, 4, 5, 6, 7, 8, 9]}',
    'canary-name = "canary"\ncanary-interval = 20',
  ];
  const outdated = stateOf(loaded(JSON.stringify(stored), ...old));
  assert.equal((await page.chainOf(outdated)).today.audit().isolation.holds, true);
  assert.match((await ask("review", outdated)).risks[0].text, /out of date, so the published rule is used/);
});

test("the instructions do not stop a broker that is a controller too", async () => {
  const text = JSON.stringify({ ...JSON.parse(snapshot()), quorum: { voters: [1, 2, 3] } });
  const files = await exported(stateOf(loaded(text), [newChange("retire", { brokers: [1, 5] })]));
  assert.match(files["README.txt"], /Keep the nodes 1 running[^]*stop the brokers 5,/);
  const withoutQuorum = await exported(stateOf(loaded(snapshot()), [newChange("retire", { brokers: [1, 5] })]));
  assert.match(withoutQuorum["README.txt"], /kafka-metadata-quorum\.sh/);
  assert.doesNotMatch(withoutQuorum["README.txt"], /stop the brokers/);
});

test("the exported settings keep the marks and the min ISR of the loaded ones", async () => {
  const own = "retiring = [12]\ndemoted = [5]\nmin-insync-replicas = 2\n";
  const files = await exported(stateOf(loaded(snapshot(), own), [newChange("canary", { way: "pod" })]));
  const { retiring, demoted, minInsyncReplicas } = load(files["1-canary/podstripe.toml"]).summary.settings;
  assert.deepEqual([retiring, demoted, minInsyncReplicas], [[12], [5], 2]);
});
