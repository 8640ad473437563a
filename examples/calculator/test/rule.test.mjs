// The page has one rule, which every task and export follows. An error in a field moves no field.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import fc from "fast-check";
import { strFromU8, unzipSync } from "fflate";
import { load, snapshot } from "podstripe";
import { Site, button, drop, ruleOn, saved, step, stock, task } from "./page.mjs";
import { settled } from "./settled.mjs";
import { repetitionIf } from "./tier.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const SNAPSHOT = stock({ brokers: 12, topics: 4 });
const TOPIC = "orders.events.v1";
const FORM = { kind: "create", topic: TOPIC, partitions: 9, brokers: [11], seed: "1" };
const PLACER = { balance: true, seed: "1" };
const PLANS = {
  "Create topics": (cluster) => cluster.place([{ name: "new-topic", partitions: 12, replicationFactor: 3 }], PLACER),
  "Add partitions": (cluster) => cluster.addPartitions(TOPIC, 9, PLACER),
  Isolate: (cluster) => cluster.isolate(),
  Drain: (cluster) => cluster.drain({ brokerIds: [11] }),
  Rebalance: (cluster) => cluster.rebalance(),
};

const interval = (page) => page.getByRole("spinbutton", { name: "Canary interval" });
const podIds = (page) => page.getByRole("region", { name: "Canary rule" }).getByLabel("broker ids");

/** Returns the saved plan that the Export step offers. */
async function exported(page) {
  await settled(page);
  for (const consent of await page.getByLabel("Export it despite the errors").all()) await consent.check();
  const name = await page.getByRole("button", { name: "Download" }).innerText();
  const bytes = await saved(page, name);
  return name.endsWith(".json") ? String(bytes) : strFromU8(unzipSync(bytes)["plan.json"]);
}

/** Types a rule into the bar. */
async function edit(page, typed) {
  for (const action of await page.getByRole("button", { name: /(Edit the|Set a) rule/ }).all()) await action.click();
  await podIds(page).fill(typed.ids);
  await interval(page).fill(String(typed.interval));
  await page.getByLabel("Exempt topic names").fill(typed.exempt);
  await settled(page);
}

for (const seed of [1, 2, 3]) {
  test(
    `every task exports the library's plan for the rule on screen: seed ${seed}`,
    repetitionIf(seed > 1),
    async () => {
      const numbers = fc.sample(fc.noBias(fc.nat()), { seed, numRuns: 100 });
      const pick = (items) => items[numbers.pop() % items.length];
      const cluster = { texts: [SNAPSHOT], minIsr: 0, step: "export", task: FORM };
      const { page, faults, close } = await site.page({ mode: "cluster", cluster });
      let names = Object.keys(PLANS);
      while (names.length > 0) {
        const name = pick(names);
        names = names.filter((other) => other !== name);
        const ids = pick(["1, 2, 3", "4, 5, 6, 7", "1, 5, 9"]);
        const typed = { ids, interval: pick([3, 4, 6]), exempt: pick(["", "", TOPIC]) };
        // The rule is edited either in the last task, or in the export that has to follow it.
        const isEditedFirst = pick([true, false]);
        if (isEditedFirst) await edit(page, typed);
        await task(page, name);
        await step(page, "Export");
        if (!isEditedFirst) await edit(page, typed);

        const { pods, canary } = await ruleOn(page, 12);
        const members = [...pods.keys()].filter((id) => pods.get(id) === "canary");
        assert.deepEqual(
          { ids: members.join(", "), interval: canary.interval, exempt: canary.exempt.topics.join() },
          typed,
        );
        const library = load(SNAPSHOT, { pods, canary });
        assert.equal(await exported(page), `${library.savePlan(PLANS[name](library))}\n`, name);
        const { violations } = library.audit().isolation;
        await page
          .locator(".verdict")
          .getByText(`not follow this rule yet: it is broken by ${violations} of`)
          .waitFor();
      }
      await button(page, "Remove the rule").click();
      await task(page, "Create topics");
      await step(page, "Export");
      const plain = load(SNAPSHOT);
      assert.equal(await exported(page), `${plain.savePlan(PLANS["Create topics"](plain))}\n`);
      assert.deepEqual(faults, []);
      await close();
    },
  );
}

