// What the page says about a state, against the library and against plain arithmetic.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "podstripe";
import { ask, assignmentOf, loaded, page, snapshot, stateOf } from "../support/model.mjs";
import { read, recorded } from "../support/repository.mjs";

const { newChange, FIRST } = page;
const TEXT = snapshot();
const CANARY = newChange("canary", { brokers: [1, 5, 9], interval: 10 });
const figuresOf = async (state) =>
  Object.fromEntries((await ask("summary", state)).figures.map((own) => [own.label, own]));
const textsOf = (risks, kind) =>
  risks
    .filter((own) => own.kind === kind)
    .map(({ text }) => text)
    .join("\n");
const edited = (text, edit) => {
  const stored = JSON.parse(text);
  edit(stored);
  return JSON.stringify(stored);
};

test("C2: the first answer has both exposures, and the small module agrees with the full one", async () => {
  const [change] = FIRST.changes;
  const { design } = page.SAMPLES[FIRST.cluster.name];
  for (const interval of page.FIRST_INTERVALS) {
    const state = { ...FIRST, changes: [{ ...change, interval }] };
    const first = page.preview({ design, pod: change.pod, members: change.brokers, interval });
    const [summary, picture] = [await ask("summary", state), await ask("picture", state)];
    assert.equal(first.summary.headline, summary.headline);
    assert.deepEqual(first.summary.figures, summary.figures.slice(0, 1));
    assert.ok(Number.parseFloat(summary.figures[0].before) > 5 * Number.parseFloat(summary.figures[0].value));
    const marks = ({ partitions }) => [partitions.topic, partitions.diagrams.map(({ exposed }) => exposed)];
    assert.deepEqual(marks(first.picture), marks(picture));
    assert.deepEqual((await ask("review", state)).errors, []);
  }
});

test("C2: every position of the sliders gives a plan without errors", async () => {
  for (const start of [FIRST, page.withSourceKind(FIRST, "design")]) {
    const { grid } = await ask("advice", start, { changes: [], maxExposure: null, exempt: null });
    const { pod } = (await ask("steps", start))[0].made;
    const { sizes, intervals } = page.workingValues(grid, pod.brokers.length, pod.interval);
    assert.ok(sizes.length > 2 && intervals.length > 4);
    const parts = [...sizes.map((size) => ({ size, brokers: null })), ...intervals.map((interval) => ({ interval }))];
    for (const part of parts) {
      const state = { ...start, changes: [newChange("canary", { ...pod, way: "pod", ...part })] };
      const [{ made, obstacle }] = await ask("steps", state);
      assert.ok(made?.hasPlan && !made.error, `${JSON.stringify(part)}: ${obstacle?.message}`);
      assert.equal(made.pod.brokers.length, part.size ?? pod.brokers.length);
    }
  }
});

test("every sample opens without an error, and three brokers get a leader canary", async () => {
  for (const name of page.SAMPLE_NAMES) {
    const state = page.withSample(FIRST, name);
    assert.equal(textsOf((await ask("review", state)).risks, "error"), "", name);
    assert.equal((await ask("summary", state)).about === "leader", name === "3-brokers", name);
  }
});

test("C7: the totals of one plan are written exactly as the library writes them", async () => {
  for (const throttle of [3e3, 50e6, 7e9, 900e9]) {
    const figures = await figuresOf(
      stateOf(loaded(TEXT), [newChange("retire", { brokers: [4] })], { pace: { throttle } }),
    );
    const cluster = load(TEXT);
    const plan = cluster.drain(4);
    const own = Object.fromEntries(plan.overview.figures.map((figure) => [figure.label, figure]));
    assert.equal(figures["to copy"].value, own["data to copy"].value);
    assert.deepEqual(
      [figures["fullest disk"].before, figures["fullest disk"].value],
      [own["fullest disk"].before, own["fullest disk"].value],
    );
    const { text } = cluster.impact(plan, { throttle }).overview.lines.find(({ label }) => label === "time");
    const { value, detail } = figures["time to copy"];
    assert.equal(text, `at least ${value} ${detail.replace("or more, ", "")}`);
  }
});

test("an unknown size, time or disk is not a number", async () => {
  const inputs = loaded(recorded("describe.txt"), recorded("list-endpoints.txt"));
  const figures = await figuresOf(stateOf(inputs, [newChange("retire", { brokers: [1] })]));
  for (const label of ["to copy", "time to copy", "fullest disk"]) assert.equal(figures[label].value, null, label);
  const partly = edited(TEXT, ({ logDirs }) => {
    for (const broker of logDirs.brokers) {
      broker.logDirs[0].partitions = broker.logDirs[0].partitions.filter(({ partition }) =>
        partition.startsWith("orders"),
      );
    }
  });
  assert.match((await figuresOf(stateOf(loaded(partly), [CANARY])))["to copy"].value, /^≥ /);
});

