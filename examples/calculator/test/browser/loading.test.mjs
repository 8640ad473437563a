// What the page downloads before its first answer, and what it does without a network.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { inRepository } from "../support/repository.mjs";
import { PHONE, button, press, settled, siteForTests, textOf } from "../support/site.mjs";

const { site, open } = siteForTests("/any/path/");
const FULL_MODULE = /podstripe_bg.*\.wasm$/;

async function blank(context, options) {
  const page = await site.blank(options);
  context.after(() => page.context().close());
  return page;
}

test("the heading is there without any script, and the security policy is strict", async (context) => {
  const page = await blank(context, { javaScriptEnabled: false });
  await page.goto(site.address);
  assert.match(await page.getByRole("heading", { level: 1 }).innerText(), /Kafka/);
  const policy = await page.locator("meta[http-equiv]").getAttribute("content");
  assert.equal(policy, "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'");
});

test("the first answer needs at most 180 KB, and nothing from another host", async (context) => {
  const page = await blank(context);
  const sizes = new Map();
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(/^https?:/, async (route) => {
    const address = route.request().url();
    assert.ok(address.startsWith(site.address), address);
    if (FULL_MODULE.test(address) || address.includes("planner")) return released.then(() => route.continue());
    const response = await route.fetch();
    sizes.set(address, gzipSync(await response.body(), { level: 9 }).length);
    return route.fulfill({ response });
  });
  await page.goto(site.address, { waitUntil: "commit" });
  await page.getByText("can reach 57.1% of partitions today, and 9.1% with a canary pod").waitFor();
  await page.locator("podstripe-matrix canvas").nth(1).waitFor();
  await page.getByRole("slider", { name: "Interval" }).press("End");
  await page.getByText("1 of the 20 partitions of orders exposed").waitFor();
  const kilobytes = Math.ceil([...sizes.values()].reduce((sum, size) => sum + size) / 1024);
  context.diagnostic(`${kilobytes} KB gzipped before the first answer`);
  assert.ok(kilobytes <= 180, `${kilobytes} KB`);
  assert.doesNotMatch(await textOf(page, ".export"), /no plan|summary/);
  const first = await textOf(page, ".sentence, figcaption");
  release();
  await settled(page);
  assert.equal(await textOf(page, ".sentence, figcaption"), first);
  assert.match(await textOf(page, ".figures"), /To copy in all [\d.]+ TB/);
  assert.deepEqual(page.faults, []);
});

test("no card appears before the first answer, which would move it", async (context) => {
  const page = await blank(context);
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(/\.wasm$/, (route) => released.then(() => route.continue()));
  await page.goto(site.address);
  await button(page, "Share").waitFor();
  assert.equal(await textOf(page, "main"), "Loading the calculator…");
  release();
  await page.locator(".picture").waitFor();
  assert.match(await textOf(page, ".figures"), /57.1% → 9.1%/);
});

test("the focus stays on a control that is used before the full module arrives", async (context) => {
  const page = await blank(context);
  await page.route(FULL_MODULE, () => {});
  await page.goto(site.address);
  await button(page, "Today").press("Enter");
  await button(page, "After 1 change").press("Enter");
  await page.getByText("9.1% with a canary pod").waitFor();
  assert.equal(await textOf(page, ":focus"), "After 1 change");
});

test("a failed download is reported, and tried again", async (context) => {
  const page = await blank(context);
  await page.route(FULL_MODULE, (route) => route.fulfill({ status: 503 }));
  await page.goto(site.address);
  await page.locator(".headline").getByText("failed to load (Error: HTTP 503").waitFor();
  await settled(page);
  await page.unroute(FULL_MODULE);
  await press(page, "Try again");
  assert.ok(await button(page, "Export 1 plan").isEnabled());
});

test("after the first visit, the page works without a network", async (context) => {
  const page = await open(context, "", { serviceWorkers: "allow" });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  await page.context().setOffline(true);
  await page.reload();
  await settled(page);
  await press(page, "Design");
  assert.match(await textOf(page, ".figures"), /To copy in all [\d.]+ TB/);
});

test("a laptop shows the sliders and both diagrams at once, and a phone the picture after the headline", async (context) => {
  const laptop = await open(context, "", { viewport: { width: 1280, height: 720 } });
  const parts = await laptop.locator(".slider input, podstripe-matrix canvas").all();
  assert.equal(parts.length, 4);
  for (const part of parts) {
    const { y, height } = await part.boundingBox();
    assert.ok(y + height <= 720, `${y + height} of 720`);
  }
  const phone = await open(context, "", PHONE);
  const topOf = async (selector) => (await phone.locator(selector).boundingBox()).y;
  assert.ok((await topOf(".picture")) < Math.min(500, await topOf(".cluster")));
});

test("the page imports other packages only through their entries, and its state imports no view", () => {
  const folder = pathToFileURL(inRepository("examples/calculator/src/"));
  const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".ts"));
  assert.ok(files.length > 50);
  // Each folder, and those that it may import besides itself.
  const layers = { state: [], compute: ["state"], sharing: ["state"], workers: ["state", "compute"] };
  for (const name of files) {
    const file = new URL(name, folder);
    for (const [, path] of readFileSync(file, "utf8").matchAll(/(?:from|import)[ (]"(\.\.?\/[^"]+)"/g)) {
      const { href } = new URL(path, file);
      assert.ok(href.startsWith(folder.href), `${name} imports ${path}`);
      const [own, other] = [name, href.slice(folder.href.length)].map((it) => it.split("/")[0]);
      assert.ok(own === "view" || [own, "words.js", ...layers[own]].includes(other), `${name} imports ${path}`);
    }
  }
});
