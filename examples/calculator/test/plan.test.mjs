// The plan and the roll-out of a subject: what the page says is what the command answers for the same files.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { convert, parse, place, readBrokers, toReassignmentJson } from "podstripe";
import { createServer } from "vite";
import { data, inRepository } from "./page.mjs";

const OPTIONS = { throttle: "1000000", perBroker: 2, partial: false, internalTopics: false };
const quiet = () => undefined;

let server, modules, folder;
before(async () => {
  folder = mkdtempSync(join(tmpdir(), "podstripe-"));
  const root = inRepository("examples/calculator");
  server = await createServer({
    root,
    configFile: false,
    logLevel: "error",
    server: { middlewareMode: true, ws: false },
  });
  const of = (name) => server.ssrLoadModule(`/src/${name}.ts`);
  const names = ["plan", "planned", "rollout", "commands", "words"];
  modules = Object.assign({}, ...(await Promise.all(names.map(of))));
});
after(async () => {
  await server?.close();
  rmSync(folder, { recursive: true });
});

const SIX = { folder: "kafka-4.4", pods: "plan-costs/pods.json" };
const samples = [
  ...["describe", "describe-brokers-down", "describe-reassigning", "describe-under-min-isr"].map((name) => ({
    ...{ ...SIX, name, interval: 3, text: () => data(`kafka-4.4/${name}.txt`) },
  })),
  { ...SIX, name: "sizes", interval: 3, text: () => data("kafka-4.4/describe.txt"), sizes: "kafka-4.4/log-dirs.txt" },
  { ...SIX, name: "empty canary", interval: 30, text: () => data("kafka-4.4/describe.txt") },
  { folder: "fleet-30", pods: "fleet-30/pods.json", name: "fleet-30", interval: 10, text: fleet },
];

/** Topics of the 30 brokers as Kafka places them without pods. */
function fleet() {
  const { brokers } = readBrokers(data("fleet-30/list-endpoints.txt"));
  const topics = Object.entries({ orders: 120, clicks: 300, audit: 12 }).map(([name, partitions]) => {
    return { name, partitions, replicationFactor: 3 };
  });
  return convert(toReassignmentJson(place({ brokers, topics, seed: 7 })), "describe");
}

/** A sample as the page has it, and as options of the command. */
function given({ folder: cluster, pods, interval, name, text, sizes }) {
  const [listing, current] = [`${cluster}/list-endpoints.txt`, join(folder, `${name}.txt`)];
  writeFileSync(current, text());
  const subject = {
    name,
    brokers: readBrokers(data(listing), { pods: data(pods) }).brokers,
    topics: parse(text()).topics,
    sizes: sizes ? data(sizes) : "",
    canary: { pod: "canary", interval },
    minIsr: 2,
  };
  const file = (path) => inRepository(`examples/data/${path}`);
  const options = ["--brokers", file(listing), "--pods", file(pods), "--current", current];
  options.push("--canary-name", "canary", "--canary-interval", interval);
  return { subject, options, sized: sizes ? ["--log-dirs", file(sizes)] : [] };
}

/** What the command prints; findings are no failure. */
function command(...options) {
  const { status, stdout, stderr } = spawnSync(
    inRepository(".venv/bin/python"),
    ["-m", "podstripe", ...options.map(String)],
    { encoding: "utf8", maxBuffer: 1 << 28, env: { ...process.env, COLUMNS: "200" } },
  );
  assert.ok(status === 0 || status === 1, stderr);
  return stdout;
}

