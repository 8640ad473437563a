// The headline and the sentence below it must not look calmer than the risks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "podstripe";
import { ask, loaded, page, snapshot, stateOf } from "../support/model.mjs";

const { newChange } = page;
const TEXT = snapshot();
const { brokers: BROKERS, topics: TOPICS, logDirs: LOG_DIRS } = JSON.parse(TEXT);
const RACK = BROKERS.filter(({ rack }) => rack === BROKERS[0].rack).map(({ id }) => id);

/** A cluster with a warning that no change affects. */
const WARNED = JSON.stringify({
  ...JSON.parse(TEXT),
  topics: TOPICS.map((topic, at) => (at === 0 ? { ...topic, configs: { "min.insync.replicas": "3" } } : topic)),
});

/** Returns the topics as `kafka-topics --describe` lists them. */
const described = (topics) =>
  topics
    .flatMap(({ name, partitions }) => [
      `Topic: ${name}\tPartitionCount: ${partitions.length}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2`,
      ...partitions.map(
        ({ partition, replicas }) =>
          `\tTopic: ${name}\tPartition: ${partition}\tLeader: ${replicas[0]}\tReplicas: ${replicas}\tIsr: ${replicas}`,
      ),
    ])
    .join("\n");

const summaryOf = (texts, ...changes) => ask("summary", stateOf(loaded(...texts), changes));

test("a warning that a change causes comes before one that the cluster already has", async () => {
  const retired = await summaryOf([WARNED], newChange("retire", { brokers: RACK }));
  assert.equal(retired.headline, "Change 1 has errors.");
  assert.match(retired.detail, /^Error: .*racks/);
  const misspelled = await summaryOf([WARNED], newChange("add", { rack: "nowhere" }));
  assert.match(misspelled.headline, /4 racks instead of 3/);
  assert.match(misspelled.detail, /^Warning in change 1: /);
  const harmless = await summaryOf([WARNED], newChange("add", { count: 3 }));
  assert.match(harmless.detail, /^A warning remains from today: .*min.insync.replicas is 3/);
});

test("topics that are newer than the list of brokers are reported as such", async () => {
  const grown = load(TEXT).addBrokers(3);
  const newer = described(grown.after(grown.fill([13, 14, 15])).topics);
  const texts = [JSON.stringify(BROKERS), newer];
  const today = await summaryOf(texts);
  assert.match(today.headline, /^Check the input\./);
  const after = await summaryOf(texts, newChange("add", { brokers: [13, 14, 15] }));
  for (const { detail } of [today, after]) assert.match(detail, /in sync on brokers 13, 14, 15, which the list/);
});

test("retiring a broker with logs of a topic that the listing lacks is an error", async () => {
  const texts = [JSON.stringify(BROKERS), described(TOPICS.slice(1)), JSON.stringify(LOG_DIRS)];
  const { detail } = await summaryOf(texts, newChange("retire", { brokers: [1] }));
  assert.ok(detail.startsWith(`Error: the listing lacks ${TOPICS[0].name},`), detail);
});

test("the headline names the change that copies, even if a later one moves nothing", async () => {
  const fill = newChange("add", { brokers: [1] });
  const uneven = load(TEXT)
    .after({ partitions: load(TEXT).drain([1]).plan.partitions })
    .toJson();
  const { headline } = await summaryOf([uneven], fill, newChange("retire", { brokers: [99] }));
  assert.match(headline, /^Change 1 reassigns \d+ partitions\.$/);
});

test("a failure names the partitions that it stops", async () => {
  const state = stateOf(loaded(WARNED));
  const { risks } = await ask("review", state, { failed: RACK });
  const [{ name, partitions }] = TOPICS;
  const named = risks.find(({ text }) => text.startsWith("rejecting writes")).text;
  assert.ok(named.includes(`: ${name}-0, ${name}-1,`) && named.endsWith(`and ${partitions.length - 10} more`), named);
});

test("a skipped line does not hide an offline partition", async () => {
  const listing = described(TOPICS).replace(/Leader: \d+/, "Leader: none");
  const { headline, detail } = await summaryOf([JSON.stringify(BROKERS), `some other line\n${listing}`]);
  assert.match(headline, /^Check the input\./);
  assert.match(detail, /skipped.* Error: .*offline/);
});

test("a leader canary shows today's share only on today's cluster", async () => {
  const leader = newChange("canary", { way: "leader" });
  const [alone] = (await summaryOf([TEXT], leader)).figures;
  const [later] = (await summaryOf([TEXT], newChange("add"), leader)).figures;
  assert.match(alone.before, /%$/);
  assert.deepEqual([later.label, later.before], [alone.label, null]);
});

test("a leader canary warns that it ignores the topics to keep out of a pod", async () => {
  const { topic } = load(TEXT).recommend().leaderCanary.partitions[0];
  const risksWith = async (name) => {
    const renamed = TEXT.replaceAll(JSON.stringify(topic), JSON.stringify(name));
    const change = newChange("canary", { way: "leader", exempt: { topics: [name], prefixes: [], internal: true } });
    return JSON.stringify((await ask("review", stateOf(loaded(renamed), [change]))).urgent);
  };
  assert.match(await risksWith("orders-eu"), /would lead orders-eu/);
  assert.match(await risksWith("_orders"), /would lead _orders/);
  // Core keeps the topics of shared services away from a leader canary.
  for (const name of ["_schemas", "connect-offsets"]) assert.doesNotMatch(await risksWith(name), /apply only to a pod/);
});
