// My cluster mode: merged inputs, outages, the table of topics, and reloading.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Site, button, copied, data, details, drop, paste, says, step, stock } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const kafka = (name) => data(`kafka-4.4/${name}`);
const clusterOf = (texts, more) => ({ mode: "cluster", cluster: { texts, canary: [3, 4, 5], interval: 3, ...more } });
const BASE = ["describe.txt", "list-endpoints.txt"].map(kafka);
const minIsr3 = kafka("describe.txt").replaceAll("min.insync.replicas=2", "min.insync.replicas=3");

const rows = (page) =>
  page
    .locator("topic-table tbody tr")
    .evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.innerText)));

test("W2: a later kcat listing keeps min.insync.replicas, so no unsafe rollout is offered", async () => {
  const { page, close } = await site.page(clusterOf([minIsr3, BASE[1]]));
  await paste(page, kafka("kcat.txt"));
  await settled(page);
  await step(page, "Review");
  await details(page);
  await button(page, "Show the steps").click();
  await page.locator("rollout-panel").getByText("0 brokers in 0 steps").waitFor();
  // W6: the card shows the topics' own setting.
  assert.match(await copied(page, "Copy card as Markdown"), /; min ISR 3\n/);
  await close();
});

test("W2: a listing of reassignments keeps the other partitions, and the conflict is shown", async () => {
  const { page, close } = await site.page(clusterOf([...BASE, kafka("list-running.txt")]));
  await says(page, "of 10 partitions");
  await page
    .getByRole("note")
    .filter({ hasText: /input 3 contradicts.*orders-0/ })
    .waitFor();
  await page.locator(".risks").getByText("2 being reassigned").waitFor();
  await close();
});

test("a filtered listing is flagged until the full one is added", async () => {
  const { page, close } = await site.page(clusterOf([kafka("describe-under-min-isr.txt")]));
  const warning = page.getByRole("note").filter({ hasText: "cover only the listed partitions" });
  await warning.waitFor();
  await drop(page, { full: kafka("describe.txt") });
  await says(page, "with 10 partitions");
  await step(page, "Review");
  assert.equal(await warning.count(), 0);
  await close();
});

test("a pod of all brokers is not blamed on the interval", async () => {
  const { page, close } = await site.page(clusterOf(BASE, { canary: [0, 1, 2, 3, 4, 5] }));
  await page.locator(".plan").getByText("every broker is in an isolated pod").waitFor();
  assert.equal(await page.getByText("Choose a smaller interval").count(), 0);
  await close();
});

test("W2: consistent inputs give the same page and plan in any order", async () => {
  const texts = ["describe.txt", "list-endpoints.txt", "kcat.txt", "log-dirs.txt", "kcat.json"].map(kafka);
  const results = [];
  for (const order of ["01234", "43210", "20413", "31042", "14320"]) {
    const { page, close } = await site.page(clusterOf([texts[order[0]]], { step: "load" }));
    for (const at of order.slice(1)) {
      await paste(page, texts[at]);
      await settled(page);
    }
    await step(page, "Review");
    const review = await page.locator("main").ariaSnapshot();
    await step(page, "Export");
    results.push([review, await copied(page, "Copy plan")]);
    await close();
  }
  for (const result of results) assert.deepEqual(result, results[0]);
});

test("W5: partitions that are already down are reported first, and never called unaffected", async () => {
  const texts = ["describe-brokers-down.txt", "list-endpoints-fenced.txt"].map(kafka);
  const { page, close } = await site.page(clusterOf(texts, { canary: [0, 1] }));
  const sentence = await page.locator(".sentence").innerText();
  assert.match(sentence, /Already \d+ offline and \d+ under min ISR\.$/);
  assert.doesNotMatch(sentence, /unaffected/);
  const offline = kafka("describe-brokers-down.txt").match(/Leader: none/g).length;
  const below = /(\d+) under min ISR/.exec(sentence)[1];
  await page
    .locator(".risks .marked")
    .getByText(`${offline} of 10 partitions are offline, ${below} more below`)
    .waitFor();
  await details(page);
  const column = (await rows(page)).map(([, count]) => Number(count));
  assert.equal(
    column.reduce((sum, count) => sum + count),
    offline,
  );
  assert.deepEqual(
    column,
    column.toSorted((left, right) => right - left),
  );
  await close();
});

test("health that the input does not show is unknown", async () => {
  const { page, close } = await site.page(clusterOf([kafka("generate.txt")]));
  await page.locator(".risks dd").getByText("not checked: needs topics with their ISR").waitFor();
  await details(page);
  assert.deepEqual((await rows(page))[0].slice(1, 3), ["unknown", "unknown"]);
  await close();
});