for (const sample of samples) {
  test(`${sample.name}: the plan, its costs and its batches`, async () => {
    const { subject, options, sized } = given(sample);
    const answer = modules.planOf(subject, OPTIONS, quiet);
    const expected = JSON.parse(command("isolate", ...options, ...sized, "--json"));
    for (const name of ["findings", "remaining"]) assert.deepEqual(answer[name], expected[name], name);
    const { isolation } = JSON.parse(command("audit", ...options, "--json"));
    const { part, whole } = isolation.partitions;
    assert.deepEqual(answer.isolated, { part, whole });
    const { moves } = answer;
    assert.equal(moves === undefined, expected.plan.partitions.length === 0);
    if (!moves) return;
    assert.deepEqual(moves.summary, expected.summary);
    for (const [name, option] of [
      ["plan", "--reassignment-json"],
      ["rollback", "--rollback-json"],
    ]) {
      assert.equal(await moves[name].text(), command("isolate", ...options, ...sized, option));
    }

    const plan = join(folder, "plan.json");
    writeFileSync(plan, await moves.plan.text());
    const costs = JSON.parse(
      command("impact", plan, ...options, ...sized, "--throttle", 1e6, "--min-insync-replicas", 2, "--json"),
    );
    for (const name of ["leaders", "time", "exposure", "unfinished"]) {
      assert.deepEqual(moves.costs[name], costs[name], name);
    }
    assert.deepEqual(moves.costs.checked.findings, costs.findings);
    assert.equal(moves.costs.bytes, costs.bytes.fullLocal);
    assert.equal(moves.costs.moves.replicaAdds, costs.moves.replicaAdds);

    const { batches } = JSON.parse(
      command("batches", plan, ...options, ...sized, "--throttle", 1e6, "--max-moves-per-broker", 2, "--json"),
    );
    assert.deepEqual(
      await Promise.all(
        moves.batches.map(async (batch) => {
          return { ...batch, plan: await batch.plan.text(), rollback: await batch.rollback.text() };
        }),
      ),
      batches.map(({ plan, rollback, replicasAdded: replicas, bytes, seconds }) => {
        const texts = { plan: `${JSON.stringify(plan)}\n`, rollback: `${JSON.stringify(rollback)}\n` };
        return { partitions: plan.partitions.length, replicas, bytes, seconds, ...texts };
      }),
    );

    const changed = moves.topics.reduce((sum, { partitions }) => sum + partitions, 0);
    assert.equal(changed, expected.plan.partitions.length);
    // Once it is executed there is nothing left that it could mend.
    const then = modules.planOf({ ...subject, topics: modules.planned(subject.topics, expected.plan) }, OPTIONS, quiet);
    assert.equal(then.moves, undefined);
  });

  test(`${sample.name}: the roll-out, and what each step can reach`, () => {
    const { subject, options } = given(sample);
    const { steps, isolated: _isolated, subject: _subject, ...answer } = modules.rolloutOf(subject, 2, quiet);
    const minIsr = ["--min-insync-replicas", 2];
    // The notes are about the text, and said where it is pasted.
    const { notes: _notes, ...expected } = JSON.parse(
      command("rollout", ...options, ...minIsr, "--at-once", 2, "--json"),
    );
    assert.deepEqual(
      { ...answer, steps: steps.map(({ meanwhile: _meanwhile, soFar: _soFar, ...step }) => step) },
      expected,
    );
    const at = Math.floor(steps.length / 2);
    const renewed = steps.slice(0, at + 1).flatMap(({ brokers }) => brokers);
    for (const [reach, brokers] of [
      [steps[at].meanwhile, steps[at].brokers],
      [steps[at].soFar, renewed],
    ]) {
      const radius = ["blast-radius", ...options, ...minIsr, "--broker-list", brokers.join(","), "--json"];
      const { hosted, belowMinIsr, offline } = JSON.parse(command(...radius)).radius;
      assert.deepEqual(reach, { hosted, belowMinIsr, offline });
    }
  });
}

test("the commands are those that podstripe prints", () => {
  const { options } = given(samples[0]);
  const printed = command("isolate", ...options, "--throttle", 5e6)
    .split("\n")
    .map((line) => line.trimEnd());
  for (const { label, text } of modules.commandsOf("plan.json", "rollback.json", "5000000")) {
    const at = printed.findIndex((line) => line.trimStart().startsWith(`${label} `));
    const lines = printed.slice(at, at + text.split("\n").length).map((line) => line.slice(11));
    assert.equal(lines.join("\n"), text);
  }
});

test("minimum times are said as the command says them", () => {
  const seconds = [0, 59, 60, 61, 3599, 3600, 3660, 86_399, 86_400, 90_000, 1_000_000];
  const script =
    "import sys; from podstripe.cli.reports.impact import timed; print(*[timed(int(s)) for s in sys.argv[1:]], sep='\\n')";
  const expected = execFileSync(inRepository(".venv/bin/python"), ["-c", script, ...seconds.map(String)], {
    encoding: "utf8",
  });
  assert.deepEqual(seconds.map(modules.timed), expected.trim().split("\n"));
});
