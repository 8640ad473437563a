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
  "derivations.js",
  "error.js",
  "fields.js",
  "index.d.ts",
  "index.js",
  "methods.js",
  "models.js",
  "package.json",
  "partitioner.js",
  "seed.js",
  "short-forms.js",
  "summary.js",
];
const ENTRIES = ["index.js", "inline.js", "node.js", "packed.js", "public.js", "slim.js", "workerd.js"];
const PLACE = [...ENTRIES, "index.d.ts", "placer.js", "podstripe_place.js", "podstripe_place_bg.wasm"];
const CREATE = [...ENTRIES, "index.d.ts", "creator.js", "podstripe_create.js", "podstripe_create_bg.wasm"];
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
/** The files that `require` selects. */
const FORWARDERS = [
  ...["", "place/", "create/"].flatMap((entry) => [`${entry}node.cjs`, `${entry}slim.cjs`]),
  ...["kafka/index.cjs", "worker/channel.cjs", "worker/node.cjs"],
];
const COMMONJS_TYPES = [
  ...["", "place/", "create/", "kafka/", "worker/", "blast-radius/"].map((entry) => `${entry}index.d.cts`),
  "worker/channel.d.cts",
];
/** The resolver, and the CommonJS copy of every script that the entry points for Node import. */
const JEST = [
  ...["package.json", "resolver.cjs", "resolver.d.cts", ...FORWARDERS],
  ...[
    ...[...COMMON, ...ENTRIES, "instance.js", "podstripe.js", "whole.js"],
    ...PLACE.map((name) => `place/${name}`),
    ...CREATE.map((name) => `create/${name}`),
    ...WORKER.map((name) => `worker/${name}`),
  ].filter((name) => name.endsWith(".js") && !/(index|inline|workerd|browser-host|thread|server)\.js$/.test(name)),
  ...KAFKA.filter((name) => name.endsWith(".js")).map((name) => `kafka/${name}`),
];
const OWN = {
  podstripe: [
    ...ENTRIES.filter((name) => name !== "index.js"),
    ...["instance.js", "podstripe.js", "podstripe_bg.wasm", "requests.d.ts", "results.d.ts", "whole.js"],
    ...PLACE.map((name) => `place/${name}`),
    ...CREATE.map((name) => `create/${name}`),
    ...FORWARDERS,
    ...COMMONJS_TYPES,
    ...KAFKA.map((name) => `kafka/${name}`),
    ...WORKER.map((name) => `worker/${name}`),
    ...JEST.map((name) => `jest/${name}`),
    ...BLAST_RADIUS.map((name) => `blast-radius/${name}`),
  ],
  "podstripe-node": ["engine.js", "index.cjs", "index.d.cts", "platform.js"],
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
    // The .wasm files have no types. The profile leaves out resolution without `exports`, as before Node 12.
    const exceptions = ["--exclude-entrypoints", "wasm", "place/wasm", "create/wasm", "--profile", "node16"];
    await run(process.execPath, [tool("@arethetypeswrong/cli/dist/index.js"), tarball(name), ...exceptions]);
  });
}
