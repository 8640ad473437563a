// Loads each list of inputs on standard input, and prints the results of calls as JSON: consoles.mjs PACKAGE CALLS
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const packages = process.env.PACKAGES ?? join(import.meta.dirname, "../../target/npm/node_modules");
const [name, calls] = process.argv.slice(2);
const { load } = createRequire(join(packages, "../routes.js"))(name);

const results = JSON.parse(readFileSync(0, "utf8")).map((inputs) => {
  const cluster = load(inputs);
  return JSON.parse(calls).map(([method, ...values]) => cluster[method](...values));
});
process.stdout.write(JSON.stringify(results));
