// Prints the result of each call of a cluster's method, as JSON: short_forms.mjs PACKAGE CASES
import { createRequire } from "node:module";
import { join } from "node:path";

const packages = process.env.PACKAGES ?? join(import.meta.dirname, "../../target/npm/node_modules");
const [name, cases] = process.argv.slice(2);
const { load } = createRequire(join(packages, "../short-forms.js"))(name);
const { snapshot, calls } = JSON.parse(cases, (_, value) => (value?.set ? new Set(value.set) : value));

const cluster = await load(snapshot);
async function resultOf([method, positional, options]) {
  if (method === "load") return JSON.parse(await (await load(snapshot, ...positional, options)).toJson());
  return cluster[method](...positional, options);
}

const results = [];
for (const call of calls) results.push(await resultOf(call).catch((error) => ({ error: error.code ?? error.message })));
process.stdout.write(JSON.stringify(results));
