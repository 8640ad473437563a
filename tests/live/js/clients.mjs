// Opens a producer of either Node client.
import { createRequire } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";

const built = fileURLToPath(new URL("../../../target/npm/", import.meta.url));
const { canaryPartitioner, createPartitioner } = await import(
  pathToFileURL(createRequire(built).resolve("podstripe-node")).href
);

// @platformatic/kafka is made for Node 22. This is all that it misses in Node 20.
Promise.withResolvers ??= () => {
  const made = {};
  made.promise = new Promise((resolve, reject) => Object.assign(made, { resolve, reject }));
  return made;
};

/** Returns `{ send(messages), close() }`. Without a `rule`, the client uses its default partitioner. */
export async function openProducer(client, bootstrap, topics, rule) {
  if (client === "kafkajs") {
    const { Kafka, logLevel } = (await import("kafkajs")).default;
    const kafka = new Kafka({ brokers: bootstrap.split(","), logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ createPartitioner: rule && createPartitioner(rule) });
    await producer.connect();
    return {
      send: (messages) => producer.send({ topic: messages[0].topic, messages }),
      close: () => producer.disconnect(),
    };
  }
  const { Producer, stringSerializers } = await import("@platformatic/kafka");
  const producer = new Producer({
    clientId: "live",
    bootstrapBrokers: bootstrap.split(","),
    serializers: stringSerializers,
    ...(rule && { partitioner: canaryPartitioner(rule) }),
  });
  await producer.metadata({ topics });
  return { send: (messages) => producer.send({ messages }), close: () => producer.close() };
}
