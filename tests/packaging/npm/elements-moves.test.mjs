// `<podstripe-placement>` with a planner's result.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { site, underStrictPolicy } from "./element-site.mjs";
import { unpacked } from "./setup.mjs";

const root = await unpacked("podstripe", "podstripe-elements");
const podstripe = createRequire(join(root, "index.js"))("podstripe");
const { open } = await site(root, {});

const brokers = [1, 2, 3, 4].map((id) => ({ id, rack: null }));
const topicOf = (name, lists) => ({
  name,
  partitions: lists.map((replicas, partition) => ({ partition, replicas, leader: replicas[0], isr: replicas })),
});
const topics = [
  topicOf("idle", [[1, 2]]),
  topicOf("orders", [
    [1, 2],
    [3, 1],
    [2, 3],
    [2, 1],
  ]),
  topicOf("refunds", [[1, 3]]),
];
const live = podstripe.load([brokers, topics], { minInsyncReplicas: 2 });
const cluster = structuredClone(live);
const drained = live.drain(3, { to: [4] });
const EFFECTS =
  "Topic orders has 2 of the plan's 3 moves: 2 replicas arrive, 2 replicas leave, 1 preferred leader changes.";

const columnsOf = (diagram) => diagram.evaluate(({ grid }) => [...grid.partitions]);
const legendOf = (diagram) => diagram.locator(".legend span").allInnerTexts();

/** Returns the words for a cell of a small diagram under the pointer, and the cell's shape as its inked pixels. */
async function cellOf(diagram, broker, column) {
  const canvas = diagram.locator("canvas");
  const corner = { x: column * 34, y: 36 + (broker - 1) * 28 };
  await canvas.hover({ position: { x: corner.x + 17, y: corner.y + 14 } });
  const shape = await canvas.evaluate((own, { x, y }) => {
    const copy = new OffscreenCanvas(34, 28).getContext("2d");
    copy.fillStyle = "white";
    copy.fillRect(0, 0, 34, 28);
    copy.drawImage(own, -x, -y);
    const greens = copy.getImageData(0, 0, 34, 28).data.filter((_, at) => at % 4 === 1);
    return [...greens].map((green) => green < 200);
  }, corner);
  return { words: await diagram.locator("output").innerText(), shape };
}

test("under a strict policy, each kind of move has its own shape, legend entry and words", async (context) => {
  const violations = [];
  const { page, diagram, set, shows, modules } = await open(context, (own) => underStrictPolicy(own, violations));
  await set({ assignment: drained, brokers: cluster });
  await shows(EFFECTS);
  assert.deepEqual(await columnsOf(diagram), [0, 1, 2, 3]);
  await diagram.locator(".legend").getByText("replica arrives").waitFor();
  assert.deepEqual(await legendOf(diagram), [
    "● leader",
    "○ follower",
    "+ replica arrives",
    "− replica leaves",
    "◆ new preferred leader",
  ]);
  const shapes = [];
  for (const [broker, column, words] of [
    [3, 1, "Partition 1 moves from 3, 1 to 4, 1. A replica leaves broker 3."],
    [4, 1, "Partition 1 moves from 3, 1 to 4, 1. A replica arrives on broker 4, which becomes the preferred leader."],
    [4, 2, "Partition 2 moves from 2, 3 to 2, 4. A replica arrives on broker 4."],
    [1, 1, "Partition 1 moves from 3, 1 to 4, 1. The replica stays on broker 1."],
    [1, 0, "Partition 0 is assigned to 1, 2. Broker 1 is the leader, in the ISR. The plan does not change it."],
  ]) {
    const cell = await cellOf(diagram, broker, column);
    assert.equal(cell.words, words);
    for (const other of shapes) assert.ok(cell.shape.filter((inked, at) => inked !== other[at]).length >= 10, words);
    shapes.push(cell.shape);
  }
  await page.mouse.move(0, 0);
  for (const key of ["Home", "ArrowRight", "ArrowDown", "ArrowDown"]) await diagram.locator("canvas").press(key);
  await diagram.getByText("A replica leaves broker 3.").waitFor();
  assert.deepEqual([modules(), violations], [[], []]);
});

test("without the cluster, a failure is said to count only the moved partitions", async (context) => {
  const { page, diagram, set, shows, modules } = await open(context);
  for (const assignment of [JSON.stringify(drained), JSON.parse(JSON.stringify(drained))]) {
    await set({ assignment: null });
    await diagram.waitFor({ state: "detached" });
    await set({ assignment });
    await shows(`${EFFECTS} Unchanged partitions are not shown.`);
  }
  assert.deepEqual(await columnsOf(diagram), [1, 2]);
  assert.deepEqual(modules(), []);
  await page.getByRole("button", { name: "broker 4" }).click();
  await shows(
    "Topic orders has 2 of the plan's 3 moves. Counting only the moved partitions, with broker 4 down, out of 3 partitions: " +
      "3 with fewer replicas, 1 without their leader. The rest of the cluster is not simulated.",
  );
  assert.deepEqual(modules(), ["podstripe_blast_radius"]);
});

const WHOLE =
  "Topic orders has 2 of the plan's 3 moves. In the whole cluster after the plan, with broker 4 down, " +
  "out of 6 partitions: 3 under min ISR, 1 without their leader.";

