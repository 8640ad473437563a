// Prints the CPU milliseconds of the calls of tests/bench/chain.py in WebAssembly: node chain.mjs SNAPSHOT ROUNDS
import { readFileSync } from "node:fs";

import { packageFile } from "../../js/data.mjs";

const [snapshot, rounds] = process.argv.slice(2);
const { load } = await import(packageFile("podstripe/node.js"));

function round() {
  const times = {};
  function timed(name, call) {
    const start = process.cpuUsage();
    const result = call();
    const { user, system } = process.cpuUsage(start);
    times[name] = (user + system) / 1000;
    return result;
  }
  const cluster = timed("load", () =>
    load(readFileSync(snapshot, "utf8"), { canary: { pod: "canary", interval: 10 } }),
  );
  const planned = timed("isolate", () => cluster.isolate());
  timed("after", () => cluster.after(planned));
  timed("save_plan", () => cluster.savePlan(planned));
  timed("rollback", () => cluster.rollback(planned));
  return times;
}

process.stdout.write(JSON.stringify(Array.from({ length: Number(rounds) }, round)));
