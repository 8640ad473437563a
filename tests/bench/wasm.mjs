// Times WebAssembly in Node and Chromium beside the native addon: node wasm.mjs [ROUNDS] [FOLDER...]
// Each FOLDER is another build of the package, which runs in Node too. The engines take turns, and must agree.
import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { pathToFileURL } from "node:url";

import { open } from "../js/browser.mjs";
import { packageFile } from "../js/data.mjs";
import { largeCluster } from "../js/large-cluster.mjs";
import * as tools from "./engines/calls.mjs";

const [rounds = 11, ...folders] = process.argv.slice(2);
const addon = await import(packageFile("podstripe-node/index.js"));
assert.equal(addon.engine().name, "native");
const snapshot = largeCluster(addon.place);

function inNode(api) {
  const calls = tools.callsOf(api, snapshot);
  // The event loop turns between calls, as in a server.
  return (tool, name) => setImmediate().then(() => tools[tool](calls[name]));
}

const { page, close } = await open();
await page.evaluate(async (text) => {
  const api = await import("/podstripe/index.js");
  await api.init();
  globalThis.tools = await import("/bench/calls.mjs");
  globalThis.calls = globalThis.tools.callsOf(api, text);
}, snapshot);

const engines = {
  addon: inNode(addon),
  Node: inNode(await import(packageFile("podstripe/node.js"))),
  Chromium: (...names) => page.evaluate(([tool, name]) => globalThis.tools[tool](globalThis.calls[name]), names),
};
for (const folder of folders) engines[folder] = inNode(await import(pathToFileURL(`${folder}/node.js`)));

async function inTurn(tool, name) {
  const results = [];
  for (const engine of Object.values(engines)) results.push(await engine(tool, name));
  return results;
}

const median = (values) => values.toSorted((left, right) => left - right)[values.length >> 1];
const row = (cells) => process.stdout.write(`| ${cells.join(" | ")} |\n`);

row(["Call", ...Object.keys(engines)]);
for (const name of Object.keys(tools.callsOf(addon, snapshot))) {
  assert.equal(new Set(await inTurn("digest", name)).size, 1, `the engines disagree on ${name}`);
  const times = [];
  while (times.length < rounds) times.push(await inTurn("milliseconds", name));
  const cell = (_, at) =>
    `${median(times.map((own) => own[at])).toFixed(1)} (${median(times.map((own) => own[at] / own[0])).toFixed(2)})`;
  row([name, ...times[0].map(cell)]);
}

/** Runs in the page. Returns the longest time between two of its tasks while it loads a cluster and recommends a pod. */
async function longestTask({ entry, text }) {
  let [longest, last] = [0, performance.now()];
  const tick = () => ([longest, last] = [Math.max(longest, performance.now() - last), performance.now()]);
  const timer = setInterval(tick);
  const { load } = await import(entry);
  await (await load(text)).recommend();
  clearInterval(timer);
  tick();
  return longest;
}

row(["Entry", "Longest main-thread task"]);
for (const entry of ["/podstripe/index.js", "/podstripe/worker/index.js"]) {
  row([entry, (await page.evaluate(longestTask, { entry, text: snapshot })).toFixed(0)]);
}
await close();
