// Links, files, cards, undo and reloads.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loaded, page as model, snapshot, stateOf } from "../support/model.mjs";
import { read, recorded } from "../support/repository.mjs";
import { button, downloaded, drop, fill, press, settled, siteForTests, stateOn, textOf } from "../support/site.mjs";

const { open } = siteForTests();
const { newChange } = model;
const screenOf = (page) => textOf(page, ".sentence, .figures, .changes .status");

async function share(page, action) {
  if (await page.locator("#share").isHidden()) await press(page, "Share");
  await press(page, action);
  await page.locator("#share [role=status]", { hasText: /\w/ }).waitFor();
}

async function copied(page, action) {
  await share(page, action);
  assert.match(await textOf(page, "#share [role=status]"), /^Copied/);
  return page.evaluate(() => navigator.clipboard.readText());
}

test("a link and a file carry the cluster, and can be redacted", async (context) => {
  const inputs = ["describe.txt", "list-endpoints.txt", "kcat.txt"].map(recorded);
  const page = await open(
    context,
    stateOf(loaded(...inputs), [newChange("retire", { brokers: [1] }), newChange("grow", { topic: "orders" })]),
  );
  const secrets = /kafka\.example|pay-ments|retention\.ms/;
  const file = String(await downloaded(page, () => share(page, "Save to file")));
  assert.match(await textOf(page, "#share [role=note]"), /contain your real cluster/);
  assert.match(file, secrets);

  await page.getByLabel("Redact hosts, names and configs").check();
  assert.doesNotMatch(String(await downloaded(page, () => share(page, "Save to file"))), secrets);
  const card = await copied(page, "Copy card as Markdown");
  assert.doesNotMatch(card, /#\d\.|Open in the calculator/);
  assert.match(card, /^- Warning: /m);
  const { hash } = new URL(await copied(page, "Copy link"));
  assert.doesNotMatch(JSON.stringify(model.fieldsOf(hash)), secrets);
  const other = await open(context, hash);
  // The topic is compacted, so an error names it.
  assert.equal(await screenOf(other), (await screenOf(page)).replace("orders:", "topic-1:"));

  await drop(other, { "podstripe.json": file });
  await other.waitForFunction(() => document.querySelector("placement-calculator").state.cluster.inputs.length === 3);
  assert.deepEqual(await stateOn(other), await stateOn(page));
});

test("an older link opens, and a damaged one says so", async (context) => {
  const [, design] = JSON.parse(read("tests/compat/stored-900cf7f/links.json")).links;
  const page = await open(context, design.fragment);
  assert.match(await textOf(page, ".answer"), /12 partitions go offline.*Pinned: .*10%/);
  await page.evaluate((hash) => (location.hash = hash), design.fragment.slice(0, -4));
  await page.getByRole("alert").getByText("Cannot read this link: it is truncated or corrupt").waitFor();
});

test("undo, redo and a reload keep a cluster that is too long for a link", async (context) => {
  const page = await open(context);
  const first = await screenOf(page);
  await drop(page, { "cluster.json": snapshot() });
  await page.getByText("328 partitions on 12 brokers").waitFor();
  await settled(page);
  await page.locator(".adders").getByText("Add brokers").click();
  await settled(page);
  await fill(page, "Number of brokers", "6");
  const last = await screenOf(page);
  await share(page, "Copy link");
  assert.match(await textOf(page, "#share [role=status]"), /too long for a link/);
  assert.deepEqual(model.fieldsOf(new URL(page.url()).hash).changes, []);

  await page.reload();
  await page.getByText("Add brokers 13, 14, 15, 16, 17, 18").waitFor();
  await settled(page);
  assert.equal(await screenOf(page), last);
  for (const expected of ["15 brokers instead of 12", "Fine: 328 partitions", "9.1% with a canary pod"]) {
    await button(page, "Undo").click();
    await page.locator(".sentence", { hasText: expected }).waitFor();
  }
  await settled(page);
  assert.equal(await screenOf(page), first);
  await page.keyboard.press("Control+Shift+z");
  await page.getByText("Fine: 328 partitions").waitFor();
  await press(page, "Design");
  await press(page, "Load yours");
  assert.match(await textOf(page, ".sentence"), /^Fine: 328/);
});

test("the cards have the answer, and the user's names stay text", async (context) => {
  const { design } = model.SAMPLES["kip-1095"];
  const brokers = design.brokers.map((broker) => ({ ...broker, rack: `<img src=x>${broker.id % 3}\n\`\`\`\n# x` }));
  const page = await open(
    context,
    stateOf({ kind: "design", design: { ...design, brokers } }, [], { view: { picture: "partitions" } }),
  );
  const markdown = await copied(page, "Copy card as Markdown");
  assert.match(markdown, /- Exposure: 10% \(2 of 20 partitions\)/);
  assert.deepEqual(
    markdown.split("\n").filter((line) => /^\s*(`|#)/.test(line)),
    ["### Today", "````text", "````"],
  );
  const svg = String(await downloaded(page, () => share(page, "Save card as SVG")));
  assert.match(svg, /can reach 10% of the partitions/);
  assert.doesNotMatch(svg, /<img/);
  await page.keyboard.press("Escape");
  await press(page, "Brokers");
  assert.equal(await page.locator("img").count(), 0);
  assert.equal(String((await downloaded(page, () => share(page, "Save card as PNG"))).subarray(1, 4)), "PNG");
});
