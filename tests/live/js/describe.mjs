// Prints the results of both Node admin clients, as tests/matrix stores them: describe.mjs BOOTSTRAP TOPIC
import "./clients.mjs";

const [bootstrap, topic] = process.argv.slice(2);
const brokers = bootstrap.split(",");
const [TOPIC, BROKER] = [2, 4];
const names = ["min.insync.replicas", "cleanup.policy"];
const results = {};

const { Kafka, logLevel } = (await import("kafkajs")).default;
const kafkajs = new Kafka({ brokers, logLevel: logLevel.NOTHING }).admin();
await kafkajs.connect();
results["kafkajs-describeCluster"] = await kafkajs.describeCluster();
results["kafkajs-fetchTopicMetadata"] = await kafkajs.fetchTopicMetadata();
results["kafkajs-describeConfigs"] = await kafkajs.describeConfigs({
  includeSynonyms: false,
  resources: [
    { type: TOPIC, name: topic, configNames: names },
    { type: BROKER, name: "5", configNames: ["cordoned.log.dirs"] },
  ],
});
await kafkajs.disconnect();

const { Admin } = await import("@platformatic/kafka");
const admin = new Admin({ clientId: "live", bootstrapBrokers: brokers });
const topics = await admin.listTopics({ includeInternals: true });
results["platformatic-metadata"] = await admin.metadata({ topics, autocreateTopics: false });
results["platformatic-describeLogDirs"] = await admin.describeLogDirs({
  topics: [{ name: topic, partitions: [0, 1] }],
});
results["platformatic-describeConfigs"] = await admin.describeConfigs({
  resources: [{ resourceType: TOPIC, resourceName: topic, configurationKeys: names }],
});
await admin.close();

function tagged(_, value) {
  if (value === undefined) return { $undefined: true };
  if (typeof value === "bigint") return { $bigint: `${value}` };
  return value instanceof Map ? { $map: [...value] } : value;
}
console.log(JSON.stringify(results, tagged));
