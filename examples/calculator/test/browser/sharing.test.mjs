// Links, files, cards, undo and reloads.
import assert from "node:assert/strict";
import { test } from "node:test";
import { loaded, page as model, snapshot, stateOf } from "../support/model.mjs";
import { read, recorded } from "../support/repository.mjs";
import { NAMES, SECRET, WITH_SECRETS } from "../support/secrets.mjs";
import { button, downloaded, drop, fill, press, settled, siteForTests, stateOn, textOf } from "../support/site.mjs";

const { site, open } = siteForTests();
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

/** Returns what the address bar and the history have of the current entry, as text. */
async function entryOf(page) {
  const { hash } = new URL(page.url());
  return JSON.stringify([hash && model.fieldsOf(hash), await page.evaluate(() => history.state), await page.title()]);
}

/** Returns the state and everything in the browser's storage, as text. */
const storageOf = (page) =>
  page.evaluate(async () => {
    const result = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await result(indexedDB.open("podstripe"));
    const files = await result(database.transaction("inputs").objectStore("inputs").getAll());
    const { state } = document.querySelector("placement-calculator");
    const texts = await Promise.all(files.map((file) => file.text()));
    return JSON.stringify([state, { ...sessionStorage }, { ...localStorage }, texts]);
  });

test("links, files and cards are redacted, unless the user asks for real names", async (context) => {
  const inputs = ["describe.txt", "list-endpoints.txt", "kcat.txt"].map(recorded);
  const page = await open(
    context,
    stateOf(loaded(...inputs), [newChange("retire", { brokers: [1] }), newChange("grow", { topic: "orders" })]),
  );
  assert.doesNotMatch(String(await downloaded(page, () => share(page, "Save to file"))), NAMES);
  assert.match(await textOf(page, "#share [role=note]"), /are redacted/);
  assert.doesNotMatch(String(await downloaded(page, () => share(page, "Save card as SVG"))), NAMES);
  const [card, link] = (await copied(page, "Copy card as Markdown")).split("[Open in the calculator]");
  assert.doesNotMatch(card, NAMES);
  assert.match(card, /Add 1 partition to topic-1\n[^]*^- Warning: /m);
  const { href, hash } = new URL(await copied(page, "Copy link"));
  assert.equal(link, `(${href})\n`);
  assert.doesNotMatch(JSON.stringify(model.fieldsOf(hash)), NAMES);
  const other = await open(context, hash);
  // The topic is compacted, so an error names it.
  assert.equal(await screenOf(other), (await screenOf(page)).replace("orders:", "topic-1:"));

  await page.getByLabel("Include real names").check();
  assert.match(await textOf(page, "#share [role=note]"), /have the real names/);
  assert.match(await copied(page, "Copy card as Markdown"), /Add 1 partition to orders/);
  assert.deepEqual(model.stateOfFragment(new URL(await copied(page, "Copy link")).hash).state, await stateOn(page));
  const file = String(await downloaded(page, () => share(page, "Save to file")));
  await drop(other, { "podstripe.json": file });
  await other.waitForFunction(() => document.querySelector("placement-calculator").state.cluster.inputs.length === 3);
  assert.deepEqual(await stateOn(other), await stateOn(page));

  await page.keyboard.press("Escape");
  await press(page, "Share");
  assert.equal(await page.getByLabel("Include real names").isChecked(), false);
});

