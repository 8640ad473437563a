// @ts-check
// Reads the rule topic with a consumer of kafkajs, which must join its group for that. It commits no offsets.
import { setTimeout as sleep } from "node:timers/promises";
import { RuleLog } from "./rule-log.js";

/** Milliseconds without records after which the topic is checked for being empty. */
const QUIET = 1000;

/**
 * Settles once each consumer has stopped after its last read.
 *
 * @type {WeakMap<object, Promise<unknown>>}
 */
const idle = new WeakMap();

/**
 * Returns the records of a topic's first partition. Reads with one consumer take turns.
 *
 * @param {any} admin
 * @param {any} consumer
 * @param {string} topic
 * @param {import("./client.js").Run} run
 */
export async function consume(admin, consumer, topic, run) {
  const ended = new AbortController();
  const earlier = idle.get(consumer);
  /** @type {Promise<RuleLog>} */
  const result = new Promise((resolve, reject) => {
    const turn = async () => {
      await earlier;
      ended.signal.throwIfAborted();
      await consumer.connect();
      // This throws if the application is running the consumer, which then is left alone.
      await consumer.subscribe({ topics: [topic], fromBeginning: true });
      await readToEnd(admin, consumer, topic, ended.signal).then(resolve, reject);
      // Stopping waits for the pending fetch, which the caller need not do.
      await consumer.stop();
    };
    idle.set(consumer, turn().catch(reject));
  });
  // An earlier read or a cancellation may leave it unobserved.
  result.catch(() => {});
  try {
    return await run(() => result);
  } finally {
    ended.abort();
  }
}

/**
 * @param {any} admin
 * @param {any} consumer
 * @param {string} topic
 * @param {AbortSignal} signal
 * @returns {Promise<RuleLog>}
 */
function readToEnd(admin, consumer, topic, signal) {
  const log = new RuleLog();
  /** @type {() => void} */
  let stopListening;
  return new Promise((resolve, reject) => {
    /** @param {any} payload */
    const eachBatch = async ({ batch }) => {
      if (batch.topic !== topic || batch.partition !== 0) return;
      try {
        for (const { offset, key, value } of batch.messages) log.add(BigInt(offset), key, value);
      } catch (error) {
        reject(error);
      }
      log.skipTo(BigInt(batch.lastOffset()) + 1n);
      if (log.end >= BigInt(batch.highWatermark)) resolve(log);
    };
    const start = async () => {
      const running = consumer.run({ autoCommit: false, eachBatch });
      // The group may have committed offsets.
      consumer.seek({ topic, partition: 0, offset: "-2" });
      await running;
      await sleep(QUIET, undefined, { signal });
      // kafkajs reports no empty batch. Asking earlier would make the admin client depend on this topic.
      const offsets = await admin.fetchTopicOffsets(topic);
      const { low, high } = offsets.find((/** @type {any} */ it) => it.partition === 0);
      if (low !== high) return;
      log.skipTo(BigInt(high));
      resolve(log);
    };
    stopListening = consumer.on(consumer.events.CRASH, (/** @type {any} */ event) => reject(event.payload.error));
    signal.addEventListener("abort", () => reject(signal.reason));
    start().catch(reject);
  }).finally(() => stopListening());
}
