// <podstripe-plan>, built by Vite and run in Chromium under a strict content security policy.
// With PICTURES set to a folder, the accessibility tests save their screenshots there.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { after, test } from "node:test";
import { gzipSync } from "node:zlib";

import { build, preview } from "vite";

import { largeCluster } from "../../js/large-cluster.mjs";
import { visit } from "./browser.mjs";
import { example, unpacked } from "./setup.mjs";

const root = await unpacked("podstripe", "podstripe-elements");
const podstripe = createRequire(join(root, "index.js"))("podstripe");
const calculator = createRequire(new URL("../../../examples/calculator/", import.meta.url));
const axe = await readFile(calculator.resolve("axe-core/axe.min.js"), "utf8");

const snapshotOf = (brokers) => JSON.parse(largeCluster(podstripe.place, { brokers, topics: 4 * brokers + 20 }));
const clusterOf = (brokers, options) => podstripe.load(snapshotOf(brokers), options);
const small = snapshotOf(9);
const cluster = podstripe.load(small);

const recipe = await example(root, "podstripe-elements", "ts");
const pageWith = (script, body = "") =>
  `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width" /><title>Plan</title>
  <link rel="stylesheet" href="/page.css" />
  <script type="module" src="/${script}"></script><main><h1>Plan</h1>${body}</main></html>`;
for (const [name, text] of Object.entries({
  "page.css":
    ":root { color-scheme: light dark; background: canvas; font-family: system-ui; } body { max-width: 64rem; margin: 1rem; }",
  "element.js": 'import "podstripe-elements/plan";',
  "element.html": pageWith("element.js", "<podstripe-plan></podstripe-plan>"),
  "recipe.ts": recipe,
  "recipe.html": pageWith("recipe.ts"),
})) {
  await writeFile(join(root, name), text);
}
const shared = { root, configFile: false, logLevel: "error", appType: "mpa" };
const input = ["element.html", "recipe.html"].map((name) => join(root, name));
await build({ ...shared, build: { assetsInlineLimit: 0, cssTarget: "chrome123", rollupOptions: { input } } });
const headers = { "content-security-policy": "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'" };
const responses = { "/api/brokers": small.brokers, "/api/topics": small.topics, "/favicon.ico": "" };
const backend = {
  name: "backend",
  configurePreviewServer({ middlewares }) {
    middlewares.use(({ url }, response, next) =>
      url in responses ? response.end(JSON.stringify(responses[url])) : next(),
    );
  },
};
const server = await preview({ ...shared, plugins: [backend], preview: { host: "127.0.0.1", port: 0, headers } });
after(() => server.close());
const address = `http://127.0.0.1:${server.httpServer.address().port}`;

/** Runs `use` on a page whose element has these properties. A violation of the policy fails the test. */
const shown = (properties, use, options) =>
  visit(
    `${address}/element.html`,
    async (page) => {
      const element = page.locator("podstripe-plan");
      const set = (given) =>
        element.evaluate((own, text) => Object.assign(own, JSON.parse(text)).updateComplete, JSON.stringify(given));
      await set(properties);
      await use({
        page,
        element,
        set,
        broker: (id) => page.getByRole("button", { name: new RegExp(`^broker ${id}\\b`) }),
      });
    },
    options,
  );

/** Returns the id of each bar, and its heights before and after the plan. */
const barsOf = (page) =>
  page.locator(".rack button").evaluateAll((all) =>
    Object.fromEntries(
      all.map((own) => {
        const height = (part) => Number.parseFloat(own.querySelector(part)?.style.height ?? "0");
        const total = (change) => Math.round(height("i:last-child") + height(change));
        return [own.querySelector(".id").textContent, [total(".loss"), total(".gain")]];
      }),
    ),
  );
const textsOf = async (locator) => (await locator.allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());

test("the README previews a drain in at most ten lines", () =>
  visit(`${address}/recipe.html`, async (page) => {
    assert.ok(recipe.trim().split("\n").length <= 10);
    const { headline } = podstripe.load([small.brokers, small.topics]).drain(3).overview;
    await page.getByRole("status").getByText(headline).waitFor();
    assert.equal(await page.locator(".rack button").count(), 9);
  }));

