// The package `podstripe` in headless Chromium: in a page and in a worker, and the placer alone.
import assert from "node:assert/strict";
import { after, test } from "node:test";

import { open } from "./browser.mjs";
import { data, packageFile, placerData } from "./data.mjs";
import { largeCluster } from "./large-cluster.mjs";

const { place } = await import(packageFile("podstripe/node.js"));

const { page, close } = await open();
after(close);

// First, while this thread has no instance that could answer.
const remote = await page.evaluate(async (snapshot) => {
  const [{ load }, sync] = [await import("/podstripe/worker/index.js"), await import("/podstripe/index.js")];
  const { choices } = await (await load(snapshot)).recommend();
  const { caught } = await import("/contract/expect.mjs");
  return [choices.length > 0, caught(() => sync.place({})).code];
}, largeCluster(place));

const outcomes = {
  page: await page.evaluate(async (given) => {
    const api = await import("/podstripe/index.js");
    let early;
    try {
      api.place({});
    } catch (error) {
      early = error.code;
    }
    await Promise.all([api.init(), api.init()]);
    const { run } = await import("/contract/run.mjs");
    return [
      { name: "B12: a call before init says so", fault: early === "NOT_INITIALISED" ? null : String(early) },
      ...(await run(api, given)),
    ];
  }, data("wasm")),
  worker: await page.evaluate(
    (given) =>
      new Promise((resolve, reject) => {
        const worker = new Worker("/contract/worker.mjs", { type: "module" });
        worker.onmessage = (message) => resolve(message.data);
        worker.onerror = (event) => reject(new Error(event.message));
        worker.postMessage(given);
      }),
    data("wasm"),
  ),
  place: await page.evaluate(async (given) => {
    const api = await import("/podstripe/place/index.js");
    await api.init();
    const { run } = await import("/contract/run.mjs");
    return run(api, given);
  }, placerData()),
  promised: await page.evaluate(
    async (given) => {
      const [api, sync] = [await import("/podstripe/worker/index.js"), await import("/podstripe/index.js")];
      const [{ run }, { promised }] = [await import("/contract/run.mjs"), await import("/contract/promised.mjs")];
      return run(api, { ...given, sync }, promised);
    },
    { ...data("wasm"), snapshot: largeCluster(place, { brokers: 12, topics: 4 }) },
  ),
};
const LEAST = { page: 300, worker: 300, place: 100, promised: 5 };

for (const [where, list] of Object.entries(outcomes)) {
  test(`${where}: the contract has run`, () => assert.ok(list.length > LEAST[where]));
  for (const { name, fault } of list) test(`${where}: ${name}`, () => assert.equal(fault, null));
}

test("podstripe/worker recommends for 2,000 topics without an engine in the page", () =>
  assert.deepEqual(remote, [true, "NOT_INITIALISED"]));

test("a value that cannot be cloned rejects its own call, and no other", { timeout: 120_000 }, async () => {
  const states = await page.evaluate(async () => {
    const { connect } = await import("/podstripe/worker/channel.js");
    const call = connect(async () => ({ worker: new Worker("/contract/uncloneable.mjs", { type: "module" }) }));
    const calls = [call("result"), call("error"), call("nothing"), call("one", () => {}), call("one")];
    return (await Promise.allSettled(calls)).map(({ status }) => status);
  });
  assert.deepEqual(states, ["rejected", "rejected", "rejected", "rejected", "fulfilled"]);
});
