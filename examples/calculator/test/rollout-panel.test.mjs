// The rollout panel.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, data, details, says } from "./page.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const texts = ["describe.txt", "list-endpoints.txt", "log-dirs.txt"].map((name) => data(`kafka-4.4/${name}`));
const six = (interval) => ({ mode: "cluster", cluster: { interval, canary: [3, 4, 5], texts } });

test("an empty canary is said to test nothing, wherever a plan is offered", async () => {
  const { page, close } = await site.page(six(30));
  await details(page);
  const warning = "This canary tests nothing: with an interval of 30, none of 10 partitions is confined to pod canary.";
  await page.locator(".plan").getByRole("note").filter({ hasText: warning }).waitFor();
  await page.getByRole("button", { name: "Generate a new assignment" }).click();
  await page.locator("proposal-card").getByRole("note").filter({ hasText: warning }).waitFor();
  await page.getByRole("button", { name: "Show the steps" }).click();
  await page.locator("rollout-panel").getByRole("note").filter({ hasText: warning }).waitFor();
  await close();
});

test("a roll-out breaks the brokers of each step on the picture, and can be played", async () => {
  const { page, faults, close } = await site.page(six(3));
  await details(page);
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