test("with the cluster, a failure is simulated on all of it after the plan", async (context) => {
  const { set, shows } = await open(context);
  await set({ assignment: drained, brokers: cluster, broken: [4] });
  await shows(WHOLE);
  await set({ broken: [3] });
  await shows(/with broker 3 down, out of 6 partitions: none affected\.$/);
});

test("a custom engine can project the cluster too", async (context) => {
  const { page, element, set, shows, modules } = await open(context);
  await page.exposeFunction("analyse", (request) => podstripe.blastRadius(request));
  await page.exposeFunction("project", (own, plan) => structuredClone(podstripe.load(own).after(plan)));
  await element.evaluate((own) => void (own.engine = { blastRadius: window.analyse, after: window.project }));
  await set({ assignment: drained, brokers: cluster, broken: [4] });
  await shows(WHOLE);
  assert.deepEqual(modules(), []);
});

test("a first replica that is out of sync is not drawn as the leader", async (context) => {
  const { diagram, set } = await open(context);
  await set({ brokers, assignment: [{ name: "orders", partitions: [{ partition: 0, replicas: [1, 2], isr: [2] }] }] });
  assert.match((await cellOf(diagram, 1, 0)).words, /is a follower, the preferred leader, not in the ISR/);
});

test("a topic that does not move, an unknown topic and an empty plan", async (context) => {
  const { element, diagram, set, shows, fails } = await open(context);
  const empty = live.drain(4);
  for (const [properties, sentence] of [
    [{ assignment: drained, topic: "idle" }, "Topic idle has none of the plan's 3 moves."],
    [{ assignment: live.drain([1, 2, 3]), topic: "" }, "There is no plan."],
    [{ assignment: live.changeReplicationFactor(1), topic: "" }, "There is no plan."],
    [{ assignment: empty, topic: "" }, "The plan changes nothing."],
  ]) {
    await set(properties);
    await element.getByText(sentence, { exact: true }).waitFor();
    assert.equal(await diagram.count(), 0);
  }
  await set({ brokers: cluster });
  await shows("The plan changes nothing, so topic idle stays as it is.");
  await set({ assignment: drained, topic: "idle" });
  await shows("Topic idle has none of the plan's 3 moves.");
  assert.deepEqual(await legendOf(diagram), ["● leader", "○ follower"]);
  await set({ topic: "order" });
  await fails("no topic named order");
});

test("a rollback is marked against the cluster that it is given", async (context) => {
  const { diagram, set, shows } = await open(context);
  await set({ assignment: live.rollback(drained) });
  await shows(/^Topic orders has 2 of the plan's 3 moves\. Where the current replicas are unknown/);
  await set({ brokers: structuredClone(live.after(drained)) });
  await shows(EFFECTS);
  assert.match((await cellOf(diagram, 4, 2)).words, /from 2, 4 to 2, 3\. A replica leaves broker 4\.$/);
});

test("an election marks the new leaders, and needs the cluster", async (context) => {
  const { diagram, set, shows, fails } = await open(context);
  const orders = topicOf("orders", [
    [1, 2],
    [3, 1],
  ]);
  orders.partitions[1].leader = 1;
  const skewed = podstripe.load([brokers, [orders]]);
  await set({ assignment: skewed.elect() });
  await fails("set brokers to the cluster");
  await set({ brokers: structuredClone(skewed) });
  await shows("Topic orders has the plan's only leader election.");
  await diagram.getByText("new leader").waitFor();
  assert.match((await cellOf(diagram, 3, 1)).words, /stays on broker 3, which becomes the leader\.$/);
  await set({ broken: [3] });
  await shows(/1 without their leader\.$/);
});

test("every planner's marks add up to its own summary, also in bands and narrow columns", async (context) => {
  const { diagram, set, shows } = await open(context);
  const many = Array.from({ length: 60 }, (_, id) => ({ id, rack: `r${id % 3}`, pod: id < 6 ? "canary" : "stable" }));
  const placed = podstripe.place({
    brokers: many.slice(0, 57),
    topics: [{ name: "big", partitions: 600, replicationFactor: 3 }],
    seed: 1,
  });
  const plain = podstripe.load(many).after(placed);
  const newBrokers = [57, 58, 59];
  const results = [
    plain.drain(9, { newBrokers }),
    plain.fill(newBrokers),
    plain.rebalance(),
    plain.changeReplicationFactor(4, { newBrokers }),
    plain.isolate({ canary: { pod: "canary", interval: 10 } }),
  ];
  for (const assignment of results) {
    const { replicasAdded, replicasRemoved, preferredLeaderChanges } = assignment.summary;
    await set({ assignment, brokers: structuredClone(plain) });
    const figures = [replicasAdded, replicasRemoved, preferredLeaderChanges].filter(Boolean);
    await shows(new RegExp(`plan's ${assignment.moves.length} moves: ${figures.join(" \\D+")} \\D+$`));
    await diagram.locator(".legend").getByText("replica arrives").waitFor();
    const { partition, added } = assignment.moves.find((move) => move.added.length > 0);
    const position = await diagram.evaluate(
      ({ painted: [{ lines, high }, , width] }, [column, id]) => ({
        x: ((column + 0.5) * width) / 600,
        y: 36 + high * (0.5 + lines.findIndex((line) => line.brokers.some((broker) => broker.id === id))),
      }),
      [partition, added[0]],
    );
    await diagram.locator("canvas").hover({ position });
    await diagram.getByText(/The mark here stands for partitions \d+ to \d+: \d+ arriving/).waitFor();
  }
});
