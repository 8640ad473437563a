// `podstripe/worker` in Node.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { Worker } from "node:worker_threads";

import { brokerLists } from "./contract/broker-lists.mjs";
import { promised } from "./contract/promised.mjs";
import { data, packageFile } from "./data.mjs";
import { largeCluster } from "./large-cluster.mjs";

const [entry, channel] = ["node", "channel"].map((name) => packageFile(`podstripe/worker/${name}.js`));
const [api, sync, { connect }] = await Promise.all(
  [entry, packageFile("podstripe/node.js"), channel].map((it) => import(it)),
);
const snapshot = largeCluster(sync.place, { brokers: 12, topics: 4 });

for (const [name, check] of Object.entries(promised(api, { ...data("wasm"), sync, snapshot }))) test(name, check);

for (const [name, check] of Object.entries(brokerLists(api))) test(name, check);

test("a failed start is tried again, and the process exits after its last call", () => {
  const script = `import { init, load } from "${entry}";
    const { code } = await init(new Uint8Array(3)).catch((error) => error);
    await init();
    load([{ id: 1 }]).then(({ brokers }) => process.stdout.write(code + brokers.length));`;
  const printed = execFileSync(process.execPath, ["--input-type=module", "-e", script], { timeout: 120_000 });
  assert.equal(String(printed), "NOT_INITIALISED1");
});

test("a worker that never returns, throws or exits is replaced", async () => {
  const script = `import { parentPort, threadId } from "node:worker_threads";
    import { serve } from "${channel}";
    serve(() => {}, {
      id: () => threadId,
      spin(_, report) { report(); for (;;); },
      fail() { throw new RangeError("mine"); },
      exit: () => process.exit(),
    }, parentPort);`;
  const call = connect(async () => ({
    worker: new Worker(new URL(`data:text/javascript,${encodeURIComponent(script)}`)),
  }));
  const controller = new AbortController();
  const ids = new Set([await call("id"), await call("id")]);
  for (const [name, expected, options] of [
    ["spin", { name: "AbortError" }, { signal: controller.signal, onProgress: () => controller.abort() }],
    ["fail", { name: "RangeError" }],
    ["exit", { code: "INTERNAL_ERROR" }],
  ]) {
    await assert.rejects(call(name, null, options), expected);
    ids.add(await call("id"));
  }
  assert.equal(ids.size, 4);
});
