// Export states the verdict, and needs consent for a plan that the command would refuse.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { strFromU8, unzipSync } from "fflate";
import { load } from "podstripe";
import { Site, button, data, details, saved, says, step, stock, task } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const DOWNLOAD = "Download podstripe-plan.zip";
const STOCK = stock({ brokers: 9, topics: 2 });
const opened = (text, form, more) =>
  site.page({ mode: "cluster", cluster: { texts: [text], task: form, step: "export", ...more } });
const consent = (page) => page.getByLabel("Export it despite the errors");
const zipped = async (page, name) => strFromU8(unzipSync(await saved(page, DOWNLOAD))[name]);

test("a drain moves the internal topics too, and its verdict is above the button and in the README", async () => {
  const text = STOCK.replaceAll("orders.events.v1", "__consumer_offsets");
  const { page, close } = await opened(text, { kind: "drain", brokers: [4] });
  const { topics } = load(text).after(await zipped(page, "plan.json"));
  assert.ok(topics.every(({ partitions }) => partitions.every(({ replicas }) => !replicas.includes(4))));
  const verdict = page.locator(".verdict strong");
  assert.ok((await verdict.boundingBox()).y < (await button(page, DOWNLOAD).boundingBox()).y);
  const readme = await zipped(page, "README.txt");
  assert.ok(readme.startsWith(await verdict.innerText()), readme);
  assert.match(readme, /^# drained: \d+ replicas on broker 4 now, and 0 afterwards$/m);
  await close();
});

test("a plan that ignores unknown racks needs consent, and so does the next one", async () => {
  const { page, close } = await opened(data("kafka-4.4/describe.txt"), { kind: "drain", brokers: [4] });
  assert.ok(await button(page, DOWNLOAD).isDisabled());
  await consent(page).check();
  assert.match(await zipped(page, "README.txt"), /^This plan has errors.*\n\n# broker racks are unknown/);
  await step(page, "Brokers");
  await button(page, "broker 3 to drain").click();
  await step(page, "Export");
  assert.ok(await button(page, DOWNLOAD).isDisabled());
  await close();
});

test("a move that only apply rejects needs consent", async () => {
  const snapshot = JSON.parse(STOCK);
  const partitions = [{ partition: 0, leader: 4, replicas: [4], isr: [4] }];
  snapshot.topics.push({ name: "single", configs: { "min.insync.replicas": "2" }, partitions });
  const text = JSON.stringify(snapshot);
  assert.equal(load(text).drain({ brokerIds: [4] }).counts.error, 0);
  const { page, close } = await opened(text, { kind: "drain", brokers: [4] });
  assert.match(await page.locator(".verdict .error").innerText(), /single-0.*acks=all/);
  assert.ok(await button(page, DOWNLOAD).isDisabled());
  await close();
});

test("a drain that leaves replicas says so, and opens a topic that moves", async () => {
  const snapshot = JSON.parse(STOCK);
  const all = snapshot.brokers.map(({ id }) => id);
  snapshot.topics.push({ name: "everywhere", partitions: [{ partition: 0, leader: 1, replicas: all, isr: all }] });
  const { page, close } = await opened(
    JSON.stringify(snapshot),
    { kind: "drain", brokers: [4] },
    { plan: { partial: true } },
  );
  await page.locator(".benefit").getByText("on broker 4 now, and 1 afterwards").waitFor();
  await consent(page).check();
  assert.match(await zipped(page, "README.txt"), /^# drained: .* and 1 afterwards$/m);
  await step(page, "Review");
  await details(page);
  assert.equal(await page.locator(".picture h2").innerText(), "orders.events.v1");
  await close();
});

test("a listing that omits topics is never fine, isolated or emptied", async () => {
  const kafka = (name) => data(`kafka-4.4/${name}`);
  const settings = ['{"canary": [3, 4, 5], "stable": [0, 1, 2]}', 'canary-name = "canary"\ncanary-interval = 3'];
  const orders = "\tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 0,1\tIsr: 0,1\n";
  const head = "Topic: orders\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=1\n";
  const texts = [head + orders, kafka("list-endpoints.txt"), kafka("log-dirs.txt"), ...settings];
  const { page, close } = await opened("", { kind: "isolate", brokers: [1] }, { texts, canary: [0, 1, 2] });
  assert.match(await page.locator(".verdict").innerText(), /^This plan has[^]*it looks filtered/);
  await button(page, "Back to the loaded rule").click();
  await step(page, "Load");
  await says(page, "The input does not show whether the cluster is isolated.");
  await task(page, "Drain");
  assert.match(await page.locator(".risks").textContent(), /it looks filtered/);
  await close();
});

test("the verdict on draining a rack names the risk", async () => {
  const { page, close } = await opened(STOCK, { kind: "drain", brokers: [1, 4, 7] });
  const verdict = await page.locator(".verdict").innerText();
  assert.match(verdict, /rack failure\s+afterwards, \d+ more partitions would reject writes/);
  await close();
});

test("a move limit of 0 is rejected, and undo replaces the rejected text", async () => {
  const { page, close } = await opened(STOCK, { kind: "rebalance", maxMoves: 3 });
  await step(page, "Limits");
  const limit = page.getByLabel("Most replicas to move");
  await limit.fill("0");
  await page.getByText("Enter at least 1, or leave it empty.").waitFor();
  for (const name of ["3. Review", "4. Export", "Next: review"]) assert.ok(await button(page, name).isDisabled(), name);
  await page.goBack();
  await settled(page);
  await step(page, "Limits");
  assert.equal(await limit.inputValue(), "3");
  await close();
});

test("the checks of apply are listed as undone if the snapshot lacks the reassignments", async () => {
  const text = JSON.stringify({ ...JSON.parse(STOCK), unknown: [{ what: "reassignments", why: "not authorized" }] });
  const { page, close } = await opened(text, { kind: "drain", brokers: [4] });
  assert.match(await zipped(page, "README.txt"), /whether apply accepts the plan/);
  await close();
});
