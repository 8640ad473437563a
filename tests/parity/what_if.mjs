// Prints the results of calls on what-if clusters, as JSON: what_if.mjs PACKAGE FOLDER CASES CALLS
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const packages = process.env.PACKAGES ?? join(import.meta.dirname, "../../target/npm/node_modules");
const [name, folder, cases, calls] = process.argv.slice(2);
const podstripe = createRequire(join(packages, "../routes.js"))(name);
const file = (name) => readFileSync(join(folder, name));

const options = { pods: file("pods.json"), canary: { pod: "canary", interval: 4 } };
const cluster = await podstripe.load(file("snapshot.json"), options);
const results = {};
for (const [label, [method, ...values]] of Object.entries(JSON.parse(cases))) {
  const changed = await cluster[method](...values);
  results[label] = { partitions: await changed.partitions, replicas: await changed.replicas };
  for (const [call, request] of Object.entries(JSON.parse(calls))) results[label][call] = await changed[call](request);
}
process.stdout.write(JSON.stringify(results));
