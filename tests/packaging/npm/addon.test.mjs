// podstripe-node and the packages with its addon: which are installed where, and what happens where none loads.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { promisify } from "node:util";

import { ADDON, VERSION, check, manifest, project, run } from "./setup.mjs";

const whole = await project("podstripe", "podstripe-node", ADDON);
const without = await project("podstripe", "podstripe-node");
const SHOW = `import("podstripe-node").then(({ engine }) => {
  const { name, reason } = engine();
  console.log(JSON.stringify({ engine: name, reason: reason?.message ?? null, code: reason?.code }));
})`;
/** What podstripe-node says of itself there, and what Node prints to standard error. */
async function loaded(folder) {
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ["-e", SHOW], { cwd: folder });
  return { ...JSON.parse(stdout), warnings: stderr.match(/PODSTRIPE_NODE_FALLBACK.*/g) ?? [] };
}

test("podstripe depends on nothing, podstripe-node only on podstripe of its own version", async () => {
  assert.equal((await manifest(whole, "podstripe")).dependencies, undefined);
  const { dependencies, optionalDependencies } = await manifest(whole, "podstripe-node");
  assert.deepEqual(dependencies, { podstripe: VERSION });
  assert.equal(optionalDependencies, undefined);
});

test("the addon runs where its package is installed, without a warning", async () => {
  assert.deepEqual(await loaded(whole), { engine: "native", reason: null, warnings: [] });
});

test("without that package WebAssembly runs in its place, and the reason is told once", async () => {
  const { engine, reason, code, warnings } = await loaded(without);
  assert.deepEqual([engine, code, warnings.length], ["wasm", "MODULE_NOT_FOUND", 1]);
  assert.match(reason, new RegExp(`Cannot find module '${ADDON}'`));
  assert.match(warnings[0], new RegExp(`runs as WebAssembly.*Cannot find module '${ADDON}'`));
  for (const program of ["import.mjs", "require.cjs"]) {
    const outcome = JSON.parse(await run(process.execPath, [program, "podstripe-node"], without));
    assert.equal(outcome.engine, "wasm");
    check(outcome.placed);
  }
});

test("both engines have the same exports", async () => {
  const names = "import('podstripe-node').then((module) => console.log(Object.keys(module).join()))";
  const [native, wasm] = await Promise.all(
    [whole, without].map((folder) => run(process.execPath, ["-e", names], folder)),
  );
  assert.equal(native, wasm);
});

/** The project with an addon that is no library. */
async function broken() {
  const folder = await project("podstripe", "podstripe-node", ADDON);
  const addon = join(folder, "node_modules", ADDON);
  const [file] = (await readdir(addon)).filter((name) => name.endsWith(".node"));
  await writeFile(join(addon, file), "not a library");
  return folder;
}

test("an addon that does not load is the reason too, and without WebAssembly the error names both", async () => {
  const folder = await broken();
  const { engine, code, reason, warnings } = await loaded(folder);
  assert.deepEqual([engine, code, warnings.length], ["wasm", "ERR_DLOPEN_FAILED", 1]);
  assert.ok(warnings[0].endsWith(reason));

  await rm(join(folder, "node_modules/podstripe"), { recursive: true });
  await assert.rejects(loaded(folder), ({ stderr }) => {
    const [message] = stderr.match(/AggregateError: .*/);
    assert.ok(message.includes(reason) && message.includes("Cannot find module 'podstripe'"), message);
    return true;
  });
});
