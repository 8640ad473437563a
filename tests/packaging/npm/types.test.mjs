// The types of the installed packages in strict TypeScript: right programs compile, each wrong line of a wrong one is told.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";

import { PACKAGES, manifest, project, run, tool, unpacked } from "./setup.mjs";

const folder = await project("podstripe", "podstripe-node");
const STRICT = [
  "--noEmit",
  "--strict",
  "--noUncheckedIndexedAccess",
  "--exactOptionalPropertyTypes",
  "--pretty",
  "false",
];
const tsc = (...args) => run(process.execPath, [tool("typescript/bin/tsc"), ...STRICT, ...args], folder);
const RESOLUTIONS = {
  nodenext: ["--module", "nodenext"],
  bundler: ["--module", "esnext", "--moduleResolution", "bundler"],
};

for (const [resolution, options] of Object.entries(RESOLUTIONS)) {
  test(`right programs, ${resolution}`, () =>
    tsc(
      ...options,
      ...[
        "right",
        "right-node",
        "right-place",
        "right-reports",
        "right-plans",
        "right-worker",
        "right-deprecated",
        "right-kafka",
        "right-short-forms",
        "right-responses",
      ].map((name) => `types/${name}.mts`),
    ));
}

test("right program in CommonJS", () => tsc(...RESOLUTIONS.nodenext, "types/right.cts"));

test("a program in CommonJS compiles under node16, and runs", async () => {
  await tsc("--module", "node16", "--noEmit", "false", "types/right.cts");
  assert.equal(await run(process.execPath, ["types/right.cjs"], folder), "1 1 1 ClusterError\nINVALID_REQUEST\n");
});

test("every entry has types in CommonJS under node16", async () => {
  const names = [...PACKAGES, "podstripe-elements"];
  const root = await unpacked(...names);
  const entries = [];
  for (const name of names) {
    const { exports } = await manifest(root, name);
    entries.push(...Object.keys(exports).flatMap((entry) => (entry.endsWith("/wasm") ? [] : name + entry.slice(1))));
  }
  const lines = entries.map(
    (entry, at) => `import entry${at} = require("${entry}");\n// @ts-expect-error\nentry${at}.missing;\n`,
  );
  await writeFile(join(root, "entries.cts"), lines.join(""));
  await run(process.execPath, [tool("typescript/bin/tsc"), ...STRICT, "--module", "node16", "entries.cts"], root);
});

test("wrong program", async () => {
  const lines = (await readFile(join(folder, "types/wrong.mts"), "utf8")).split("\n");
  const marked = lines.flatMap((line, index) => (line.endsWith("// wrong") ? [index + 1] : []));
  await assert.rejects(tsc(...RESOLUTIONS.nodenext, "types/wrong.mts"), ({ message }) => {
    const told = [...message.matchAll(/^types\/wrong\.mts\((\d+),/gm)].map((match) => Number(match[1]));
    assert.deepEqual([...new Set(told)], marked, message);
    return true;
  });
});
