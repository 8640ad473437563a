// Where the tarballs are, and empty projects to install them into.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { cp, mkdir, mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

import { platform } from "../../../bindings-node/js/platform.js";

const here = fileURLToPath(new URL(".", import.meta.url));
const dist = process.env.DIST ?? join(here, "../../../dist");

export const VERSION = execFileSync(join(here, "../../../tools/version"), { encoding: "utf8" }).trim();
/** The package with the native addon for this machine. */
export const ADDON = `podstripe-node-${platform()}`;
export const PACKAGES = ["podstripe", "podstripe-node"];
export const tarball = (name) => join(dist, `${name}-${VERSION}.tgz`);
/** A program of the pinned tools, to be run by Node. */
export const tool = (path) => join(here, "node_modules", path);

/** What a program printed; if it failed, that is the message of the error. */
export async function run(command, args, cwd, env = process.env) {
  try {
    return (await promisify(execFile)(command, args, { cwd, env, maxBuffer: 1 << 26 })).stdout;
  } catch ({ code, stdout, stderr }) {
    throw new Error(`${command} ${args.join(" ")}: ${code}\n${stdout}${stderr}`);
  }
}

/** An empty folder, gone when the tests of the file that asked for it are through. */
export async function temporary(parent = tmpdir()) {
  const folder = await mkdtemp(join(parent, "podstripe-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** A folder in which these packages are installed from their tarballs. */
async function installed(folder, names) {
  await writeFile(join(folder, "package.json"), JSON.stringify({ name: "empty", private: true }));
  // Offline, and with a cache of its own: there is nothing to fetch.
  const quiet = [
    "--offline",
    "--no-audit",
    "--no-fund",
    "--no-package-lock",
    "--loglevel=error",
    "--cache",
    join(folder, ".cache"),
  ];
  await run("npm", ["install", ...quiet, ...names.map(tarball)], folder);
  return folder;
}

/** A project with these packages and the programs of `project/`. */
export async function project(...names) {
  const folder = await installed(await temporary(), names);
  await cp(join(here, "project"), folder, { recursive: true });
  return folder;
}

/** The project of `frameworks/` with these packages, in a folder from which the pinned framework is found, too. */
export async function framework(name, ...names) {
  await mkdir(join(here, "installed"), { recursive: true });
  const folder = await installed(await temporary(join(here, "installed")), names);
  await cp(join(here, "frameworks", name), folder, { recursive: true });
  await cp(join(here, "project/example.mjs"), join(folder, "example.mjs"));
  return folder;
}

/** A folder with these packages but not their dependencies: Lit, React and Vue resolve to the pinned ones. */
export async function unpacked(...names) {
  await mkdir(join(here, "installed"), { recursive: true });
  const root = await temporary(join(here, "installed"));
  return unpackInto(root, ...names);
}

/** Adds packages to a project in `installed/`, without their dependencies. */
export async function unpackInto(root, ...names) {
  for (const name of names) {
    const folder = join(root, "node_modules", name);
    await mkdir(folder, { recursive: true });
    await run("tar", ["-xzf", tarball(name), "-C", folder, "--strip-components=1"]);
  }
  return root;
}

/** Returns the first code block in this language that contains `text`, from the README of an installed package. */
export async function example(folder, name, language, text = "") {
  const readme = await readFile(join(folder, "node_modules", name, "README.md"), "utf8");
  const blocks = readme.matchAll(new RegExp(`\`\`\`${language}\n(.*?)\`\`\``, "gs"));
  return Array.from(blocks, ([, code]) => code).find((code) => code.includes(text));
}

/** What Node places there: the text that all others are held to. */
export const placedByNode = (folder) => run(process.execPath, ["-e", PLACE], folder);
const PLACE = `Promise.all([import("podstripe"), import("./example.mjs")]).then(([{ placeJson }, { request }]) =>
  process.stdout.write(placeJson(request)))`;

/** Holds the JSON text of a placement of the example to what is known of it. */
export function check(text) {
  const { seed, topics } = JSON.parse(text);
  assert.equal(seed, "42");
  assert.equal(topics[0].replicas.length, 20);
  topics[0].replicas.forEach((replicas, partition) => {
    const canary = partition % 10 === 9;
    assert.deepEqual(
      replicas.filter((id) => id > 3 === canary),
      replicas,
      `partition ${partition}`,
    );
  });
  assert.deepEqual(topics[0].replicas[19], [6, 4, 5]);
}

export const manifest = async (folder, name) =>
  JSON.parse(await readFile(join(folder, "node_modules", name, "package.json"), "utf8"));