test("the element downloads at most 25 KB gzipped, and no WebAssembly", (context) =>
  shown({ result: cluster.drain(3) }, async ({ page, broker }) => {
    await broker(3).click();
    const paths = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.deepEqual(
      paths.filter((path) => !/\.(js|css|ico)$/.test(path)),
      [],
    );
    const scripts = paths.filter((path) => path.endsWith(".js"));
    const files = await Promise.all(scripts.map((path) => readFile(join(root, "dist", new URL(path).pathname))));
    const kilobytes = files.reduce((sum, file) => sum + gzipSync(file, { level: 9 }).length, 0) / 1024;
    context.diagnostic(`${kilobytes.toFixed(1)} KB gzipped, with Lit`);
    assert.ok(kilobytes > 5 && kilobytes <= 25, `${kilobytes} KB`);
  }));

test("a drain shows its verdict, its figures and each broker before and after", () => {
  const planned = cluster.drain(3);
  return shown({ result: planned }, async ({ page }) => {
    await page.getByRole("status").getByText(planned.overview.headline).waitFor();
    assert.equal(await page.getByRole("img", { name: "Fine" }).count(), 1);
    const [changed, copied] = await textsOf(page.locator("[part=figure] .value"));
    assert.equal(changed, String(planned.moves.length));
    assert.match(copied, /^[\d.]+ TB$/);
    const disks = planned.disks.map((it) => [it.broker, [it.percentBeforeNumber, it.percentAfterNumber]]);
    const bars = await barsOf(page);
    for (const [id, percents] of disks) {
      assert.ok(
        percents.every((percent, at) => Math.abs(percent - bars[id][at]) <= 0.5),
        `${id}: ${bars[id]}`,
      );
    }
    assert.deepEqual(await textsOf(page.locator(".drained .id")), ["3"]);
    assert.deepEqual(await textsOf(page.getByRole("group", { name: "Rack a" }).locator(".id")), ["0", "3", "6"]);

    await page.getByRole("radio", { name: "Replicas" }).check();
    const counts = planned.brokers.map(({ broker, replicasAfter }) => `${replicasAfter} ${broker}`);
    const labels = await textsOf(page.locator(".rack button"));
    assert.deepEqual(labels.map((text) => text.split(" ").slice(-2).join(" ")).sort(), counts.sort());
  });
});

test("every planner, validate, audit and place can be shown", () => {
  const withPod = podstripe.load(small, { pods: { canary: [6, 7, 8] }, canary: { pod: "canary", interval: 3 } });
  const grown = cluster.addBrokers(3);
  const topic = { name: "new", partitions: 9, replicationFactor: 3 };
  return shown({}, async ({ page, set }) => {
    assert.equal(await page.getByRole("button").count(), 0);
    for (const [result, heading, brokers] of [
      [withPod.isolate(), "Disk use per broker, after the plan", 9],
      [grown.fill([9, 10, 11]), /per broker, after the plan/, 12],
      [grown.drain(3, { topics: [small.topics[0].name], partial: true }), /per broker/, 12],
      [cluster.fix(), "Disk use per broker", 9],
      [cluster.rebalance(), "Disk use per broker, after the plan", 9],
      [cluster.changeReplicationFactor(2, { allowFewerReplicas: true }), "Disk use per broker, after the plan", 9],
      [cluster.balanceLeaders([2]), "Leaders per broker, after the plan", 9],
      [cluster.validate(cluster.drain(3)), "Disk use per broker, after the plan", 9],
      [cluster.audit(), "Disk use per broker", 9],
      [cluster.place([topic], { seed: 1 }), "New replicas per broker", 9],
    ]) {
      await set({ result });
      await page.getByRole("status").getByText(result.overview.headline).waitFor();
      await page.getByRole("heading", { name: heading, exact: true }).waitFor();
      assert.equal(await page.locator(".rack button").count(), brokers, result.overview.headline);
    }
    // A placement knows only its own replicas.
    assert.deepEqual(await textsOf(page.locator(".figure")), Array(9).fill("3"));
    await set({ result: cluster.place([{ ...topic, replicationFactor: 1 }], { seed: 1 }) });
    await page.getByRole("img", { name: /Warnings|Errors/ }).waitFor();
    assert.equal(await page.locator("li", { hasText: "verdict" }).count(), 0);
  });
});

