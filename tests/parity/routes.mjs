// Prints the result of each call by each route, as JSON: routes.mjs PACKAGE FOLDER CALLS
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";

const packages = process.env.PACKAGES ?? join(import.meta.dirname, "../../target/npm/node_modules");
const [name, folder, calls] = process.argv.slice(2);
const podstripe = createRequire(join(packages, "../routes.js"))(name);
const file = (name) => readFileSync(join(folder, name));

const [snapshot, pods] = [file("snapshot.json"), file("pods.json")];
const files = { brokers: file("brokers.json"), current: file("describe.txt"), logDirs: file("log-dirs.txt") };
const canary = { pod: "canary", interval: 4 };
const { brokers } = podstripe.readBrokers(files.brokers, { pods });
const clusters = {
  "object, snapshot": podstripe.load(snapshot, { pods, canary }),
  "object, files": podstripe.load(Object.values(files), { pods, canary }),
};
const pieces = {
  "function, snapshot": { brokers, current: snapshot, canary },
  "function, files": { ...files, brokers, canary },
};

const results = {};
for (const [call, { first, options, takes }] of Object.entries(JSON.parse(calls))) {
  const given = { ...options, ...(first === "plan" && { plan: file("plan.json") }) };
  const { [first]: argument, ...rest } = given;
  results[call] = {};
  for (const [route, cluster] of Object.entries(clusters)) {
    results[call][`${name}, ${route}`] = first ? cluster[call](argument, rest) : cluster[call](rest);
  }
  for (const [route, facts] of Object.entries(pieces)) {
    const own = Object.entries(facts).filter(([field]) => takes.includes(field));
    results[call][`${name}, ${route}`] = podstripe[call]({ ...Object.fromEntries(own), ...given });
  }
}
process.stdout.write(JSON.stringify(results));
