// Review: the plan's benefit and cost come first, and are podstripe's figures.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { load } from "podstripe";
import { Site, copied, data, details, drop, saved, source, step, stock } from "./page.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const LAPTOP = { width: 1366, height: 768 };
const SNAPSHOT = data("kafka-4.4/snapshot.json");
const six = (more) => ({ mode: "cluster", cluster: { texts: [SNAPSHOT], canary: [3, 4, 5], interval: 3, ...more } });

/** Opens Review for 60 brokers and 400 topics, with broker 17 down and brokers 1 to 6 in the pod. */
async function reviewed(viewport = LAPTOP) {
  const own = await site.page({ mode: "cluster" }, { viewport });
  await drop(own.page, { "cluster.json": stock({ brokers: 60, topics: 400 }, 17) });
  await step(own.page, "Canary pod");
  await own.page.getByLabel("Or enter broker ids").fill("1-6");
  await own.page.getByText("on pod canary, with brokers 1, 2, 3, 4, 5, 6.").waitFor();
  await step(own.page, "Review");
  return own;
}

test("V2: benefit, cost and risks need no scrolling on a laptop, and the rest is folded", async () => {
  const { page, close } = await reviewed();
  const { y, height } = await page.locator(".tradeoff").boundingBox();
  // The browser's own bars take about 100 pixels of the screen.
  assert.ok(y + height <= LAPTOP.height - 100, `${y + height}`);
  assert.deepEqual(await page.locator(".tradeoff h3").allInnerTexts(), ["Benefit", "Cost", "Risks"]);
  assert.equal(await page.locator(".folded[open]").count(), 0);
  assert.deepEqual((await page.locator("podstripe-plan .canary .id").allInnerTexts()).sort(), [..."123456"]);
  await close();
});

test("V2: findings are shown whole, and name no flag of the command", async () => {
  const { page, close } = await site.page(six({ plan: { internalTopics: true } }), { viewport: LAPTOP });
  await details(page);
  await page.locator(".report").getByText("exempt Kafka's internal topics if clients").first().waitFor();
  assert.doesNotMatch(await page.locator(".report").textContent(), /--[a-z]|exempt\.internal/);
  const clipped = await page
    .locator(".findings .message")
    .evaluateAll((all) => all.filter((own) => own.scrollWidth > own.clientWidth).map((own) => own.textContent));
  assert.deepEqual(clipped, []);
  await close();
});

test("V2: a withheld plan refers to the page's option, not the library's", async () => {
  const texts = ["describe-brokers-down.txt", "list-endpoints-fenced.txt"].map((name) => data(`kafka-4.4/${name}`));
  const { page, close } = await site.page(six({ texts, canary: [0, 1, 2] }));
  assert.match(
    await page.locator(".plan").textContent(),
    /select the option below to plan[^]*Plan only for partitions/,
  );
  await close();
});

test("V2: progress covers none of the steps", async () => {
  for (const viewport of [LAPTOP, { width: 390, height: 844 }]) {
    const { page, close } = await site.page(six(), { viewport });
    await page.locator("placement-calculator").evaluate(({ engine }) => {
      for (const kind of ["mended", "judged"]) engine.report(kind, { done: 1, of: 3, words: "estimating the cost" });
    });
    await page.getByRole("progressbar", { name: "Planning" }).waitFor();
    const steps = await page.getByRole("list", { name: "Steps" }).boundingBox();
    for (const row of await page.locator(".waiting").all()) {
      const { y, height } = await row.boundingBox();
      assert.ok(y + height <= steps.y, `${y + height} of ${steps.y}`);
    }
    await close();
  }
});

test("V2: on a phone, the diagram has most of the width", async () => {
  const { page, close } = await reviewed({ width: 390, height: 844 });
  await details(page);
  const { width } = await page.locator("podstripe-matrix canvas").first().boundingBox();
  assert.ok(width >= 240, `${width} pixels`);
  await close();
});

test("a figure that gets worse is a cost, and is marked", async () => {
  const { tradeoffOf } = await source("analysis/tradeoff");
  const pods = { canary: [3, 4, 5], stable: [0, 1, 2] };
  const cluster = load(SNAPSHOT, { pods, canary: { pod: "canary", interval: 3 } });
  const { plan, rollback } = cluster.isolate();
  const isolated = cluster.after(plan);
  const { benefit, cost } = tradeoffOf(isolated.validate(rollback), isolated.impact(rollback));
  assert.deepEqual(benefit, []);
  assert.deepEqual(
    cost.filter(({ severity }) => severity).map(({ label }) => label),
    ["exposure", "isolation"],
  );
});

test("without racks, the risks say so", async () => {
  const { page, close } = await site.page(six({ texts: [data("kafka-4.4/describe.txt")] }));
  assert.match(await page.locator(".risks").textContent(), /racks are unknown[^]*kafka-broker-api-versions/);
  await close();
});

test("V3: Kafka's tool gets no throttle while a source broker is down", async () => {
  for (const down of [17, undefined]) {
    const { page, close } = await site.page({ mode: "cluster", cluster: { plan: { throttle: "1000000" } } });
    await drop(page, { "cluster.json": stock({ brokers: 18, topics: 24 }, down) });
    await step(page, "Canary pod");
    await page.getByLabel("Or enter broker ids").fill("1-3");
    await page.getByText("on pod canary, with brokers 1, 2, 3.").waitFor();
    await step(page, "Export");
    const readme = strFromU8(unzipSync(await saved(page, "Download podstripe-plan.zip"))["README.txt"]);
    const throttled = readme.match(/^ +kafka-reassign.* --execute.*/gm).map((line) => line.includes("--throttle"));
    assert.deepEqual(throttled, [!down, !down]);
    assert.equal(readme.includes("# broker 17 is down"), Boolean(down));
    assert.match(readme, /podstripe apply plan.json .* --throttle 1000000/);
    await close();
  }
});

test("V3: exempting internal topics moves them out of the pod", async () => {
  const { page, close } = await site.page(six({ step: "pod" }));
  await page.getByLabel("Exempt Kafka's internal topics").check();
  await step(page, "Export");
  const planned = JSON.parse(await copied(page, "Copy plan")).partitions;
  const { partitions } = JSON.parse(SNAPSHOT).topics.find(({ name }) => name === "__consumer_offsets");
  const isInPod = ({ replicas }) => replicas.some((id) => id >= 3);
  const result = partitions.map(
    (own) =>
      planned.find(({ topic, partition }) => topic === "__consumer_offsets" && partition === own.partition) ?? own,
  );
  assert.ok(partitions.some(isInPod));
  assert.deepEqual(result.filter(isInPod), []);
  assert.equal(await page.getByLabel("Include Kafka's internal topics").count(), 0);
  await close();
});