test("an audit marks stopped brokers, and shows every error", () => {
  const audit = cluster.takeDown([1, 2]).audit();
  return shown({ result: audit }, async ({ page }) => {
    assert.deepEqual(await textsOf(page.locator(".down .id")), ["1", "2"]);
    await page.getByRole("button", { name: "broker 1 down" }).waitFor();
    assert.equal(await page.getByRole("img", { name: "Errors" }).count(), 1);
    const errors = audit.causes.filter(({ severity }) => severity === "error");
    assert.ok(errors.length > 0);
    assert.equal(await page.locator("li.error:visible").count(), errors.length);
    for (const { message } of errors) await page.getByText(message).waitFor();
  });
});

test("a doubt about the input is a warning, listed once, and the verdict names it", () => {
  const shortened = { name: small.topics[0].name, partitions: [{ partition: 0, replicas: [0, 1] }] };
  const doubted = podstripe.load([small, [shortened]]);
  const { message } = doubted.notes.find(({ code }) => code === "INPUTS_CONFLICT");
  return shown({}, async ({ page, set }) => {
    for (const result of [doubted.audit(), doubted.drain(3)]) {
      await set({ result });
      await page.getByRole("status").getByText(result.overview.headline).waitFor();
      assert.match(result.overview.headline, /contradicts/);
      assert.equal(await page.getByRole("img", { name: "Warnings" }).count(), 1);
      assert.equal(await page.locator("li", { hasText: message }).count(), 1);
      assert.equal(await page.locator("li.warning:visible", { hasText: message }).count(), 1);
    }
  });
});

test("what is unknown is not shown as 0", () => {
  const bare = podstripe.load([small.brokers.map(({ id }) => ({ id })), small.topics]);
  const planned = bare.drain(3, { requireRacks: false });
  return shown({ result: planned }, async ({ page }) => {
    const values = await textsOf(page.locator("[part=figure] .value"));
    assert.deepEqual([values[1], values[3]], ["unknown", "unknown"]);
    assert.equal(await page.getByRole("img", { name: "Fine" }).count(), 0);
    assert.ok(planned.overview.notChecked.length > 0);
    for (const { what } of planned.overview.notChecked) await page.locator("li.unknown", { hasText: what }).waitFor();
    await page.getByRole("group", { name: "No known rack" }).waitFor();
  });
});

test("brokers are grouped by pod, reached by keyboard, and fire an event", () => {
  const pods = { canary: [0, 1, 2], stable: [3, 4, 5, 6, 7, 8] };
  return shown({ result: podstripe.load(small, { pods }).audit() }, async ({ page, set, broker }) => {
    const rack = page.getByRole("group", { name: "Rack b" });
    assert.deepEqual(await textsOf(rack.locator(".pod :is(.id, p)")), ["canary", "1", "stable", "4", "7"]);
    await page.evaluate(() => {
      window.heard = [];
      document.addEventListener("selected", ({ detail }) => window.heard.push(detail));
    });
    await page.getByRole("radio", { name: "Disk use" }).focus();
    for (const key of ["Tab", "ArrowRight", "ArrowDown", "Enter", "End", "Space"]) await page.keyboard.press(key);
    await broker(0).click();
    assert.deepEqual(await page.evaluate("window.heard"), [
      { broker: 4, rack: "b", pod: "stable" },
      { broker: 8, rack: "c", pod: "stable" },
      { broker: 0, rack: "a", pod: "canary" },
    ]);
    assert.match(await page.locator("[part=details]").innerText(), /^Broker 0: pod canary, disk [\d.]+%, data /);
    assert.equal(await page.locator('.rack [tabindex="0"]').count(), 1);
    await set({ selected: 4, selectedLabel: "to retire" });
    assert.equal(await page.getByRole("button", { pressed: true }).getAttribute("aria-label"), "broker 4 to retire");
  });
});

test("names stay text", () => {
  const markup = '<img src=x onerror="window.ran=1"><b id=injected>';
  const brokers = [1, 2, 3, 4].map((id) => ({ id, rack: `${markup}${id % 2}`, pod: markup }));
  const topics = [{ name: "orders", partitions: [{ partition: 0, replicas: [1, 3] }] }];
  const result = podstripe.load([brokers, topics]).audit();
  // Kafka rejects such a topic name, but a host could pass any text.
  result.overview.risks.push({ code: "UNDER_REPLICATED", severity: "warning", message: markup, advice: markup });
  return shown({ result }, async ({ page, broker }) => {
    await broker(1).click();
    await page.getByText(`Rack ${markup}1`, { exact: true }).waitFor();
    await page.locator("li.warning .advice").getByText(markup).waitFor();
    assert.equal(await page.locator("img, #injected").count(), 0);
  });
});