test("C3: Today and After each have their own failure, topics and rollout", async () => {
  const state = stateOf(loaded(TEXT), [CANARY], { view: { failed: [1, 5, 9] } });
  const inside = [...assignmentOf(JSON.parse(TEXT)).values()].filter((ids) =>
    ids.every((id) => [1, 5, 9].includes(id)),
  );
  assert.equal((await figuresOf(page.withView(state, { time: "today" }))).offline.value, String(inside.length));
  assert.equal(
    (await ask("summary", state)).headline,
    "If pod canary fails, 28 partitions go offline, and writes stop for 28 partitions.",
  );
  const exposed = async (time) => (await ask("details", state, { fold: "topics", time })).table.rows[0][2];
  assert.equal(await exposed("after"), "3");
  assert.ok(Number(await exposed("today")) > 10);
  const { lines, table } = await ask("details", state, { fold: "rollout" });
  assert.deepEqual(table.rows[0].slice(2), ["canary", "8.5%"]);
  assert.doesNotMatch(JSON.stringify(lines), /needs .*ISR/);
});

test("C3: added brokers are drawn with their data, even without capacities", async () => {
  const text = edited(TEXT, (stored) => delete stored.disks);
  const { load: drawn } = await ask("picture", stateOf(loaded(text), [newChange("add")]));
  const added = drawn.disks.filter(({ broker }) => broker > 12);
  assert.equal(added.length, 3);
  for (const { bytesBeforeNumber, bytesAfterNumber, percentAfter } of added) {
    assert.deepEqual([bytesBeforeNumber, bytesAfterNumber > 4e11, percentAfter], [0, true, null]);
  }
});

test("C4: the loss of a zone says first whether anything stops, and never guesses", async () => {
  const failed = [1, 4, 7, 10];
  const headline = async (text) => (await ask("summary", stateOf(loaded(text), [], { view: { failed } }))).headline;
  assert.equal(await headline(TEXT), "If rack zone-a fails, nothing goes offline, and no writes stop.");
  const unknown = edited(TEXT, ({ topics }) => topics.forEach((topic) => delete topic.configs));
  assert.equal(
    await headline(unknown),
    "If rack zone-a fails, nothing goes offline, and it is unknown whether writes stop.",
  );
});

test("C5: a pod that is entered by hand keeps the internal topics out", async () => {
  const text = edited(TEXT, ({ topics }) => topics.push({ ...topics[0], name: "__consumer_offsets" }));
  const state = stateOf(loaded(text), [CANARY]);
  const offsets = (await page.chainOf(state)).end.topics.find(({ name }) => name === "__consumer_offsets");
  assert.ok(offsets.partitions.every(({ replicas }) => replicas.every((id) => ![1, 5, 9].includes(id))));
  assert.doesNotMatch(JSON.stringify(await ask("review", state)), /skipped|internal topics/);
});

test("C5: no advice of the library names an option that the page lacks", () => {
  const table = /const PHRASES[^]*?\n\];/.exec(read("core/src/spelling.rs"))[0];
  const phrases = [...table.matchAll(/(?<!&)\[\s*"([^"]+)",/g)].map(([, phrase]) => phrase);
  assert.ok(phrases.length > 20);
  // The page never looks for strays, generates a plan, creates topics, publishes, deploys, or reads a folder of topics.
  const unreachable =
    /containsAllReplicas|rackAware|replicationFactor$|acceptChanges|allowUnseenCluster|takeOver|allowSuspectLeaders|allowFewer|resume with/;
  for (const phrase of phrases.filter((own) => !unreachable.test(own))) {
    const message = phrase.startsWith("(voters")
      ? `give its voters ${phrase} no broker is a controller) or the output`
      : phrase;
    assert.doesNotMatch(page.worded(message), /[a-z][A-Z]|set partial|exempt\.|the option|voters:/, phrase);
  }
});

