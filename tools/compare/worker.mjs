// @ts-check
// Runs library calls with a build of the Node addon: node worker.mjs PACKAGE_FOLDER JOBS REPLIES
// Both files have one JSON value per line.
import { readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

/** The code of an exception that is not one of podstripe's errors, as in worker.py. */
const CRASHED = 70;

const [folder, jobs, replies] = process.argv.slice(2);
const entry = createRequire(`${folder}/package.json`).resolve("podstripe-node");
const { load, PlacementError } = await import(pathToFileURL(entry).href);

/** @param {{ cluster: string, method: string, arguments?: unknown[], options: Record<string, unknown> }} job */
function run({ cluster, method, arguments: positional = [], options }) {
  try {
    return { output: JSON.stringify(load(readFileSync(cluster, "utf8"))[method](...positional, options)) };
  } catch (error) {
    return { code: error instanceof PlacementError ? undefined : CRASHED, error: String(error) };
  }
}

const lines = readFileSync(jobs, "utf8").split("\n").filter(Boolean);
writeFileSync(replies, lines.map((line) => `${JSON.stringify(run(JSON.parse(line)))}\n`).join(""));