test("the page sets the colours and the font", () =>
  shown({ result: cluster.drain(3) }, async ({ page }) => {
    await page.evaluate(() => {
      document.body.style.setProperty("--podstripe-good", "rgb(1, 2, 3)");
      document.body.style.setProperty("--podstripe-font", "cursive");
    });
    const style = await page
      .locator("button .gain")
      .first()
      .evaluate((own) => {
        const { backgroundColor, fontFamily } = getComputedStyle(own);
        return [backgroundColor, fontFamily];
      });
    assert.deepEqual(style, ["rgb(1, 2, 3)", "cursive"]);
  }));

test("the text stays readable on a dark page that declares no colour scheme", () =>
  shown({ result: cluster.drain(3) }, async ({ page, element }) => {
    for (const [text, expected] of [
      ["#ededed", "rgb(230, 228, 223)"],
      ["#171717", "rgb(27, 29, 33)"],
      ["oklch(0.98 0 0)", "rgb(230, 228, 223)"],
      ["lab(10 0 0)", "rgb(27, 29, 33)"],
    ]) {
      await page.evaluate(
        (color) => void Object.assign(document.documentElement.style, { colorScheme: "normal", color }),
        text,
      );
      assert.equal(await element.evaluate((own) => getComputedStyle(own).color), expected, text);
    }
  }));

test("a wrong value is reported until it is corrected", () =>
  shown({}, async ({ page, element, set }) => {
    const planned = cluster.drain(3);
    for (const result of [planned.plan, cluster, "fine", [planned]]) {
      await set({ result });
      await page.getByRole("alert").getByText("expected the whole result").waitFor();
    }
    await element.evaluate((own) => void (own.result = Promise.resolve()));
    await page.getByRole("alert").getByText("not a promise").waitFor();
    await element.evaluate((own, text) => own.setAttribute("result", text), JSON.stringify(planned));
    await page.getByRole("status").getByText(planned.overview.headline).waitFor();
    await set({ only: "summary" });
    assert.equal(await page.getByRole("button").count(), 0);
    await set({ result: null });
    assert.equal(await page.locator("[part=figure]").count(), 0);
  }));

/** Returns a cluster that follows the rule, with a tenth of its brokers in the canary pod. */
function withCanary(brokers) {
  const ids = Array.from({ length: brokers }, (_, id) => id);
  const size = 3 * Math.ceil(brokers / 30);
  const pods = { canary: ids.slice(0, size), stable: ids.slice(size) };
  const ruled = clusterOf(brokers, { pods, canary: { pod: "canary", interval: 10 } });
  return ruled.after(ruled.isolate());
}
const SAMPLES = {
  "3 brokers": () => clusterOf(3).takeDown(1).audit(),
  "24 brokers": () => withCanary(24).drain([4, 7]),
  "300 brokers": () => withCanary(300).drain([40, 41, 42, 43, 44, 45]),
  "2000 brokers": () => podstripe.load(largeCluster(podstripe.place, { brokers: 2000, topics: 2000 })).drain([40, 41]),
};
const SCREENS = { desktop: { width: 1100, height: 800 }, phone: { width: 360, height: 740 } };

for (const [name, resultOf] of Object.entries(SAMPLES)) {
  test(`axe finds nothing, and nothing overflows: ${name}`, async () => {
    const result = resultOf();
    // A large cluster has no other colours than a small one.
    const isLarge = result.load.length > 100 && !process.env.PICTURES;
    for (const [screen, viewport] of Object.entries(SCREENS)) {
      for (const colorScheme of isLarge ? ["light"] : ["light", "dark"]) {
        const check = async ({ page }) => {
          assert.equal(await page.locator(".rack button").count(), result.load.length);
          assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= viewport.width);
          const path = process.env.PICTURES && join(process.env.PICTURES, `${name}-${screen}-${colorScheme}.png`);
          if (path) await page.screenshot({ path, fullPage: true });
          // axe takes seconds for each hundred brokers.
          if (result.load.length > 1000 || (result.load.length > 100 && screen === "phone")) return;
          await page.getByText("Details").click();
          await page.evaluate(axe);
          const { violations } = await page.evaluate(() => globalThis.axe.run());
          assert.deepEqual(
            violations.map(({ id, nodes }) => `${id}: ${nodes[0].target}`),
            [],
          );
        };
        await shown({ result }, check, { viewport, colorScheme });
      }
    }
  });
}
