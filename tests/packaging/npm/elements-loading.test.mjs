// What `<podstripe-placement>` downloads, and when.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import { site } from "./element-site.mjs";
import { unpacked } from "./setup.mjs";

const root = await unpacked("podstripe", "podstripe-elements");
const podstripe = createRequire(join(root, "index.js"))("podstripe");

const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, rack: "abc"[id % 3], pod: id <= 3 ? "stable" : "canary" }));
const canary = { pod: "canary", interval: 10 };
const orders = { name: "orders", partitions: 20, replicationFactor: 3 };
const placed = podstripe.place({ brokers, topics: [orders], canary, seed: 1 });
const SUMMARY = "A bad build on pod canary affects 2 of 20 partitions (10%). 18 are unaffected.";
const FAILURE = /^With broker 5 down, out of 20 partitions: 2 with fewer replicas/;

const form = (entry) => `<podstripe-placement></podstripe-placement><script type="module">
  import { init, load } from "${entry}";
  import "podstripe-elements";
  await init();
  const element = document.querySelector("podstripe-placement");
  window.cluster = load(${JSON.stringify(podstripe.load(brokers, { canary }).after(placed).toJson())});
  element.assignment = cluster.place([${JSON.stringify({ ...orders, name: "refunds" })}], { balance: true, seed: 1 });
</script>`;
// This site has one page besides the empty one, so its chunks are those that a real form would have.
const { open } = await site(root, { "form.html": form("podstripe/create") });
const whole = await site(await unpacked("podstripe", "podstripe-elements"), { "form.html": form("podstripe") });

const click = (page) => page.getByRole("button", { name: /^broker 5,/ }).click();
const GLUE = /\/wasm-[\w-]+\.js$/;

test("a form fetches one module before its first result, and the second after a click", async (context) => {
  const { page, shows, modules, paths } = await open(context, undefined, "form.html");
  await shows(SUMMARY);
  await page.locator("canvas").hover();
  await page.waitForLoadState("networkidle");
  assert.deepEqual(modules(), ["podstripe_create"]);
  assert.ok(!paths.some((path) => GLUE.test(path)), paths.join());
  let total = 0;
  for (const path of paths) {
    const kilobytes = gzipSync(await readFile(join(root, "dist", path)), { level: 9 }).length / 1024;
    context.diagnostic(`${kilobytes.toFixed(1)} KB ${path}`);
    total += kilobytes;
  }
  context.diagnostic(`${total.toFixed(1)} KB gzipped before the first result`);
  assert.ok(total <= 550, `${total} KB`);

  await click(page);
  await shows(FAILURE);
  assert.deepEqual(modules(), ["podstripe_create", "podstripe_blast_radius"]);
  assert.ok(
    paths.some((path) => GLUE.test(path)),
    paths.join(),
  );
});

test("a form previews more partitions on its cluster with one module", async (context) => {
  const { page, element, shows, modules } = await open(context, undefined, "form.html");
  await shows(SUMMARY);
  await element.evaluate((own) => {
    Object.assign(own, { brokers: window.cluster, assignment: window.cluster.addPartitions("orders", 10) });
  });
  await shows("Topic orders has all of the plan's 10 new partitions.");
  assert.deepEqual(modules(), ["podstripe_create"]);
  await click(page);
  await shows(/In the whole cluster after the plan, with broker 5 down, out of 30 partitions: 3 with fewer/);
  assert.deepEqual(modules(), ["podstripe_create", "podstripe_blast_radius"]);
});