test("loaded data stays out of the history and survives a reload, and unused lines are kept nowhere", async (context) => {
  const page = await open(context);
  const { "plan.txt": plan, ...files } = WITH_SECRETS;
  await drop(page, { ...files, "long.properties": `${files["server.properties"]}${"# A comment.\n".repeat(2000)}` });
  await page.getByText("6 brokers in 3 racks, 2 topics").waitFor();
  await page.locator(".adders").getByText("Paste a plan").click();
  await fill(page, "A reassignment plan from any tool", files["server.properties"]);
  assert.match(await textOf(page, ".form .fault"), /not a plan/);
  await fill(page, "A reassignment plan from any tool", plan);
  await page.locator(".adders").getByText("Add partitions").click();
  await fill(page, "Topic to grow", "pay-ments.v1");
  const [state, screen] = [await stateOn(page), await screenOf(page)];
  assert.match(state.changes[0].text, /orders/);

  await page.reload();
  await settled(page);
  assert.deepEqual([await stateOn(page), await screenOf(page)], [state, screen]);
  assert.doesNotMatch(await storageOf(page), SECRET);
  while (await button(page, "Undo").isEnabled()) {
    assert.doesNotMatch(await entryOf(page), NAMES);
    const { at } = await page.evaluate(() => history.state);
    await button(page, "Undo").click();
    await page.waitForFunction((last) => history.state.at < last, at);
    await settled(page);
  }
  assert.deepEqual(await stateOn(page), model.FIRST);
  await press(page, "Design");
  assert.deepEqual(model.stateOfFragment(new URL(page.url()).hash).state, await stateOn(page));
});

test("a client's properties that are typed as a topic's configs are not kept", async (context) => {
  const page = await open(context);
  await page.locator(".adders").getByText("Create topics").click();
  await fill(page, "Configs, one per line", "# hunter2\nretention.ms = 5");
  for (const line of ["ssl.key.password=hunter2", "hunter2"]) {
    await fill(page, "Configs, one per line", `retention.ms=5\n${line}`);
    assert.match(await textOf(page, ".form .fault"), /line 2 of the configs/);
    assert.equal((await stateOn(page)).changes.at(-1).topics[0].configs, "retention.ms=5");
    assert.doesNotMatch((await entryOf(page)) + (await storageOf(page)), /hunter2/);
  }
});

test("an older link with loaded data leaves the address bar, and loses its unused lines", async (context) => {
  const { "plan.txt": text, ...files } = WITH_SECRETS;
  const link = model.linkOf(stateOf(loaded(...Object.values(files)), [newChange("plan", { text })]));
  const opened = await open(context, link.replace("#8.", "#7."));
  const entered = await open(context);
  await entered.evaluate((hash) => (location.hash = hash), link.replace("#8.", "#7."));
  for (const page of [opened, entered]) {
    await page.getByText("6 brokers in 3 racks, 2 topics").waitFor();
    await settled(page);
    const state = await stateOn(page);
    assert.doesNotMatch(await entryOf(page), NAMES);
    assert.doesNotMatch(await storageOf(page), SECRET);
    await page.reload();
    await settled(page);
    assert.deepEqual(await stateOn(page), state);
  }
  const design = await open(context, {
    mode: "design",
    design: { topic: "t" },
    cluster: { texts: [files["topics.txt"]] },
  });
  assert.doesNotMatch(await entryOf(design), NAMES);
});

test("a link stays in the address bar while it cannot be opened", async (context) => {
  const page = await site.blank();
  context.after(() => page.context().close());
  const link = model.linkOf(stateOf(loaded(recorded("describe.txt"))));
  await page.route(/podstripe_bg.*\.wasm$/, (route) => route.fulfill({ status: 503 }));
  await page.goto(site.address + link);
  await page.getByRole("alert").getByText("HTTP 503").waitFor();
  assert.equal(new URL(page.url()).hash, link);
  await page.unrouteAll();
  await page.reload();
  await page.getByText("2 topics, 10 partitions").waitFor();
});

test("when the tab's storage is full, the oldest states make room", async (context) => {
  const page = await open(context, stateOf(loaded(recorded("describe.txt"), recorded("list-endpoints.txt"))));
  await page.evaluate(() => {
    sessionStorage.setItem("podstripe-state-0", "x".repeat(100_000));
    for (let size = 1 << 22, at = 0; size >= 1; at += 1) {
      try {
        sessionStorage.setItem(`other-${at}`, "x".repeat(size));
      } catch {
        size /= 2;
      }
    }
  });
  await page.locator(".adders").getByText("Rebalance").click();
  await settled(page);
  await page.reload();
  await settled(page);
  assert.equal((await stateOn(page)).changes.length, 1);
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
