// B06: the tarballs hold what the packages need, and nothing else.
import assert from "node:assert/strict";
import { test } from "node:test";

import { ADDON, PACKAGES, run, tarball, tool } from "./setup.mjs";

const COMMON = [
  "LICENSE",
  "NOTICE",
  "README.md",
  "api.js",
  "arguments.js",
  "calls.js",
  "cluster.js",
  "cluster-calls.js",
  "exports.js",
  "deprecated.js",
  "error.js",
  "fields.js",
  "index.d.ts",
  "index.js",
  "methods.js",
  "models.js",
  "package.json",
  "partitioner.js",
  "seed.js",
  "summary.js",
];
const ENTRIES = ["index.js", "inline.js", "node.js", "packed.js", "public.js", "slim.js", "workerd.js"];
const PLACE = [...ENTRIES, "index.d.ts", "placer.js", "podstripe_place.js", "podstripe_place_bg.wasm"];
const BLAST_RADIUS = ["index.d.ts", "index.js", "podstripe_blast_radius.js", "podstripe_blast_radius_bg.wasm"];
const WORKER = [
  ...["birpc.js", "browser-host.js", "channel.d.ts", "channel.js", "client.js", "cluster.js", "index.d.ts", "index.js"],
  ...["node-host.js", "node-thread.js", "node.js", "server.js", "signal.js", "thread.js", "types.d.ts"],
];
const KAFKA = [
  ...[
    "client.d.ts",
    "creation.js",
    "error.js",
    "groups.js",
    "index.d.ts",
    "index.js",
    "kafkajs.js",
    "kafkajs-consumer.js",
  ],
  ...["platformatic.js", "platformatic-wire.js", "reader.js", "request.js", "rule.js", "rule-log.js"],
  ...["platformatic-internals.js", "reads.js"],
];
/** The resolver, and the CommonJS copy of every script that the entry points for Node import. */
const JEST = [
  ...["package.json", "resolver.cjs", "resolver.d.cts"],
  ...[
    ...[...COMMON, ...ENTRIES, "instance.js", "podstripe.js", "whole.js"],
    ...PLACE.map((name) => `place/${name}`),
    ...WORKER.map((name) => `worker/${name}`),
  ].filter((name) => name.endsWith(".js") && !/(index|inline|workerd|browser-host|thread|server)\.js$/.test(name)),
  ...KAFKA.filter((name) => name.endsWith(".js")).map((name) => `kafka/${name}`),
];
const OWN = {
  podstripe: [
    ...ENTRIES.filter((name) => name !== "index.js"),
    ...["instance.js", "podstripe.js", "podstripe_bg.wasm", "requests.d.ts", "results.d.ts", "whole.js"],
    ...PLACE.map((name) => `place/${name}`),
    ...KAFKA.map((name) => `kafka/${name}`),
    ...WORKER.map((name) => `worker/${name}`),
    ...JEST.map((name) => `jest/${name}`),
    ...BLAST_RADIUS.map((name) => `blast-radius/${name}`),
  ],
  "podstripe-node": ["engine.js", "platform.js"],
};

const contents = async (name) => (await run("tar", ["-tzf", tarball(name)])).trim().split("\n").sort();
const publint = (name) => run(process.execPath, [tool("publint/src/cli.js"), tarball(name), "--strict"]);

test("the package of an addon holds the addon alone", async () => {
  const addon = `podstripe.${ADDON.replace("podstripe-node-", "")}.node`;
  const files = ["LICENSE", "NOTICE", "README.md", "package.json", addon];
  assert.deepEqual(await contents(ADDON), files.map((file) => `package/${file}`).sort());
  await publint(ADDON);
});

for (const name of PACKAGES) {
  test(`${name}: what is in the tarball`, async () => {
    assert.deepEqual(await contents(name), [...COMMON, ...OWN[name]].map((file) => `package/${file}`).sort());
  });

  test(`${name}: publint`, () => publint(name));

  test(`${name}: attw`, async () => {
    // Without types: ./wasm and ./place/wasm, which are no code. Not asked: resolution without `exports`, as before Node 12.
    // Ignored: that require() gets an ES module, which every Node of `engines` can (node.test.mjs does it).
    const exceptions = [
      "--exclude-entrypoints",
      "wasm",
      "place/wasm",
      "--profile",
      "node16",
      "--ignore-rules",
      "cjs-resolves-to-esm",
    ];
    await run(process.execPath, [tool("@arethetypeswrong/cli/dist/index.js"), tarball(name), ...exceptions]);
  });
}
