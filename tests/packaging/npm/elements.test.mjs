// podstripe-elements, built by Vite and run in Chromium: its README's examples, its inputs and its downloads.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";

import vue from "@vitejs/plugin-vue";
import { build as bundle } from "esbuild";

import { site, underStrictPolicy } from "./element-site.mjs";
import { example, run, tarball, tool, unpacked } from "./setup.mjs";

const root = await unpacked("podstripe", "podstripe-elements");

const state = `
const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, pod: id <= 3 ? "stable" : "canary" }));
const topics = [{ name: "orders", partitions: [
  { partition: 0, replicas: [1, 2, 3], leader: 1, isr: [1, 2, 3] },
  { partition: 1, replicas: [4, 5, 6], leader: 5, isr: [5, 6] },
] }];
`;
const loaded = `
import init, { load } from "podstripe";
import "podstripe-elements";
${state}
await init();
const cluster = load([brokers, topics], { canary: { pod: "canary", interval: 2 } });
const violations = (it) => it.audit().isolation.violations + " violations";
`;
const mounted = (code) => `<div id="app"></div><script type="module">${code}</script>`;
const files = {
  "plain.html": await example(root, "podstripe-elements", "html"),
  "Placement.tsx": await example(root, "podstripe-elements", "tsx", "PlacementDiagram"),
  "react.html": mounted(`
    import { createElement } from "react";
    import { createRoot } from "react-dom/client";
    import { Placement } from "./Placement.tsx";
    ${state}
    createRoot(document.getElementById("app")).render(createElement(Placement, { brokers, topics }));`),
  "Placement.vue": await example(root, "podstripe-elements", "vue"),
  "vue.html": mounted(`
    import { createApp } from "vue";
    import Placement from "./Placement.vue";
    ${state}
    createApp(Placement, { brokers, topics }).mount("#app");`),
  "broker-list.html": mounted(`
    ${loaded}
    const element = document.body.appendChild(document.createElement("podstripe-placement"));
    Object.assign(element, { brokers: cluster.brokers, assignment: topics, pod: "canary" });`),
  "vue-state.html": mounted(`
    import { createApp, h, reactive } from "vue";
    ${loaded}
    const state = reactive({ cluster });
    createApp(() => [h("podstripe-placement", { assignment: state.cluster }), h("p", violations(state.cluster))]).mount("#app");`),
  "react-state.html": mounted(`
    import { createElement as h, useState } from "react";
    import { createRoot } from "react-dom/client";
    ${loaded}
    function App() {
      const [state] = useState(cluster);
      return h("div", null, h("podstripe-placement", { assignment: state }), h("p", null, violations(state)));
    }
    createRoot(document.getElementById("app")).render(h(App));`),
};
const pages = Object.keys(files).filter((name) => name.endsWith(".html"));
const isCustomElement = (tag) => tag.startsWith("podstripe-");
const { browser, address, open } = await site(root, files, [
  vue({ template: { compilerOptions: { isCustomElement } } }),
]);

test("publint and attw", async () => {
  const archive = tarball("podstripe-elements");
  await run(process.execPath, [tool("publint/src/cli.js"), archive, "--strict"]);
  const attw = tool("@arethetypeswrong/cli/dist/index.js");
  await run(process.execPath, [attw, archive, "--profile", "node16", "--ignore-rules", "cjs-resolves-to-esm"]);
});

for (const name of pages.filter((name) => !/-(state|list)\.html$/.test(name))) {
  test(name, async () => {
    const page = await browser.newPage();
    const complaints = [];
    page.on("pageerror", (error) => complaints.push(error.message));
    page.on("console", (message) => ["error", "warning"].includes(message.type()) && complaints.push(message.text()));
    await page.goto(address + name);
    const says = (words) =>
      page.locator("podstripe-placement").getByText(words, { exact: true }).waitFor({ timeout: 20_000 });
    await says("A bad build on pod canary affects 1 of 2 partitions (50%). 1 is unaffected.");
    await page.getByRole("button", { name: "broker 5, pod canary" }).click();
    await says("With broker 5 down, out of 2 partitions: 1 under min ISR, 1 without their leader.");
    await page.getByRole("button", { name: "broker 5, pod canary" }).click();
    await says("A bad build on pod canary affects 1 of 2 partitions (50%). 1 is unaffected.");
    if (process.env.PICTURES) await page.screenshot({ path: join(process.env.PICTURES, `${name}.png`) });
    assert.deepEqual(complaints, []);
    await page.close();
  });
}

const podstripe = createRequire(join(root, "index.js"))("podstripe");
const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, rack: null, pod: id <= 3 ? "stable" : "canary" }));
const partitions = [
  { partition: 0, replicas: [1, 2, 3], leader: 1, isr: [1, 2, 3] },
  { partition: 1, replicas: [4, 5, 6], leader: 4, isr: [4, 5, 6] },
];
const assignment = [{ name: "orders", partitions }];
const snapshot = podstripe.snapshot({ brokers, topics: assignment });
const OBJECTS = { brokers, assignment, pod: "canary" };
const SUMMARY = "A bad build on pod canary affects 1 of 2 partitions (50%). 1 is unaffected.";

