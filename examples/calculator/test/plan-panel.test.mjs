// The panels of the plan and of the roll-out, as somebody uses them.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, before, test } from "node:test";
import { Site, data, inRepository, pressed, says } from "./page.mjs";
import { settled } from "./settled.mjs";

const axe = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const texts = ["describe.txt", "list-endpoints.txt", "log-dirs.txt"].map((name) => data(`kafka-4.4/${name}`));
const six = (interval) => ({ mode: "cluster", cluster: { interval, canary: [3, 4, 5], texts } });

/** What the command prints for the same cluster. */
const isolate = (interval, ...options) =>
  execFileSync(
    inRepository(".venv/bin/python"),
    [
      ...["-m", "podstripe", "isolate", "--canary-name", "canary", "--canary-interval", String(interval)],
      ...Object.entries({
        brokers: "kafka-4.4/list-endpoints.txt",
        pods: "plan-costs/pods.json",
        current: "kafka-4.4/describe.txt",
        "log-dirs": "kafka-4.4/log-dirs.txt",
      }).flatMap(([name, file]) => [`--${name}`, inRepository(`examples/data/${file}`)]),
      ...options,
    ],
    { encoding: "utf8" },
  );

async function saved(page, name) {
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
  return [download.suggestedFilename(), readFileSync(await download.path(), "utf8")];
}

test("a plan is saved, run and drawn as the command gives it", async () => {
  const { page, faults, close } = await site.page(six(3));
  const panel = page.locator("plan-panel");
  await panel.getByText("9 partitions change: 14 new replicas, 5 preferred leaders change.").waitFor();
  assert.match(isolate(3), /^9 partitions change: 14 new replicas \(28\d{5} bytes\), 5 preferred leaders change/);
  assert.deepEqual(await saved(page, "Save plan.json"), ["plan.json", isolate(3, "--reassignment-json")]);
  assert.deepEqual(await saved(page, "Save rollback.json"), ["rollback.json", isolate(3, "--rollback-json")]);

  await panel.getByLabel("Throttle (MB/s)").fill("0.1");
  await panel.getByLabel("New replicas per broker per batch").fill("1");
  const [time] = /at least .+ at /.exec(isolate(3, "--throttle", "100000"));
  await panel.getByText(time).waitFor();
  await panel.getByRole("heading", { name: /batches, run in order/ }).waitFor();
  const execute = await pressed(page, panel.locator("copy-button").first());
  assert.match(execute, /--execute \\\n {4}--throttle 100000 \\\n {4}--reassignment-json-file plan.json$/);

  await says(page, "affects 9 of 10 partitions");
  await panel.getByRole("button", { name: "planned moves" }).click();
  await page.locator("podstripe-matrix").getByText("being added").waitFor();
  await panel.getByRole("button", { name: "resulting assignment" }).click();
  await says(page, "affects 3 of 10 partitions");
  await page
    .locator("pasted-report")
    .getByText("The topics, checked against the brokers and the rule: no findings.")
    .waitFor();
  await page.waitForFunction(() => location.hash.length > 1);
  await settled(page);
  await page.reload();
  await settled(page);
  await says(page, "affects 3 of 10 partitions");
  await panel.getByRole("button", { name: "current assignment" }).click();
  await says(page, "affects 9 of 10 partitions");
  assert.deepEqual(faults, []);
  await close();
});

test("an empty canary is said to test nothing, wherever a plan is offered", async () => {
  const { page, close } = await site.page(six(30));
  const warning = "This canary tests nothing: with an interval of 30, none of 10 partitions is confined to pod canary.";
  await page.locator("plan-panel").getByRole("note").filter({ hasText: warning }).waitFor();
  await page.getByRole("button", { name: "Generate a new assignment" }).click();
  await page.locator("proposal-card").getByRole("note").filter({ hasText: warning }).waitFor();
  await page.getByRole("button", { name: "Show the steps" }).click();
  await page.locator("rollout-panel").getByRole("note").filter({ hasText: warning }).waitFor();
  await close();
});

test("where nothing has to move there is no table and no file", async () => {
  const plan = isolate(3, "--reassignment-json");
  const { page, close } = await site.page({
    mode: "cluster",
    cluster: { ...six(3).cluster, texts: [describeOf(JSON.parse(plan)), texts[1]] },
  });
  const panel = page.locator("plan-panel");
  await panel.getByText("No moves are needed: every partition satisfies the rule.").waitFor();
  assert.equal(await panel.locator("table, wa-button, pre").count(), 0);
  await close();
});

/** The partitions of a plan as kafka-topics shows them. */
const describeOf = ({ partitions }) =>
  partitions
    .map(({ topic, partition, replicas }) => {
      return `\tTopic: ${topic}\tPartition: ${partition}\tLeader: ${replicas[0]}\tReplicas: ${replicas}\tIsr: ${replicas}`;
    })
    .join("\n");

test("a roll-out breaks the brokers of each step on the picture, and can be played", async () => {
  const { page, faults, close } = await site.page(six(3));
  const panel = page.locator("rollout-panel");
  const press = (name) => panel.getByRole("button", { name, exact: true }).click();
  await press("Show the steps");
  await press("Step 2");
  await says(page, "With broker 4 down");
  await panel.getByText("Step 2 of 6, pod canary: broker 4 restarts.").waitFor();
  await press("Next");
  await says(page, "With broker 5 down");
  await press("Back");
  await says(page, "With broker 4 down");
  await press("Play");
  await says(page, "With broker 0 down");
  await press("Pause");
  await press("Restore all");
  await says(page, "A bad build on pod canary");
  // Other brokers are no step of it, and what it says stays.
  await panel.getByLabel("Maximum brokers down at once").fill("1");
  await panel.getByText("6 brokers in 6 steps").waitFor();
  assert.deepEqual(faults, []);
  await close();
});

test("who wants no motion steps through it", async () => {
  const { page, close } = await site.page(undefined, { reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Show the steps" }).click();
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await says(page, /With brokers? [\d, and]+ down/);
  assert.equal(await page.getByRole("button", { name: "Play", exact: true }).count(), 0);
  await close();
});

for (const options of [{ viewport: { width: 320, height: 800 } }, { colorScheme: "dark" }]) {
  test(`nothing is out of reach: ${JSON.stringify(options)}`, async () => {
    const { page, close } = await site.page(six(30), { bypassCSP: true, ...options });
    await page.getByRole("button", { name: "Show the steps" }).click();
    await page.getByRole("button", { name: "Step 1", exact: true }).click();
    await page.locator("plan-panel").getByLabel("New replicas per broker per batch").fill("1");
    await page.locator("plan-panel").getByRole("region", { name: "Batches" }).waitFor();
    assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= (options.viewport?.width ?? 1400));
    await page.evaluate(axe);
    const { violations } = await page.evaluate(() => globalThis.axe.run());
    const found = violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.flat().join(" "))}`);
    assert.deepEqual(found, []);
    await close();
  });
}
