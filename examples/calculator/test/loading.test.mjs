// What the page downloads before its first answer, and what fits on the first screen.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { Site, inRepository, linked, says } from "./page.mjs";
import { settled } from "./settled.mjs";

let site;
before(async () => {
  site = await Site.open();
});
after(() => site?.close());

const FULL_MODULE = /podstripe_bg.*\.wasm$/;
const MY_CLUSTER = /\/mode-[\w-]+\.js$/;

async function blank(options) {
  const context = await site.browser.newContext({ serviceWorkers: "block", ...options });
  return { page: await context.newPage(), close: () => context.close() };
}

test("the heading is there without any script", async () => {
  const { page, close } = await blank({ javaScriptEnabled: false });
  await page.goto(site.address);
  assert.match(await page.getByRole("heading", { level: 1 }).innerText(), /Kafka/);
  await close();
});

test("W8: the first answer needs at most 160 KB, and nothing from another host", async (context) => {
  const { page, close } = await blank();
  const sizes = new Map();
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(/^https?:/, async (route) => {
    const address = route.request().url();
    assert.ok(address.startsWith(site.address), address);
    if (FULL_MODULE.test(address) || MY_CLUSTER.test(address) || address.includes("analyst"))
      return released.then(() => route.continue());
    const response = await route.fetch();
    sizes.set(address, gzipSync(await response.body(), { level: 9 }).length);
    return route.fulfill({ response });
  });
  await page.goto(site.address, { waitUntil: "commit" });
  await says(page, "affects 2 of 20 partitions");
  await page.locator("podstripe-matrix canvas").waitFor();
  await page.getByRole("spinbutton", { name: "Canary interval" }).fill("5");
  await says(page, "affects 4 of 20 partitions");
  const kilobytes = Math.ceil([...sizes.values()].reduce((sum, size) => sum + size) / 1024);
  context.diagnostic(`${kilobytes} KB gzipped before the first answer`);
  assert.ok(kilobytes <= 160, `${kilobytes} KB`);
  release();
  await page.getByRole("heading", { name: "Preflight checks" }).waitFor();
  await close();
});

test("a failed download is reported, and tried again", async () => {
  const { page, close } = await blank();
  await page.route(FULL_MODULE, (route) => route.fulfill({ status: 503 }));
  await page.goto(site.address);
  await page.getByText("podstripe failed to load (Error: HTTP 503").waitFor();
  await page.unroute(FULL_MODULE);
  await page.getByRole("spinbutton", { name: "Partitions" }).fill("30");
  await page.getByRole("heading", { name: "Preflight checks" }).waitFor();
  await close();
});

test("a failed download of My cluster is reported, and a reload recovers", async () => {
  const { page, close } = await blank();
  await page.route(MY_CLUSTER, (route) => route.fulfill({ status: 503 }));
  await page.goto(site.address);
  await says(page, "affects 2 of 20 partitions");
  await page.getByRole("button", { name: "My cluster" }).click();
  await says(page, "This mode failed to load");
  await page.unroute(MY_CLUSTER);
  await linked(page, ({ mode }) => mode === "cluster");
  await page.reload();
  await says(page, "Load a cluster to see");
  await close();
});

for (const viewport of [
  { width: 1280, height: 680 },
  { width: 390, height: 664 },
]) {
  test(`the interval, the pod size and the diagram need no scrolling: ${viewport.width} pixels wide`, async () => {
    const { page, close } = await site.page(undefined, { viewport });
    for (const part of await page.locator(".knobs input, podstripe-matrix canvas").all()) {
      const { y, height } = await part.boundingBox();
      assert.ok(y + height <= viewport.height, `${y + height} of ${viewport.height}`);
    }
    assert.deepEqual(await page.locator("podstripe-matrix .axis").allInnerTexts(), ["Broker", "Partition"]);
    assert.equal(await page.locator(".button.primary").count(), 1);
    assert.ok(await page.getByLabel("Seed").isHidden());
    await page.getByRole("spinbutton", { name: "Canary pod size" }).fill("2");
    await page.locator(".reason").getByText("pod canary has 2 brokers, and replication factor 3 needs 3").waitFor();
    await settled(page);
    await close();
  });
}

test("the page imports other packages only through their entries", () => {
  const folder = pathToFileURL(inRepository("examples/calculator/src/"));
  const files = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith(".ts"));
  const imported = files.flatMap((name) => {
    const file = new URL(name, folder);
    return [...readFileSync(file, "utf8").matchAll(/(?:from|import)[ (]"(\.\.?\/[^"]+)"/g)].map(
      ([, path]) => new URL(path, file).href,
    );
  });
  assert.ok(imported.length > 100);
  assert.deepEqual(
    imported.filter((address) => !address.startsWith(folder.href)),
    [],
  );
});
