// `podstripe/create` gives the same bytes and errors as the full entry, and names that entry for all else.
import assert from "node:assert/strict";
import { test } from "node:test";

import { brokerLists } from "./contract/broker-lists.mjs";
import { data, packageFile, read } from "./data.mjs";
import { largeCluster } from "./large-cluster.mjs";

const light = await import(packageFile("podstripe/create/node.js"));
const full = await import(packageFile("podstripe/node.js"));

const FULL_ENTRY = /import from "podstripe"/;
const TOPIC = { name: "new", partitions: 12, replicationFactor: 3 };

/** Returns the JSON of a call's result, or of its error. */
function outcome(call) {
  try {
    return JSON.stringify(call());
  } catch (error) {
    if (!(error instanceof full.PlacementError)) throw error;
    return `${error.code}: ${error.message}`;
  }
}

/** Asserts that both entries agree, and returns what they say. */
function agreed(call) {
  const expected = outcome(() => call(full));
  assert.equal(
    outcome(() => call(light)),
    expected,
  );
  return expected;
}

/** Returns a generated snapshot with pods, and with a stopped broker for every third seed. */
function generated(seed) {
  const snapshot = JSON.parse(largeCluster(full.place, { brokers: 9 + 3 * seed, topics: 5 + seed }));
  for (const broker of snapshot.brokers) broker.pod = broker.id < 3 ? "canary" : "stable";
  snapshot.brokers.at(-1).fenced = seed % 3 === 2;
  return snapshot;
}

test("generated clusters give the same results", () => {
  const verdicts = new Set();
  for (let seed = 0; seed < 6; seed += 1) {
    const snapshot = generated(seed);
    const input = seed % 2 === 0 ? snapshot : JSON.stringify(snapshot);
    const canary = { pod: "canary", interval: 3 + seed };
    const clusters = new Map([light, full].map((api) => [api, api.load(input, { canary })]));
    agreed((api) => [clusters.get(api).summary, clusters.get(api).topics, clusters.get(api).toJson()]);
    for (const options of [{ seed }, { seed, balance: true }, { seed, balance: true, excludeBrokers: [4] }]) {
      const text = agreed((api) => {
        const cluster = clusters.get(api);
        const placed = cluster.place([{ ...TOPIC, configs: { "retention.ms": seed === 4 ? "7d" : 1 } }], options);
        const later = cluster.after(placed);
        const grown = later.addPartitions(snapshot.topics[0].name, 7, options);
        const exported = outcome(() => api.toClientCall(placed, "kafkajs", "createTopics"));
        assert.match(exported, seed === 4 ? /^EXPORT_REFUSED: .*"7d"/ : /^\{/);
        const calls = [
          exported,
          api.toClientCall(placed, "kafkajs", "createTopics", { allowErrors: true }),
          api.toClientCall(JSON.stringify(grown), "kafkajs", "createPartitions"),
        ];
        return { placed, grown, calls, later };
      });
      assert.match(text, /^\{/);
      verdicts.add(JSON.parse(text).placed.verdict);
    }
  }
  assert.deepEqual([...verdicts].sort(), ["findings", "fine"]);
});

test("a client's metadata gives the same results, as objects and as JSON", () => {
  const brokers = [1, 2, 3, 4].map((nodeId) => ({ nodeId, host: "k", port: 9092 }));
  const partitions = [{ partitionErrorCode: 0, partitionId: 0, leader: 1, replicas: [1, 2], isr: [1, 2] }];
  const inputs = [{ brokers, controller: 1, clusterId: "c" }, { topics: [{ name: "orders", partitions }] }];
  const options = {
    racks: { a: [1, 3], b: [2, 4] },
    pods: '{"canary": [3, 4], "stable": [1, 2]}',
    canary: { pod: "canary", interval: 2 },
  };
  for (const given of [inputs, inputs.map((input) => JSON.stringify(input))]) {
    const grown = agreed((api) => api.load(given, options).addPartitions("orders", 1, { seed: 1 }));
    assert.deepEqual(JSON.parse(grown).topics[0].replicas[0].toSorted(), [3, 4]);
  }
});

test("the recorded answers and bad inputs are the same, or name the full entry", () => {
  const { answers, table } = data("wasm");
  let compared = 0;
  for (const row of [...answers, ...table].filter((it) => it.call in light)) {
    const given = row.arguments ?? [row.request];
    // Each entry would draw a seed of its own.
    if (row.call === "place" && given[0]?.topics && (given[0].seed ?? null) === null) continue;
    const [own, expected] = [light, full].map((api) => outcome(() => api[row.call](...given)));
    if (FULL_ENTRY.test(own)) continue;
    assert.equal(own, expected, row.name);
    compared += 1;
  }
  assert.ok(compared >= 100, `${compared} rows`);
});

test("the verdict of a bare request is the same", () => {
  const request = { brokers: generated(0).brokers, topics: [TOPIC], seed: 1 };
  const { verdict, findings } = light.place(request);
  assert.deepEqual([verdict, findings.map(({ code }) => code)], ["findings", ["PODS_WITHOUT_RULE"]]);
  assert.equal(light.place({ ...request, canary: { pod: "canary", interval: 3 } }).verdict, "fine");
  agreed((api) => api.place(request).notChecked);
  agreed((api) => [...api.placeFlat({ ...request, balance: true }).topics[0].replicas]);
});

test("other input and other calls name the full entry", () => {
  const snapshot = generated(0);
  const cluster = light.load(snapshot);
  for (const call of [
    () => light.load("Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1"),
    () => light.load([snapshot, 'canary-pod = "canary"']),
    () => light.load("brokers:\n  - id: 1\n"),
    () => light.load(snapshot, { pods: "broker,pod\n1,canary\n" }),
    () => cluster.place("- {name: t, partitions: 1, replicas: 1}"),
    () => cluster.drain([1]),
    () => cluster.audit(),
    () => cluster.adopt({}),
    () => cluster.addBrokers(1),
    () => cluster.replicas,
  ]) {
    assert.throws(call, (error) => error instanceof full.PlacementError && FULL_ENTRY.test(error.message), `${call}`);
  }
  assert.throws(() => light.load('{"brokers": [}'), /not valid JSON/);
});

test("a cluster passes from one entry to the other", () => {
  const options = { canary: { pod: "canary", interval: 5 } };
  const [own, other] = [light, full].map((api) => api.load(generated(0), options));
  assert.deepEqual(full.load(own).audit(), other.audit());
  assert.equal(light.load(other).toJson(), own.toJson());
});

for (const [name, check] of Object.entries(brokerLists(light))) test(name, check);

test("it exports what it declares", () => {
  const types = read("bindings-wasm/js/create/index.d.ts");
  const declared = [.../^export \{([^}]*)\} from/m.exec(types)[1].match(/\w+/g), "load"];
  assert.deepEqual(Object.keys(light).sort(), declared.sort());
});

test("an input in place of the options is told to go in a list", () => {
  assert.throws(() => light.load([{ id: 1 }], { topics: [] }), /load\(\[brokers, topics\]\)/);
});
