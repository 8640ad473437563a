// `podstripe/kafka` on failures that a live cluster does not produce on demand. tests/live/test_node.py has real clients.
import assert from "node:assert/strict";
import { getEventListeners } from "node:events";
import { test } from "node:test";

import { packageFile } from "./data.mjs";

const { create, load, read } = await import(packageFile("podstripe/kafka/index.js"));
const { RuleLog } = await import(packageFile("podstripe/kafka/rule-log.js"));

const failure = (code) => Object.assign(new Error("wrapped"), { cause: Object.assign(new Error("cause"), { code }) });
const never = () => new Promise(() => {});

/** Returns an admin client of kafkajs for an empty cluster. */
function admin(overrides = {}) {
  const topics = [];
  const rack = (name) => ({ configName: "broker.rack", configValue: `rack-${name}`, isSensitive: false });
  return {
    describeCluster: async () => ({
      clusterId: "c",
      brokers: [1, 2, 3].map((nodeId) => ({ nodeId, host: "h", port: 1 })),
    }),
    async fetchTopicMetadata({ topics: [name] = [] } = {}) {
      const found = topics.filter((topic) => name === undefined || topic.name === name);
      if (name !== undefined && found.length === 0) throw failure(3);
      return { topics: found };
    },
    describeConfigs: async ({ resources }) => ({
      resources: resources.map(({ type, name }) => ({
        resourceType: type,
        resourceName: name,
        configEntries: [rack(name)],
      })),
    }),
    listPartitionReassignments: async () => ({ topics: [] }),
    listGroups: async () => ({ groups: [] }),
    async createTopics({ topics: [{ topic, replicaAssignment }] }) {
      const partitions = replicaAssignment.map((row) => ({ ...row, leader: row.replicas[0], isr: row.replicas }));
      return topics.push({ name: topic, partitions }) > 0;
    },
    ...overrides,
  };
}

const placed = (cluster, ...names) =>
  cluster.place(names.map((name) => ({ name, partitions: 2, replicationFactor: 2 })));
const statuses = ({ topics }) => topics.map(({ status }) => status);

test("a wrong client or option is named", async () => {
  await assert.rejects(read({}), /^TypeError: admin: expected/);
  await assert.rejects(read(admin(), { consumer: {} }), /^TypeError: consumer: expected/);
  await assert.rejects(read(admin(), { parts: ["log_dirs"] }), /^TypeError: parts: expected/);
  await assert.rejects(read(admin(), { timeout: "5s" }), /^TypeError: timeout: expected/);
  await assert.rejects(read(admin(), { pods: {} }), /^TypeError: pods: there is no such option/);
  await assert.rejects(load(admin(), { podz: {} }), { code: "INVALID_REQUEST" });
  await assert.rejects(create(admin(), { partitions: [] }), /only apply moves replicas/);
});

test("a read ends on its signal or its time limit, and leaves no listener", async () => {
  const controller = new AbortController();
  await read(admin(), { signal: controller.signal });
  assert.equal(getEventListeners(controller.signal, "abort").length, 0);
  const listGroups = () => {
    controller.abort(new RangeError("mine"));
    return never();
  };
  await assert.rejects(read(admin({ listGroups }), { signal: controller.signal }), RangeError);
  await assert.rejects(read(admin({ describeCluster: never }), { timeout: 1 }), { code: "NO_RESPONSE" });
});

test("racks that kafkajs may not read must be given before anything is created", async () => {
  const client = admin({ describeConfigs: () => Promise.reject(failure(31)) });
  const blind = await load(client);
  assert.match(blind.notes.map(({ message }) => message).join(), /as the option racks/);
  assert.throws(() => placed(blind, "a"), { name: "PlacementError", code: "RACKS_UNKNOWN" });
  const rackless = blind.place({ name: "a", partitions: 2, replicationFactor: 2 }, { requireRacks: false });
  await assert.rejects(create(client, rackless), { name: "ClusterError", code: "RACKS_UNKNOWN" });
  const cluster = await load(client, { racks: { 1: "a", 2: "b", 3: "c" } });
  assert.doesNotMatch(cluster.notes.map(({ message }) => message).join(), /option racks/);
  assert.deepEqual(statuses(await create(client, placed(cluster, "a"))), ["created"]);
});

test("a creation without a response is unknown, and stops the later ones", async () => {
  const results = [
    () => Promise.reject(failure(40)),
    () => Promise.reject(failure(44)),
    () => Promise.reject(new Error("reset")),
  ];
  const client = admin({ createTopics: () => results.shift()() });
  const error = await create(client, placed(await load(client), "a", "b", "c", "d")).then(assert.fail, (it) => it);
  assert.deepEqual([error.name, error.code], ["ClusterError", "CREATION_FAILED"]);
  assert.equal(error.message, "Topic a failed, and so did 3 more: cause");
  const creation = error.result;
  assert.deepEqual([creation.ok, ...statuses(creation)], [false, "failed", "failed", "unknown", "failed"]);
  assert.match(creation.topics[3].error, /^not attempted/);
});

