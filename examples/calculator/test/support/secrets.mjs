// Inputs of one cluster, each with a secret where podstripe does not use it.
import { recorded } from "./repository.mjs";

export const SECRET = /HUNTER2|kafka\.example/;
/** What only a link, a file or a card with real names may have. */
export const NAMES = /HUNTER2|kafka\.example|orders|pay-ments|retention\.ms|topics\.txt/;

const JAAS = 'sasl.jaas.config=PlainLoginModule required username="admin" password="HUNTER2";';
const PROMPT = "$ KAFKA_PASSWORD=HUNTER2 kafka-tool --bootstrap-server kafka.example:9092\n";

export const WITH_SECRETS = {
  "topics.txt": PROMPT + recorded("describe.txt").replace("Configs: ", "Configs: vendor.token=HUNTER2,"),
  "brokers.txt": PROMPT + recorded("list-endpoints.txt"),
  "sizes.txt": PROMPT + recorded("log-dirs.txt"),
  "server.properties": `# HUNTER2\nprocess.roles=broker\nnode.id=0\nbroker.rack=a\nssl.keystore.password=HUNTER2\n${JAAS}\n`,
  "configs.txt": [
    "Dynamic configs for broker 0 are:",
    `  listener.name.internal.plain.${JAAS} sensitive=false synonyms={DYNAMIC_BROKER_CONFIG:${JAAS}}`,
    "Dynamic configs for topic orders are:",
    "  min.insync.replicas=1 sensitive=false synonyms={}",
    `  ${JAAS} sensitive=false synonyms={}`,
    "",
  ].join("\n"),
  "inventory.csv": "id,rack,host,password\n0,a,kafka.example,HUNTER2\n",
  "brokers.json": '{"brokers": [{"id": 0, "rack": "a", "host": "kafka.example"}]}',
  "brokerSets.json": '{"brokerSets": [{"brokerSetId": "canary", "brokerIds": [3, 4, 5], "doc": "HUNTER2"}]}',
  "podstripe.toml": 'bootstrap-server = "kafka.example:9092"\ncanary-interval = 3 # HUNTER2\nexempt-prefix = ["pay"]\n',
  "plan.txt": PROMPT + recorded("generate.txt"),
};
