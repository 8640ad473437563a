// A second visit: the page opens what it exported, and says whether the cluster is still isolated.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { load, place } from "podstripe";
import { Site, button, copied, drop, saved, says, step, stock } from "./page.mjs";
import { settled } from "./settled.mjs";

const STOCK = stock({ brokers: 18, topics: 24 });

let site, zip, settings, isolated;
before(async () => {
  site = await Site.open();
  const { page, close } = await opened({ "cluster.json": STOCK });
  await step(page, "Canary pod");
  // Neither the default nor the recommendation.
  await page.getByRole("spinbutton", { name: "Canary interval" }).fill("19");
  await page.getByLabel("Topic names, or prefixes").fill("orders.*");
  await step(page, "Export");
  zip = await saved(page, "Download podstripe-plan.zip");
  await close();
  const files = unzipSync(zip);
  settings = Object.fromEntries(["pods.json", "podstripe.toml"].map((name) => [name, strFromU8(files[name])]));
  isolated = load(STOCK).after(strFromU8(files["plan.json"])).toJson();
});
after(() => site?.close());

async function opened(files) {
  const own = await site.page({ mode: "cluster" });
  const list = Object.entries(files).map(([name, bytes]) => ({ name, mimeType: "", buffer: Buffer.from(bytes) }));
  await own.page.getByLabel("Or choose files").setInputFiles(list);
  await own.page.locator("paste-field li b, [role=alert]").first().waitFor({ state: "attached" });
  await settled(own.page);
  return own;
}

for (const [name, files] of Object.entries({
  "the two settings files": () => ({ ...settings, "cluster.json": isolated }),
  "the zip": () => ({ "cluster.json": isolated, "podstripe-plan.zip": zip }),
  "a snapshot with the rule": () => ({ "cluster.json": load([isolated, ...Object.values(settings)]).toJson() }),
})) {
  test(`an isolated cluster is offered no moves: ${name}`, async () => {
    const { page, faults, close } = await opened(files());
    await says(page, "The cluster is isolated.");
    await step(page, "Canary pod");
    await page.reload();
    await says(page, "The cluster is isolated.");
    assert.match(await page.locator(".isolation").innerText(), /No moves are needed/);
    assert.match(await page.locator(".rule").innerText(), /^Loaded rule: interval 19[^]*orders\.\*/);
    assert.equal(await page.locator(".choice").count(), 0);
    await step(page, "Export");
    assert.match(await page.locator(".plan").innerText(), /No moves are needed/);
    assert.equal(await page.getByRole("button", { name: /Download|Copy plan/ }).count(), 0);
    for (const [file, text] of Object.entries(settings)) assert.equal(String(await saved(page, `Save ${file}`)), text);
    assert.deepEqual(faults, []);
    await close();
  });
}

test("Isolate checks the loaded rule, even if it is chosen while the input is being parsed", async () => {
  const { page, close } = await site.page({ mode: "cluster" });
  await page.locator("placement-calculator").evaluate(
    async (own, texts) => {
      await own.take(texts);
      own.change({ step: "pod" });
    },
    [isolated, ...Object.values(settings)],
  );
  await settled(page);
  assert.equal(
    await page.locator(".sentence").innerText(),
    "The cluster is isolated. All 588 partitions follow its rule.",
  );
  await close();
});

test("after three topics are added, only their moves are offered", async () => {
  const names = ["new-a", "new-b", "new-c"];
  const topics = names.map((name) => ({ name, partitions: 20, replicationFactor: 3 }));
  const placed = place({ brokers: JSON.parse(STOCK).brokers, topics, seed: 1 });
  const grown = load(isolated).after(placed).toJson();
  const { page, close } = await opened({ "cluster.json": grown, "podstripe-plan.zip": zip });
  await says(page, "The cluster is not isolated.");
  assert.match(await page.locator(".isolation").innerText(), /3 topics: new-a, new-b, new-c\./);
  await button(page, "Export the repair").click();
  await settled(page);
  const plan = JSON.parse(await copied(page, "Copy plan"));
  assert.deepEqual([...new Set(plan.partitions.map(({ topic }) => topic))], names);
  assert.deepEqual(plan, load([grown, ...Object.values(settings)]).isolate().plan);
  await close();
});

test("another pod is a comparison, which says that it replaces the rule", async () => {
  const { page, close } = await opened({ "cluster.json": isolated, ...settings });
  await button(page, "Compare with another pod").click();
  await settled(page);
  assert.match(await page.locator(".choice[aria-pressed=true]").innerText(), /^Current pod[^]*nothing to copy/);
  await page.locator(".choice[aria-pressed=false]").first().click();
  await settled(page);
  await page.reload();
  await page.getByRole("button", { name: /^Current pod/ }).click();
  await settled(page);
  await page.locator(".choice[aria-pressed=false]").first().click();
  await step(page, "Export");
  await page.getByText("This replaces the loaded rule").waitFor();
  await button(page, "Back to the loaded rule").click();
  await page.getByText("No moves are needed").waitFor();
  await close();
});

test("a rule without its pods proves nothing, and later pods replace the selection", async () => {
  const { page, close } = await opened({ "cluster.json": isolated, "podstripe.toml": settings["podstripe.toml"] });
  await says(page, "does not show whether the cluster is isolated");
  await button(page, "Compare with another pod").click();
  await page.getByRole("button", { name: /^Recommended/ }).click();
  await drop(page, { "pods.json": settings["pods.json"] });
  await says(page, "The cluster is isolated.");
  await step(page, "Export");
  await page.getByText("No moves are needed").waitFor();
  await close();
});

test("rules that the fields cannot express apply until they are replaced", async () => {
  const rules = [{ pod: "canary", ranges: [[0, 2]] }];
  const cluster = load([isolated, settings["pods.json"]], { rules });
  const { page, close } = await opened({ "cluster.json": cluster.toJson() });
  await says(page, "The cluster is not isolated.");
  await button(page, "Export the repair").click();
  await settled(page);
  for (const consent of await page.getByLabel("Export it despite the errors").all()) await consent.check();
  assert.deepEqual(JSON.parse(await copied(page, "Copy plan")), cluster.isolate().plan);
  await button(page, "Replace the rules").click();
  await page.getByText("This replaces the loaded rule").waitFor();
  await close();
});

test("a zip that cannot be used says why, and changes nothing", async () => {
  for (const [bytes, reason] of [
    [zip.subarray(0, 500), /invalid zip data/],
    [zipSync({ "notes.txt": strToU8("x") }), /it has no pods.json or podstripe.toml/],
    [zipSync({ "pods.json": new Uint8Array(2 << 20) }), /over the limit/],
    [zipSync({ "a/pods.json": strToU8("{}"), "b/pods.json": strToU8("{}") }), /more than one pods.json/],
  ]) {
    const { page, close } = await opened({ "old.zip": bytes });
    assert.match(await page.getByRole("alert").innerText(), reason);
    await says(page, "Load a cluster");
    await close();
  }
});