test("a topic that a lagging broker did not show is unchanged, if it is the placement's own", async () => {
  const client = admin();
  const { createTopics } = client;
  client.createTopics = async ({ topics: [topic] }) => {
    const replicaAssignment = topic.topic === "own" ? topic.replicaAssignment : [{ partition: 0, replicas: [1] }];
    return !(await createTopics({ topics: [{ ...topic, replicaAssignment }] }));
  };
  const creation = await create(client, placed(await load(client), "own", "other"), { throwErrors: false });
  assert.deepEqual(statuses(creation), ["unchanged", "failed"]);
});

test("cancelling a creation keeps the outcomes so far", async () => {
  const [controller, client] = [new AbortController(), admin()];
  const { createTopics } = client;
  client.createTopics = (request) =>
    request.topics[0].topic === "a" ? createTopics(request) : (controller.abort(), never());
  const options = { signal: controller.signal, throwErrors: false };
  const creation = await create(client, placed(await load(client), "a", "b", "c"), options);
  assert.deepEqual(statuses(creation), ["created", "unknown", "failed"]);
});

test("the rule's log keeps the latest record of each key, within its limits", () => {
  const log = new RuleLog();
  const add = (offset, key, value) => log.add(BigInt(offset), Buffer.from(key), value && Buffer.from(value));
  for (const record of [
    [0, "a", "1"],
    [1, "b", "2"],
    [2, "a", [0x22, 0xff, 0x22]],
    [3, "b", null],
    [1, "b", "2"],
  ])
    add(...record);
  assert.deepEqual(log.asRequest(), { records: [{ offset: 2n, key: "a", value: "\\x22ff22" }], end: 4n });
  assert.throws(() => Array.from({ length: 10_001 }, (_, at) => add(4 + at, `${at}`, "x")), /over 10000 keys/);
});

test("create rejects another cluster's placement, and fails a topic without partitions", async () => {
  const own = admin();
  const cluster = await load(own);
  const other = admin({ describeCluster: async () => ({ ...(await own.describeCluster()), clusterId: "other" }) });
  await assert.rejects(create(other, placed(cluster, "a")), (error) => {
    assert.deepEqual([error.code, error.findings[0].code], ["WRONG_CLUSTER", "WRONG_CLUSTER"]);
    return true;
  });
  const nothing = cluster.place([{ name: "a", partitions: 0, replicationFactor: 3 }]);
  const empty = await create(own, nothing, { throwErrors: false });
  assert.deepEqual([empty.ok, empty.topics[0].status], [false, "failed"]);
});

test("a denied topic does not hide the configs of the others", async () => {
  const own = admin();
  await create(own, placed(await load(own), "a", "b", "c"));
  const describeConfigs = (request) =>
    request.resources.some(({ name }) => name === "b") ? Promise.reject(failure(29)) : own.describeConfigs(request);
  const { topics } = JSON.parse(await read({ ...own, describeConfigs }));
  assert.deepEqual(
    topics.map((it) => "configs" in it),
    [true, false, true],
  );
});

test("a connection fault does not suggest ignoring the rule", async () => {
  const own = admin();
  const fetchTopicMetadata = (request) =>
    request?.topics[0] === "__podstripe_rule"
      ? Promise.reject(new Error("connection closed"))
      : own.fetchTopicMetadata(request);
  await assert.rejects(
    create({ ...own, fetchTopicMetadata }, placed(await load(own), "a")),
    ({ message }) => message.includes("connection closed") && !message.includes("ignore"),
  );
});

/** Returns a client with the internals of @platformatic/kafka. Each broker's port is its newest version of Metadata. */
function platformatic(renamed) {
  const key = (name) => Symbol(`plt.kafka.base.${name === renamed ? "other" : name}`);
  const apis = key("apis");
  return {
    createTopics: never,
    [apis]: [],
    [key("getBootstrapConnection")]: (done) => done(null, { port: 12 }),
    [key("getConnection")]: (address, done) => done(null, address),
    [key("getApi")](name, done) {
      const version = this[apis].find((it) => it.name === name).maxVersion;
      done(null, {
        version,
        async: async ({ port }) => ({ version, apiKeys: [{ name: "Metadata", minVersion: 0, maxVersion: port }] }),
      });
    },
  };
}

test("each broker gets the request version that it supports", async () => {
  const { Wire } = await import(packageFile("podstripe/kafka/platformatic-wire.js"));
  const wire = new Wire(platformatic(), (request) => request());
  for (const port of [13, 9]) assert.equal((await wire.send("Metadata", [], { host: "h", port })).version, port);
});

test("a release with other internals fails at once, and says so", async () => {
  for (const name of ["apis", "getApi", "getBootstrapConnection"]) {
    await assert.rejects(read(platformatic(name)), {
      code: "UNSUPPORTED_CLIENT",
      message: new RegExp(`has no ${name}`),
    });
  }
});