test("a change that cannot be made says why, and the later ones wait", async () => {
  const state = stateOf(loaded(TEXT), [
    newChange("add"),
    newChange("canary", { brokers: [1, 2], interval: 10 }),
    newChange("rebalance"),
  ]);
  const [first, second, third] = await ask("steps", state);
  assert.deepEqual(first.made.added, [13, 14, 15]);
  assert.match(second.obstacle.message, /pod canary has 2 brokers .* replication factor of 3.*tick "Plan for/);
  assert.deepEqual([third.made, third.obstacle], [undefined, undefined]);
  assert.equal((await ask("summary", state)).headline, "Change 2 cannot be made.");
});

test("on a cluster with a rule, a canary change repairs that rule", async () => {
  const ruled = (await page.chainOf(stateOf(loaded(TEXT), [CANARY]))).end;
  const placed = load(ruled, { canary: { interval: 0 } }).place(
    [{ name: "stray", partitions: 12, replicationFactor: 3 }],
    {
      seed: 1,
    },
  );
  const { steps, end } = await page.chainOf(stateOf(loaded(ruled.after(placed).toJson()), [newChange("canary")]));
  assert.deepEqual(new Set(steps[0].moves.plan.partitions.map(({ topic }) => topic)), new Set(["stray"]));
  assert.equal(end.audit().isolation.holds, true);
});

test("unknown racks, a full disk, and a move that blocks writes are errors", async () => {
  const errorsOf = async (text, brokers) =>
    textsOf((await ask("review", stateOf(loaded(text), [newChange("retire", { brokers })]))).errors, "error");
  assert.match(await errorsOf(recorded("describe.txt"), [1]), /racks are unknown/);
  assert.match(await errorsOf(TEXT, [1, 4, 7]), /more than fits|disk/);
  const single = edited(TEXT, ({ topics }) => {
    const partitions = [{ partition: 0, leader: 4, replicas: [4], isr: [4] }];
    topics.push({ name: "single", configs: { "min.insync.replicas": "2" }, partitions });
  });
  assert.equal(load(single).drain(4).counts.error, 1);
  assert.match(await errorsOf(single, [4]), /single-0.*acks=all/);
});

test("a listing that omits topics gets a warning, with or without changes", async () => {
  const [orders] = recorded("describe.txt").split(/(?=^Topic:)/m);
  const inputs = loaded(orders, recorded("list-endpoints.txt"), recorded("log-dirs.txt"));
  for (const changes of [[], [newChange("rebalance")]]) {
    assert.match(textsOf((await ask("review", stateOf(inputs, changes))).risks, "warning"), /it looks filtered/);
  }
});

test("a listing that omits topics is not called fine", async () => {
  const whole = stateOf(loaded(TEXT));
  assert.match((await ask("summary", whole)).headline, /^Fine/);
  const part = edited(TEXT, ({ topics }) => topics.splice(8));
  const { brokers, topics, logDirs } = JSON.parse(part);
  const texts = [brokers, topics, logDirs].map((own) => JSON.stringify(own));
  const { headline, detail } = await ask("summary", stateOf(loaded(...texts)));
  assert.equal(headline, "Check the input.");
  assert.match(detail, /it looks filtered/);
});

test("an error of any change is the headline, and a change that cannot be made is not fine", async () => {
  const overfills = newChange("retire", { brokers: [1, 4, 7] });
  const { headline, detail } = await ask("summary", stateOf(loaded(TEXT), [overfills, newChange("add")]));
  assert.equal(headline, "Change 1 has errors.");
  assert.match(detail, /^Error: broker 10 would use/);
  const crowded = newChange("canary", { brokers: [1, 2, 3, 4, 5, 6, 7, 8, 9], interval: 10 });
  assert.equal((await ask("summary", stateOf(loaded(TEXT), [crowded]))).headline, "Change 1 has errors.");
  const stuck = stateOf(loaded(TEXT), [newChange("grow", { topic: "absent" })]);
  assert.equal((await ask("review", stuck)).isChecked, false);
});

test("a disk size that is entered gives the same result as one in a snapshot, and never replaces it", async () => {
  const [{ totalBytes }] = JSON.parse(TEXT).disks;
  const bare = loaded(edited(TEXT, (stored) => delete stored.disks));
  const changes = [CANARY, newChange("retire", { brokers: [4] })];
  const summaryOf = (cluster) => ask("summary", stateOf(cluster, changes));
  const expected = await summaryOf(loaded(TEXT));
  assert.notDeepEqual(await summaryOf(bare), expected);
  assert.deepEqual(await summaryOf({ ...bare, diskBytes: totalBytes }), expected);
  assert.deepEqual(await summaryOf({ ...loaded(TEXT), diskBytes: 1e9 }), expected);
  await assert.rejects(summaryOf({ ...bare, diskBytes: 1e9 }), /do not fit.*Correct the disk size/);
  const { risks } = await ask("review", stateOf({ ...bare, diskBytes: totalBytes }));
  assert.match(textsOf(risks, "info"), /the size that you entered/);

  const lacks = async (cluster) => (await page.ANSWERS.inventory(stateOf(cluster).cluster)).lacksDiskSize;
  assert.deepEqual([await lacks(bare), await lacks(loaded(TEXT))], [true, false]);
});

test("a disk size keeps the cluster's other facts", async () => {
  const ruled = (await page.chainOf(stateOf(loaded(TEXT), [CANARY]))).end.toJson();
  const bare = { ...loaded(edited(ruled, (stored) => delete stored.disks)), minIsr: 2 };
  const stored = async (cluster) => JSON.parse((await page.chainOf(stateOf(cluster))).today.toJson());
  const { disks, ...others } = await stored({ ...bare, diskBytes: 9e12 });
  assert.equal(disks.length, 12);
  assert.deepEqual(others, await stored(bare));
});

test("a design that is too large, or does not fit its disks, says so", async () => {
  const inventory = (part) =>
    page.ANSWERS.inventory({ kind: "design", design: { ...page.FIRST_DESIGN, ...part }, assumed: null });
  const [group] = page.FIRST_DESIGN.topics;
  await assert.rejects(inventory({ topics: [{ ...group, count: 2e9 }] }), /the limit is 1,000,000/);
  await assert.rejects(
    inventory({ diskBytes: 1e12 }),
    /the topics do not fit: broker \d+ needs .* its disk has 1.0 TB/,
  );
});

test("a disk that a plan overfills has the plan's figure", async () => {
  const state = stateOf(loaded(TEXT), [newChange("retire", { brokers: [1, 4, 7] })]);
  const { percentAfter } = load(TEXT)
    .drain([1, 4, 7])
    .disks.find(({ broker }) => broker === 10);
  const { value, severity } = (await figuresOf(state))["fullest disk"];
  assert.deepEqual([value, severity, Number(percentAfter) > 100], [`${percentAfter}%`, "error", true]);
  assert.equal((await ask("picture", state)).load.disks.find(({ broker }) => broker === 10).percentAfter, percentAfter);
});

test("a new rack, and a replica on a retired broker, get a warning", async () => {
  const warningsOf = async (...changes) =>
    textsOf((await ask("review", stateOf(loaded(TEXT), changes))).risks, "warning");
  assert.match(await warningsOf(newChange("add", { rack: "zonea" })), /rack zonea is new, so check its spelling/);
  assert.doesNotMatch(await warningsOf(newChange("add", { rack: "zone-a" })), /is new/);
  const retire = newChange("retire", { brokers: [4] });
  const text = '{"version": 1, "partitions": [{"topic": "tiny-1", "partition": 0, "replicas": [4, 2, 3]}]}';
  assert.match(await warningsOf(retire, newChange("plan", { text })), /replicas are on broker 4 after the last change/);
  assert.equal(await warningsOf(retire), "");
});

test("newer input that has the added brokers does not add them again", async () => {
  const state = stateOf(loaded(TEXT), [newChange("add")]);
  const fixed = page.withOutcomes(
    state,
    (await ask("steps", state)).map(({ made }) => made),
  );
  const newer = page.withInputs(fixed, stateOf(loaded(load(TEXT).addBrokers(3).toJson())).cluster.inputs);
  const { end, steps } = await page.chainOf(newer);
  assert.deepEqual([end.brokers.length, steps[0].result.goal.fills], [15, [13, 14, 15]]);
  assert.doesNotMatch(textsOf((await ask("review", newer)).risks, "warning"), /already has/);
  const filled = page.withInputs(fixed, stateOf(loaded(end.toJson())).cluster.inputs);
  assert.match(textsOf((await ask("review", filled)).risks, "warning"), /already has replicas on brokers 13, 14, 15/);
});

test("newer input that has the added partitions does not add them again", async () => {
  const state = stateOf(loaded(TEXT), [newChange("grow", { topic: "tiny-1", partitions: 4 })]);
  const fixed = page.withOutcomes(
    state,
    (await ask("steps", state)).map(({ made }) => made),
  );
  for (const done of [1, 4]) {
    const grown = load(TEXT).after(load(TEXT).addPartitions("tiny-1", done));
    const { end } = await page.chainOf(page.withInputs(fixed, stateOf(loaded(grown.toJson())).cluster.inputs));
    assert.equal(end.topics.find(({ name }) => name === "tiny-1").partitions.length, 10);
  }
});

test("an empty broker that is named as new takes the replicas of a retiring one", async () => {
  const grown = JSON.parse(load(TEXT).addBrokers([13], { rack: "zone-a" }).toJson());
  delete grown.settings.newBrokers;
  const [source, retire] = [loaded(JSON.stringify(grown)), newChange("retire", { brokers: [4] })];
  assert.match((await page.chainOf(stateOf(source, [retire]))).obstacle.message, /earlier change "Add brokers"/);
  const { steps } = await page.chainOf(stateOf(source, [newChange("add", { brokers: [13], fill: false }), retire]));
  assert.ok(steps[1].result.moves.some(({ added }) => added.includes(13)));
});

test("a leader canary is the same broker everywhere, and not one that retires", async () => {
  const leader = newChange("canary", { way: "leader" });
  const [{ made }] = await ask("steps", stateOf(loaded(TEXT), [leader]));
  const state = stateOf(loaded(TEXT), [leader, newChange("retire", { brokers: [made.leader] })], {
    view: { picture: "partitions" },
  });
  const later = (await ask("steps", state))[0].made.leader;
  assert.notEqual(later, made.leader);
  assert.equal((await ask("picture", state)).partitions.leader, later);
});

test("a selected pod that recommend would not offer gets a warning", async () => {
  const warningsOf = async (part) =>
    textsOf((await ask("review", stateOf(loaded(TEXT), [{ ...CANARY, ...part }]))).risks, "warning");
  assert.match(await warningsOf({ interval: 1000 }), /this pod does not work: .*interval/);
  assert.match(await warningsOf({ brokers: [1, 4, 7] }), /this pod does not work: .*racks/);
  assert.equal(await warningsOf({}), "");
});

test("other brokers for the pod keep the cluster's rule", async () => {
  const ruled = (
    await page.chainOf(stateOf(loaded(TEXT), [{ ...CANARY, interval: 15, exempt: { prefixes: ["logs"] } }]))
  ).end;
  const { end } = await page.chainOf(stateOf(loaded(ruled.toJson()), [newChange("canary", { brokers: [1, 2, 3] })]));
  assert.deepEqual(end.rules, ruled.rules);
});

test("each change has its own warnings", async () => {
  const changes = ["tiny-1", "tiny-2"].map((topic) => newChange("grow", { topic }));
  const { risks } = await ask("review", stateOf(loaded(TEXT), changes));
  assert.deepEqual(
    risks.filter(({ text }) => text.includes("cannot be undone")).map(({ change }) => change),
    [1, 2],
  );
});

test("a mistyped exemption and a finished retirement get a warning, and block nothing", async () => {
  const changes = [
    newChange("retire", { brokers: [77] }),
    { ...CANARY, exempt: { topics: ["tyni-1"], prefixes: ["logs"] } },
  ];
  const state = stateOf(loaded(TEXT), changes);
  assert.ok((await ask("steps", state)).every(({ made }) => made));
  assert.match(
    textsOf((await ask("review", state)).risks, "warning"),
    /has no broker 77; remove[^]*no topic matches tyni-1, so/,
  );
});

test("today's lag stays among the risks when a plan moves the lagging replica", async () => {
  const text = edited(TEXT, ({ topics }) => {
    const partition = topics[0].partitions.find(({ replicas }) => replicas[1] === 4 || replicas[2] === 4);
    partition.isr = partition.isr.filter((id) => id !== 4);
  });
  const { risks } = await ask("review", stateOf(loaded(text), [newChange("retire", { brokers: [4] })]));
  assert.match(textsOf(risks, "warning"), /today, 1 of 328 partitions .*under-replicated/);
});

test("a pasted plan for other topics is that change's problem", async () => {
  const rows = [
    { topic: "gone", partition: 0, replicas: [1, 2, 3] },
    { topic: "tiny-1", partition: 0, replicas: [4, 8, 77] },
  ];
  const state = stateOf(loaded(TEXT), [newChange("plan", { text: JSON.stringify({ version: 1, partitions: rows }) })]);
  assert.match((await ask("summary", state)).headline, /^Change 1 (cannot be made|has errors)/);
});

test("a design's topics without a size are not taken for empty", async () => {
  const [sized, other] = page.FIRST_DESIGN.topics;
  const design = { ...page.FIRST_DESIGN, topics: [sized, { ...other, bytes: null }] };
  const figures = await figuresOf(stateOf({ kind: "design", design }, [newChange("retire", { brokers: [4] })]));
  assert.match(figures["to copy"].value, /^≥ /);
});