test("the table of topics sorts, searches, and opens a diagram with its violations", async () => {
  const { page, faults, close } = await site.page(clusterOf(BASE));
  await details(page);
  const orders = ["orders", "0", "0", "6", "6", "6", "6"];
  const payments = ["pay-ments.v1", "0", "0", "3", "3", "3", "4"];
  assert.deepEqual(await rows(page), [orders, payments]);
  await button(page, "partitions").click();
  await button(page, "partitions").click();
  assert.deepEqual(await rows(page), [payments, orders]);
  await page.getByLabel("Search topics").fill("PAY");
  assert.deepEqual(await rows(page), [payments]);
  await button(page, "pay-ments.v1").press("Enter");
  await page.getByRole("heading", { name: "pay-ments.v1" }).waitFor();
  const violations = () => page.locator("podstripe-matrix").evaluate(({ grid }) => Object.fromEntries(grid.violations));
  assert.deepEqual(await violations(), { 1: [3], 2: [2], 3: [3, 4, 5] });
  await page.locator("podstripe-matrix").getByText("violates the rule").waitFor();
  const view = page.getByRole("combobox", { name: "View" });
  await view.selectOption("planned moves");
  await page.locator("podstripe-matrix").getByText("being added").waitFor();
  await view.selectOption("after the plan");
  await says(page, "affects 9 of 10 partitions (90%). After the plan: 3 (30%).");
  await settled(page);
  assert.deepEqual(await violations(), {});
  assert.deepEqual(faults, []);
  await close();
});

test("W6: unknown brokers and topics are named, not dropped", async () => {
  const { page, close } = await site.page(clusterOf(BASE, { step: "pod", canary: [3, 4, 5, 77] }));
  await page.getByRole("note").getByText("not in the cluster: 77.").waitFor();
  for (const [label, text, words] of [
    ["Or enter broker ids", "3, 4, 55", "The cluster has no broker 55."],
    ["Or enter broker ids", "3-9", "The cluster has no broker 9."],
    ["Topic names, or prefixes", "orders, order, x*", "No topic matches order, x*."],
  ]) {
    await page.getByLabel(label).fill(text);
    await page.getByLabel(label).press("Enter");
    await page.getByRole("alert").getByText(words).waitFor();
    await page.getByText("on pod canary, with brokers 3, 4, 5.").waitFor();
  }
  await close();
});

test("W6: a reload keeps a cluster that is too large for the address", async () => {
  const { page, faults, close } = await site.page({ partitions: 30 });
  await button(page, "My cluster").click();
  await drop(page, { "cluster.json": stock({ brokers: 18, topics: 24 }) });
  await step(page, "Canary pod");
  await step(page, "Review");
  const shown = await page.locator("main").ariaSnapshot();
  assert.ok(page.url().length < 300, page.url());
  await page.reload();
  await page.locator(".tradeoff").waitFor();
  await settled(page);
  assert.equal(await page.locator("main").ariaSnapshot(), shown);
  await button(page, "Design a cluster").click();
  await says(page, "3 of 30 partitions");
  await settled(page);
  await page.reload();
  await button(page, "My cluster").click();
  await page.locator(".tradeoff").waitFor();
  assert.deepEqual(faults, []);
  await close();
});

test("a file that PowerShell saved reads like a clean one", async () => {
  for (const padding of [0, 30_000]) {
    const { page, close } = await site.page({ mode: "cluster" });
    const buffer = Buffer.from(`\uFEFF${BASE[0]}${"\n".repeat(padding)}`.replaceAll("\n", "\r\n"), "utf16le");
    await page.getByLabel("Or choose files").setInputFiles({ name: "topics.txt", mimeType: "text/plain", buffer });
    await says(page, "6 brokers, with 10 partitions of 2 topics.");
    await close();
  }
});

test("real input replaces the sample", async () => {
  const { page, close } = await site.page({ mode: "cluster" });
  await button(page, "Try a sample cluster").click();
  await says(page, "18 brokers in 3 racks, with 588 partitions of 24 topics.");
  await drop(page, { "describe.txt": BASE[0] });
  await says(page, "6 brokers, with 10 partitions of 2 topics.");
  await close();
});

test("the sequence works by keyboard alone", async () => {
  const { page, close } = await site.page();
  const focused = () =>
    page.evaluate(() => {
      let element = document.activeElement;
      while (element.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
      return element.localName === "button" ? element.innerText : "";
    });
  const press = async (name) => {
    for (let tabs = 0; !(await focused()).startsWith(name); tabs += 1) {
      assert.ok(tabs < 60, `${name} cannot be reached`);
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Enter");
    await settled(page);
  };
  for (const name of ["My cluster", "Try a sample", "Isolate", "Next: review", "Next: export"]) await press(name);
  const [download] = await Promise.all([page.waitForEvent("download"), press("Download")]);
  assert.equal(download.suggestedFilename(), "podstripe-plan.zip");
  await close();
});

test("a min ISR that no input shows is unknown, as it is for the command", async () => {
  const { page, close } = await site.page(clusterOf([kafka("kcat.txt")], { minIsr: 0, step: "review" }));
  await details(page);
  await button(page, "Show the steps").click();
  await page.locator("rollout-panel").getByText("min.insync.replicas of orders, pay-ments.v1 is unknown").waitFor();
  assert.match(await copied(page, "Copy card as Markdown"), /; min ISR unknown\n/);
  await close();
});