test("a page that has initialised podstripe downloads no other module", async (context) => {
  const { page, element, diagram, shows, modules } = await whole.open(context, undefined, "form.html");
  await shows(SUMMARY);
  await click(page);
  await shows(FAILURE);
  await element.evaluate((own) => {
    const assignment = window.cluster.changeReplicationFactor(2, { topics: ["orders"] });
    Object.assign(own, { brokers: window.cluster, assignment, broken: [] });
  });
  await shows(/^Topic orders has all of the plan's 20 moves: 20 replicas leave/);
  await diagram.getByText("canary partition").waitFor();
  assert.deepEqual(modules(), ["podstripe"]);
});

test("a placement's own figures give the same sentence and picture as an analysis", async (context) => {
  const { page, element, diagram, set, modules } = await open(context);
  await page.exposeFunction("analyse", (request) => podstripe.blastRadius(request));
  const podless = [...brokers, { id: 7, rack: "a" }, { id: 8, rack: "b" }];
  const three = [...brokers, ...[7, 8, 9].map((id) => ({ id, rack: "abc"[id % 3], pod: "beta" }))];
  const rules = [{ pod: "beta", ranges: [[0, 2]] }, canary];
  const cases = [
    { request: { canary } },
    { request: {} },
    { request: { canary, brokers: podless } },
    { request: { canary, brokers: [...brokers, { id: 7, rack: "a", pod: "stable", fenced: true }] } },
    { request: { canary, topics: [{ ...orders, partitions: 3 }] } },
    { request: { canary, topics: [{ ...orders, partitions: 2999 }] } },
    { request: { canary, topics: [{ ...orders, startPartition: 5 }] } },
    { request: { canary, topics: [{ ...orders, configs: { "min.insync.replicas": "4" } }] } },
    { request: { canary: { ...canary, exempt: { topics: ["orders"] } } } },
    { request: { topics: [orders, { ...orders, name: "refunds" }] } },
    { request: { rules, brokers: three } },
    { request: { rules, brokers: three }, pod: "canary" },
  ];
  async function shown(properties, hasEngine) {
    await set({ assignment: null });
    await diagram.waitFor({ state: "detached" });
    await element.evaluate((own, has) => void (own.engine = has ? { blastRadius: window.analyse } : null), hasEngine);
    await set(properties);
    await diagram.locator(".legend span").first().waitFor();
    const picture = await page.locator("canvas").evaluate((canvas) => canvas.toDataURL());
    return { sentence: await element.locator("[part=sentence]").textContent(), picture };
  }
  for (const { request, pod } of cases) {
    const assignment = podstripe.place({ brokers, topics: [orders], seed: 1, ...request });
    const [own, analysed] = [await shown({ assignment, pod }, false), await shown({ assignment, pod }, true)];
    assert.equal(own.sentence, analysed.sentence);
    assert.ok(own.picture === analysed.picture, JSON.stringify(request));
    assert.deepEqual(modules(), [], JSON.stringify(request));
  }
});

const two = podstripe.place({ brokers, topics: [orders, { ...orders, name: "few", partitions: 4 }], canary, seed: 1 });
for (const [what, properties, sentence] of [
  ["several topics", { assignment: two }, /affects 2 of 24 partitions \(8\.3%\)/],
  ["a pod without a rule", { pod: "stable" }, /pod stable affects 18 of 20 partitions/],
  ["other brokers", { brokers: brokers.map((own) => ({ ...own, pod: "canary" })) }, /affects 20 of 20 partitions/],
  ["another interval", { interval: 5 }, SUMMARY],
]) {
  test(`a placement with ${what} loads the module`, async (context) => {
    const { set, shows, modules } = await open(context);
    await set({ assignment: placed, ...properties });
    await shows(sentence);
    assert.deepEqual(modules(), ["podstripe_blast_radius"]);
  });
}

for (const [what, files] of [
  ["module", /\.wasm$/],
  ["JavaScript", GLUE],
]) {
  test(`Retry repeats a failed download of the ${what} after a click`, async (context) => {
    const { page, set, shows, fails } = await open(context, (own) =>
      own.route(files, (route) => route.abort(), { times: 1 }),
    );
    await set({ assignment: placed });
    await click(page);
    await fails("Could not load");
    await page.getByRole("button", { name: "Retry" }).click();
    await shows(FAILURE);
  });
}

test("the picture stays while the module downloads, and the sentence is marked as out of date", async (context) => {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const { page, element, set, shows } = await open(context, (own) =>
    own.route(/\.wasm$/, (route) => released.then(() => route.continue())),
  );
  await set({ assignment: placed });
  await click(page);
  await element.locator("[aria-busy=true]").waitFor();
  await shows(SUMMARY);
  release();
  await shows(FAILURE);
  assert.equal(await element.locator("[aria-busy=true]").count(), 0);
});