test("under a strict policy, a placement alone has its canary marks, and each label lines up with its row", async (context) => {
  const violations = [];
  const { page, set, shows, diagram } = await open(context, (own) => underStrictPolicy(own, violations));
  const racked = brokers.map((broker) => ({ ...broker, rack: "abc"[broker.id % 3] }));
  const topics = [{ name: "orders", partitions: 6, replicationFactor: 2 }];
  const request = { brokers: racked, topics, canary: { pod: "canary", interval: 3 }, seed: 1 };
  await set({ assignment: podstripe.place(request) });
  await shows("A bad build on pod canary affects 2 of 6 partitions (33.3%). 4 are unaffected.");
  assert.deepEqual(await diagram.evaluate(({ grid }) => grid.pods), [null, null, "canary", null, null, "canary"]);
  await diagram.getByText("canary partition").waitFor();

  const canvas = await page.locator("canvas").boundingBox();
  for (const { id, rack, pod } of racked) {
    const box = (name) => page.getByRole("button", { name, exact: true });
    const { y, height } = await box(`broker ${id}, pod ${pod}, rack ${rack}`).boundingBox();
    const middle = y + height / 2;
    await page.mouse.move(canvas.x + 5, middle);
    assert.match(await diagram.locator("output").innerText(), new RegExp(`[Bb]roker ${id}\\b`));
    for (const name of [`pod ${pod}`, `rack ${rack}`]) {
      const boxes = await Promise.all((await box(name).all()).map((own) => own.boundingBox()));
      assert.ok(
        boxes.some((own) => own.y < middle && middle < own.y + own.height),
        `${name} is beside broker ${id}`,
      );
    }
  }
  assert.deepEqual(violations, []);
});

test("partitions that are already offline are not called unaffected", async (context) => {
  const { set, shows } = await open(context);
  const offline = { ...partitions[0], leader: null, isr: [] };
  await set({ ...OBJECTS, assignment: [{ name: "orders", partitions: [offline, partitions[1]] }] });
  await shows("A bad build on pod canary affects 1 of 2 partitions (50%). Already 1 offline.");
});

test("objects need at most 163 KB gzipped, and only text loads the full module", async (context) => {
  const { set, shows, modules, paths } = await open(context);
  await set(OBJECTS);
  await shows(SUMMARY);
  assert.deepEqual(modules(), ["podstripe_blast_radius"]);
  const files = await Promise.all(paths.map((path) => readFile(join(root, "dist", path))));
  const kilobytes = files.reduce((sum, file) => sum + gzipSync(file, { level: 9 }).length, 0) / 1024;
  context.diagnostic(`${kilobytes.toFixed(1)} KB gzipped`);
  assert.ok(kilobytes <= 163, `${kilobytes} KB`);

  await set({ assignment: "Topic: orders\tPartition: 0\tLeader: 4\tReplicas: 4,5,6\tIsr: 4,5,6" });
  await shows("A bad build on pod canary affects 1 of 1 partitions (100%).");
  assert.deepEqual(modules(), ["podstripe_blast_radius", "podstripe"]);
});

test("a custom engine replaces both modules", async (context) => {
  const { page, element, set, shows, modules } = await open(context);
  await page.exposeFunction("call", (name, argument) => podstripe[name](argument));
  await element.evaluate((own) => {
    own.engine = { parse: (text) => call("parse", text), blastRadius: (request) => call("blastRadius", request) };
  });
  await set({ assignment: snapshot, pod: "canary" });
  await shows(SUMMARY);
  assert.deepEqual(modules(), []);
});

for (const [how, given, module, retry] of [
  ["a change", assignment, "podstripe_blast_radius", ({ set }) => set({ interval: 2 })],
  ["the button", snapshot, "podstripe", ({ page }) => page.getByRole("button", { name: "Retry" }).click()],
]) {
  test(`${how} retries a failed download`, async (context) => {
    const { page, set, shows, fails, modules } = await open(context, (page) =>
      page.route("**/*.wasm", (route) => route.abort(), { times: 1 }),
    );
    await set({ ...OBJECTS, assignment: given });
    await fails("Could not load");
    await retry({ page, set });
    await shows(SUMMARY);
    assert.deepEqual(modules(), [module, module]);
    assert.equal(await page.getByRole("button", { name: "Retry" }).count(), 0);
  });
}

