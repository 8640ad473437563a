// Runs the expressions of ways.py, from standard input, in a JavaScript package: evaluate.mjs PACKAGE
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const packages = process.env.PACKAGES ?? join(import.meta.dirname, "../../target/npm/node_modules");
const podstripe = createRequire(join(packages, "../evaluate.js"))(process.argv[2]);

const FUNCTIONS = {
  load: podstripe.load,
  parse: podstripe.parse,
  parseToText: (text) => JSON.stringify(podstripe.parse(text)),
  decode: JSON.parse,
  merge: (inputs) => podstripe.merge({ inputs }),
  snapshot: podstripe.snapshot,
  toJson: (cluster) => cluster.toJson(),
  copy: (cluster) => podstripe.load(structuredClone(cluster)),
};

function evaluate(value, source) {
  const inner = (item) => evaluate(item, source);
  if (Array.isArray(value)) return value.map(inner);
  if (value === null || typeof value !== "object") return value;
  if (value.$call) return FUNCTIONS[value.$call[0]](...value.$call.slice(1).map(inner));
  if (value.$source) return inner(source);
  if (value.$object) return inner(value.$object);
  if (value.$map) return new Map(inner(value.$map));
  if (value.$bigint) return BigInt(value.$bigint);
  if (value.$undefined) return undefined;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, inner(item)]));
}

function observe(way, source) {
  try {
    const cluster = evaluate(way, source);
    return { snapshot: JSON.parse(cluster.toJson()), notes: cluster.notes.map((note) => note.code) };
  } catch (error) {
    if (error.name !== "PlacementError") throw error;
    return { error: error.message };
  }
}

const each = (object, change) => Object.fromEntries(Object.entries(object).map(([name, it]) => [name, change(it)]));
const cells = JSON.parse(readFileSync(0, "utf8"));
process.stdout.write(JSON.stringify(each(cells, ({ source, ways }) => each(ways, (way) => observe(way, source)))));
