// Links and files carry only what they say, and user text stays text.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { runnerImport } from "vite";
import { Site, button, copied, data, fragmentOf, inRepository, racked, saved, share, step } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const { fieldsOf } = (await runnerImport(inRepository("examples/calculator/src/sharing/link.ts"))).module;
const texts = ["describe.txt", "list-endpoints.txt", "kcat.txt"].map((name) => data(`kafka-4.4/${name}`));
const cluster = { texts, canary: [3, 4, 5], interval: 3, topic: "pay-ments.v1" };
const SECRETS = ["kafka.example", "pay-ments", "retention.ms", "bxjS5OIkQJOH8Q7vbGtqxg"];

const secretsIn = (text) => SECRETS.filter((secret) => text.includes(secret));
const contentOf = (link) => JSON.stringify(fieldsOf(/#[\w.-]+/.exec(link.slice(link.indexOf("http")))[0]));

/** Returns the contents of everything that can be shared. */
const shared = async (page) => [contentOf(await copied(page, "Copy link")), String(await saved(page, "Save to file"))];

test("W3: a design's link, address, card and file do not carry the pasted cluster", async () => {
  const { page, close } = await site.page({ mode: "cluster", cluster });
  await button(page, "Design a cluster").click();
  await settled(page);
  const card = contentOf(await copied(page, "Copy card as Markdown"));
  for (const text of [...(await shared(page)), card, contentOf(page.url())]) assert.deepEqual(secretsIn(text), []);
  assert.equal(await page.locator("share-panel").getByRole("note").count(), 0);
  await button(page, "My cluster").click();
  await page.getByRole("heading", { name: "pay-ments.v1" }).waitFor();
  await close();
});

test("W3: a cluster's link says what it contains, and can be redacted", async () => {
  const exempt = { topics: [], prefixes: ["pay-ments"], internal: false };
  const { page, close } = await site.page({
    mode: "cluster",
    cluster: { ...cluster, exempt },
    design: { topic: "draft" },
  });
  await share(page);
  await page.locator("share-panel").getByRole("note").getByText("your real cluster").waitFor();
  for (const text of await shared(page)) {
    assert.deepEqual(secretsIn(text), SECRETS);
    assert.ok(!text.includes("draft"));
  }
  await page.getByLabel("Redact hosts, names and configs").check();
  for (const text of await shared(page)) assert.deepEqual(secretsIn(text), []);
  assert.doesNotMatch(await copied(page, "Copy card as Markdown"), /#\d\./);
  const other = await site.page(new URL(await copied(page, "Copy link")).hash);
  const figures = (own) => own.locator(".sentence, .benefit, topic-table td").allInnerTexts();
  assert.deepEqual(await figures(other.page), await figures(page));
  await other.page.getByRole("heading", { name: "topic-2" }).waitFor();
  await Promise.all([close(), other.close()]);
});

test("W4: an invalid throttle removes the plan, and never reaches a command", async () => {
  const { page, close } = await site.page({ mode: "cluster", cluster });
  await step(page, "Export");
  await page.getByRole("region", { name: "Command" }).waitFor();
  for (const plan of [{ throttle: "$(echo 5)" }, { throttle: "5\n; echo" }, { perBroker: 1.5 }]) {
    const fragment = fragmentOf({ mode: "cluster", cluster: { ...cluster, step: "export", plan } });
    await page.evaluate((hash) => (location.hash = hash), fragment);
    await settled(page);
    await page.getByRole("alert").getByText("No plan:").waitFor();
    assert.equal(await page.getByRole("button", { name: /Download|Copy (plan|rollback|command)/ }).count(), 0);
    assert.equal(await page.locator(".export pre").count(), 0);
  }
  await close();
});

test("W4: a rack's name cannot leave the Markdown card's code block", async () => {
  const brokers = racked.map((broker) => ({ ...broker, rack: `${broker.rack}\n\`\`\`\n# x` }));
  const { page, close } = await site.page({ brokers, pod: "canary" });
  const lines = (await copied(page, "Copy card as Markdown")).split("\n");
  assert.deepEqual(
    lines.filter((line) => /^\s*(`|#)/.test(line)),
    ["### orders (simulated)", "````text", "````"],
  );
  await close();
});