const PODS = { canary: [1, 2, 3, 4], stable: [5, 6, 7, 8, 9, 10, 11, 12] };
const RULE = { podstripeRule: 1, pods: PODS, rules: [{ pod: "canary", interval: 10 }] };
const PUBLISHED = snapshot({
  snapshot: SNAPSHOT,
  ruleLog: { records: [{ offset: 0, key: "rule", value: JSON.stringify(RULE) }], end: 1 },
});

test("the designed rule comes along, unless the input has its own", async () => {
  const { page, close } = await site.page({ interval: 5 });
  const rule = page.getByRole("region", { name: "Canary rule" });
  await button(page, "Place it on a real cluster").click();
  await drop(page, { "brokers.json": JSON.stringify(JSON.parse(SNAPSHOT).brokers) });
  await step(page, "Export");
  const { pods, canary } = await ruleOn(page, 12);
  assert.equal(canary.interval, 5);
  const { partitions } = JSON.parse(await exported(page));
  const inPod = partitions.map(({ replicas }) => replicas.filter((id) => pods.get(id) === "canary").length);
  assert.deepEqual(
    inPod,
    Array.from({ length: 20 }, (_, at) => (at % 5 === 4 ? 3 : 0)),
  );

  await drop(page, { "cluster.json": SNAPSHOT });
  await settled(page);
  await task(page, "Isolate");
  assert.equal(await interval(page).inputValue(), "5");
  await drop(page, { "pods.json": JSON.stringify(PODS) });
  await rule.getByText("interval 5 on pod canary, with brokers 1, 2, 3, 4.").waitFor();
  await drop(page, { "published.json": PUBLISHED });
  await rule.getByText(/Published rule: interval 10 .* overrides the designed interval of 5/).waitFor();
  await close();
});

test("a topic for another rule than the published one needs consent", async () => {
  const cluster = { texts: [PUBLISHED], interval: 4, step: "export", task: FORM };
  const { page, close } = await site.page({ mode: "cluster", cluster });
  assert.match(await page.locator(".verdict .error").innerText(), /has published another rule/);
  assert.equal(await button(page, "Download plan.json").count(), 0);
  await button(page, "Back to the loaded rule").click();
  await button(page, "Download plan.json").waitFor();
  await close();
});

test("on a phone, each form starts on the first screen, and an error is one line that moves no field", async () => {
  const { page, close } = await site.page(undefined, { viewport: { width: 390, height: 664 } });
  const tops = () =>
    page
      .locator("main :is(input, select, textarea):visible")
      .evaluateAll((all) => all.map((own) => Math.round(own.getBoundingClientRect().top + scrollY)));
  const mistype = async (label, text) => {
    const field = page.getByLabel(label, { exact: true });
    const value = await field.inputValue();
    // The fields up to the edited one. Those that follow may belong to the result.
    const top = await field.evaluate((own) => Math.round(own.getBoundingClientRect().top + scrollY));
    const before = (await tops()).filter((own) => own <= top + 100);
    assert.ok(before[0] < 600, `${label}: the form starts at ${before[0]}`);
    await field.fill(text);
    await settled(page);
    assert.deepEqual((await tops()).slice(0, before.length), before, label);
    const error = await page.locator(".field [role=alert]").boundingBox();
    const { y } = await field.boundingBox();
    assert.ok(error.height < 24 && error.y > y && error.y < y + 80, `${label}: ${JSON.stringify(error)}`);
    await field.fill(value);
    await settled(page);
  };
  await mistype("Replication factor", "4");
  await mistype("Canary interval", "-1");
  await drop(page, { "cluster.json": SNAPSHOT });
  for (const [name, label, text] of [
    ["Isolate", "Canary interval", "-1"],
    ["Create topics", "Replication factor", "9"],
    ["Add partitions", "Topic", "nothing"],
    ["Drain", "Or enter broker ids", "99"],
    ["Rebalance", "Most replicas to move", "0"],
  ]) {
    await task(page, name);
    await mistype(label, text);
  }
  await close();
});
