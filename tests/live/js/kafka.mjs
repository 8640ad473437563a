// Reads or changes a cluster through podstripe/kafka. Takes one job as JSON on stdin, and prints its results.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import "./clients.mjs";

const built = createRequire(fileURLToPath(new URL("../../../target/npm/", import.meta.url)));
const { create, load, read } = await import(pathToFileURL(built.resolve("podstripe/kafka")).href);
const { client, bootstrap, login, consumer: hasConsumer, calls } = JSON.parse(readFileSync(0, "utf8"));

async function open() {
  const brokers = bootstrap.split(",");
  const tls = login && { ca: readFileSync(login.ca), checkServerIdentity: () => undefined };
  const sasl = login && { mechanism: "PLAIN", username: login.user, password: "dummy" };
  const groupId = `reader-${process.pid}`;
  if (client === "kafkajs") {
    const { Kafka, logLevel } = (await import("kafkajs")).default;
    const kafka = new Kafka({ brokers, ssl: tls, sasl, logLevel: logLevel.NOTHING, retry: { retries: 2 } });
    const [admin, consumer] = [
      kafka.admin(),
      hasConsumer ? kafka.consumer({ groupId, maxWaitTimeInMs: 200 }) : undefined,
    ];
    await admin.connect();
    return { admin, consumer, close: () => Promise.all([admin.disconnect(), consumer?.disconnect()]) };
  }
  const { Admin, Consumer } = await import(client);
  // The reader must not create a topic even if the client would.
  const options = { clientId: "live", bootstrapBrokers: brokers, autocreateTopics: true, ...(login && { tls, sasl }) };
  const [admin, consumer] = [new Admin(options), hasConsumer ? new Consumer({ ...options, groupId }) : undefined];
  return { admin, consumer, close: () => Promise.all([admin.close(), consumer?.close()]) };
}

const { admin, consumer, close } = await open();
let placed;
const CALLS = {
  read: async (options) => JSON.parse(await read(admin, { consumer, ...options })),
  place: async ({ topics, ...options }) => {
    const cluster = await load(admin, { consumer, ...options });
    return (placed = cluster.place(topics, { balance: true, seed: 1 }));
  },
  // After `place`, the call uses the consumer of that read.
  create: ({ placement, ...options }) =>
    create(admin, placement ?? placed, { throwErrors: false, ...(placement && { consumer }), ...options }),
  cancel: () => read(admin, { signal: AbortSignal.timeout(1) }),
};
const results = [];
for (const [name, options = {}] of calls) {
  results.push(await CALLS[name](options).catch(({ name, code, message }) => ({ thrown: { name, code, message } })));
}
await close();
// kafkajs reconnects for a request that is still in flight, and would keep the process running.
process.stdout.write(JSON.stringify(results), () => calls.some(([name]) => name === "cancel") && process.exit());
