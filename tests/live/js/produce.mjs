// Writes records through a client of Kafka for Node: produce.mjs CLIENT BOOTSTRAP TOPIC TRAFFIC COUNT
import { openProducer } from "./clients.mjs";

const [client, bootstrap, topic, traffic, count] = process.argv.slice(2);
const rule = { canary: { interval: 10 }, traffic, preserveKeys: false };
const messages = Array.from({ length: Number(count) }, (_, at) => ({
  topic,
  key: at % 4 === 0 ? undefined : `${client} ${at}`,
  value: traffic,
}));

const producer = await openProducer(client, bootstrap, [topic], rule);
await producer.send(messages);
await producer.close();