test("an error replaces the diagram until the input is corrected", async (context) => {
  const { set, shows, fails } = await open(context);
  const mistyped = 'no broker declares pod "canry"; there are canary, stable; did you mean "canary"?';
  for (const [wrong, message] of [
    [{ pod: "canry" }, mistyped],
    [{ pod: "canry", broken: [1] }, mistyped],
    [{ topic: "order" }, "no topic named order"],
    [{ broken: [7] }, "broker 7 is not registered"],
    [{ brokers: snapshot }, "brokers: expected"],
    [{ assignment: {} }, "no partitions"],
  ]) {
    await set({ ...OBJECTS, topic: "", broken: [] });
    await shows(SUMMARY);
    await set(wrong);
    await fails(message);
  }
});

test("null and undefined restore each property's default", async (context) => {
  const { page, element, diagram, set, shows, fails } = await open(context);
  const valid = { ...OBJECTS, assignment: JSON.parse(snapshot) };
  const wrong = { brokers: [{ id: -1 }], topic: "x", interval: -1, exempt: 5, minIsr: -1, broken: [7], engine: {} };
  for (const unset of [null, undefined]) {
    await set(valid);
    for (const [name, value] of Object.entries(wrong)) {
      await set({ [name]: value });
      await fails(/./);
      await set({ [name]: unset });
      await shows(SUMMARY);
    }
    await set({ pod: unset });
    await element.getByText(SUMMARY).waitFor({ state: "detached" });
    await diagram.waitFor();
    await set({ assignment: unset });
    await diagram.waitFor({ state: "detached" });
    assert.equal(await page.getByRole("alert").count(), 0);
  }
  await set(valid);
  await element.evaluate((own) => own.setAttribute("topic", "x"));
  await fails("no topic named x");
  await element.evaluate((own) => own.removeAttribute("topic"));
  await shows(SUMMARY);
});

test("brokers default to those of the assignment, with their pods", async (context) => {
  const { page, diagram, set, shows } = await open(context);
  const topics = [{ name: "orders", partitions: 2, replicationFactor: 3 }];
  const placed = podstripe.place({ brokers, topics, canary: { pod: "canary", interval: 2 }, seed: 1 });
  for (const given of [placed, JSON.parse(snapshot), podstripe.parse(snapshot), snapshot]) {
    await set({ assignment: null });
    await diagram.waitFor({ state: "detached" });
    await set({ assignment: given, pod: "canary" });
    await shows(SUMMARY);
    await page.getByRole("button", { name: "broker 5, pod canary" }).waitFor();
  }
  await set({ brokers: brokers.map((broker) => ({ ...broker, pod: "canary" })) });
  await shows("A bad build on pod canary affects 2 of 2 partitions (100%).");
});

test("a cluster supplies the brokers, the topics and the rule", async (context) => {
  const { diagram, set, shows, fails } = await open(context);
  const cluster = podstripe.load(snapshot, { canary: { pod: "canary", interval: 2 } });
  const copy = structuredClone(cluster);
  const inputs = [copy, cluster.toJson(), JSON.parse(JSON.stringify(cluster))].map((it) => ({ assignment: it }));
  for (const given of [...inputs, { brokers: copy }]) {
    await set({ assignment: null, brokers: null });
    await diagram.waitFor({ state: "detached" });
    await set(given);
    await shows(SUMMARY);
  }
  await set({ assignment, brokers: {} });
  await fails("expected a list of brokers or a cluster");
});

test("the element takes cluster.brokers", async (context) => {
  const { shows } = await open(context, undefined, "broker-list.html");
  await shows(SUMMARY);
});

test("a cluster works in the reactive state of Vue and React", async (context) => {
  const { page, shows } = await open(context);
  for (const name of ["vue-state.html", "react-state.html"]) {
    await page.goto(new URL(name, page.url()).href);
    await shows(SUMMARY);
    await page.getByText("0 violations").waitFor();
  }
});

test("PlacementDiagram rejects a React that would not set its properties", async () => {
  const [react, outfile] = [join(root, "react-18.mjs"), join(root, "with-react-18.mjs")];
  await writeFile(react, 'export const version = "18.3.1"; export let createElement, useSyncExternalStore;');
  const entryPoints = [join(root, "node_modules/podstripe-elements/react-client.js")];
  await bundle({ entryPoints, outfile, bundle: true, format: "esm", packages: "external", alias: { react } });
  const { ClientDiagram } = await import(outfile);
  assert.throws(() => ClientDiagram({}), /needs React 19, because React 18\.3\.1 /);
});

test("only prefixed tags are registered", async (context) => {
  const { page, set, shows } = await open(context, (page) =>
    page.addInitScript(() => {
      const define = customElements.define.bind(customElements);
      window.tags = [];
      customElements.define = (tag, ...rest) => {
        window.tags.push(tag);
        define(tag, ...rest);
      };
    }),
  );
  await set(OBJECTS);
  await shows(SUMMARY);
  const tags = await page.evaluate("window.tags");
  assert.ok(tags.includes("podstripe-placement"));
  assert.deepEqual(tags.filter(isCustomElement), tags);
});
