// @ts-check
// Reads and creates through kafkajs. It throws if any item of a response has an error.
import { setTimeout as sleep } from "node:timers/promises";
import { ClusterError, LEADER_NOT_AVAILABLE, TOPIC_DENIED, TOPIC_EXISTS, UNKNOWN_TOPIC } from "./error.js";
import { kafkaError, settled } from "./error.js";
import { classicGroup, mayConsume } from "./groups.js";
import { consume } from "./kafkajs-consumer.js";

/** @typedef {import("./client.js").Client} Client */

/** How long a request is given to be sent, before its place in the queue is put down to a quota. */
const QUEUE_MILLIS = 500;

/** @implements {Client} */
export class Kafkajs {
  name = "kafkajs";

  /** @param {any} admin */
  static accepts = (admin) =>
    ["describeCluster", "fetchTopicMetadata", "listPartitionReassignments"].every(
      (it) => typeof admin?.[it] === "function",
    );

  /**
   * @param {any} admin
   * @param {any} consumer
   * @param {import("./client.js").Run} run
   */
  constructor(admin, consumer, run) {
    if (consumer && typeof consumer.run !== "function") throw new TypeError("consumer: expected a consumer of kafkajs");
    this.admin = admin;
    this.consumer = consumer;
    this.run = run;
  }

  /**
   * Calls a method that reads the metadata of all topics.
   *
   * @param {string} method
   * @returns {Promise<any>}
   */
  async #metadata(method) {
    const result = await settled(this.run(() => this.admin[method]()));
    if (!(result instanceof ClusterError)) return result;
    const advice = "kafkajs cannot read a cluster that has an offline partition; use @platformatic/kafka or a snapshot";
    if (result.kafkaCode === LEADER_NOT_AVAILABLE) result.message = advice;
    // It keeps retrying in that case, so the time limit may come first.
    else if (!result.cause) result.message += `. If the brokers are running: ${advice}`;
    throw result;
  }

  /** @type {Client["cluster"]} */
  async cluster() {
    /** @type {{ clusterId: string, brokers: { nodeId: number, host: string, port: number }[] }} */
    const { clusterId, brokers } = await this.#metadata("describeCluster");
    return { clusterId, brokers: brokers.map(({ nodeId, host, port }) => ({ brokerId: nodeId, host, port })) };
  }

  /** @type {Client["topics"]} */
  async topics() {
    return (await this.#metadata("fetchTopicMetadata")).topics;
  }

  /**
   * The admin client of kafkajs never creates a topic that it asks for.
   *
   * @type {Client["describe"]}
   */
  async describe(names) {
    const described = [];
    for (const name of names) {
      const result = await settled(this.run(() => this.admin.fetchTopicMetadata({ topics: [name] })));
      if (!(result instanceof ClusterError)) described.push(result.topics[0]);
      else if (result.kafkaCode !== UNKNOWN_TOPIC && result.kafkaCode !== TOPIC_DENIED) throw result;
      else described.push({ name, errorCode: result.kafkaCode, partitions: [] });
    }
    return described;
  }

  /**
   * One denied or deleted topic fails the whole request, so it is halved until that topic is alone.
   *
   * @type {Client["configs"]}
   */
  async configs(wanted) {
    const result = await settled(this.#describeConfigs(wanted));
    if (!(result instanceof ClusterError)) return result;
    const errorCode = result.kafkaCode;
    if (errorCode !== TOPIC_DENIED && errorCode !== UNKNOWN_TOPIC) throw result;
    if (wanted.length === 1) return [{ ...wanted[0], errorCode, configs: [] }];
    const half = wanted.length >> 1;
    return (await Promise.all([wanted.slice(0, half), wanted.slice(half)].map((some) => this.configs(some)))).flat();
  }

  /** @type {Client["configs"]} */
  async #describeConfigs(wanted) {
    const resources = wanted.map((it) => ({
      type: it.resourceType,
      name: it.resourceName,
      configNames: it.configurationKeys ?? undefined,
    }));
    /** @type {{ resources: any[] }} */
    const described = await this.run(() => this.admin.describeConfigs({ resources, includeSynonyms: false }));
    /** @param {any} entry */
    const renamed = ({ configName, configValue, isSensitive, configSource }) => ({
      name: configName,
      value: configValue,
      isSensitive,
      configSource,
    });
    return described.resources.map(({ configEntries, ...resource }) => ({
      ...resource,
      configs: configEntries.map(renamed),
    }));
  }

  /** @type {Client["reassignments"]} */
  async reassignments() {
    /** @type {{ topics: { name: string, partitions: any[] }[] }} */
    const { topics } = await this.run(() => this.admin.listPartitionReassignments({ timeout: this.run.timeout }));
    return topics.flatMap(({ name, partitions }) =>
      partitions.map((it) => ({
        topic: name,
        partition: it.partition,
        adding: it.addingReplicas,
        removing: it.removingReplicas,
      })),
    );
  }

  /** @type {Client["groups"]} */
  async groups(_brokers, lacks) {
    /** @type {{ groups: any[] }} */
    const listed = await this.run(() => this.admin.listGroups());
    const ids = listed.groups.filter(mayConsume).map(({ groupId }) => groupId);
    /** @type {{ groups: any[] }} */
    const { groups } = ids.length === 0 ? { groups: [] } : await this.run(() => this.admin.describeGroups(ids));
    // Kafka describes a group of the consumer protocol as dead.
    const dead = groups.filter(({ state }) => state === "Dead").map(({ groupId }) => groupId);
    if (dead.length > 0) {
      lacks(
        `kafkajs cannot describe groups of the consumer protocol, such as ${dead.sort()[0]}; pass the option groups`,
      );
    }
    return groups.flatMap(({ groupId, state, members }) => classicGroup(groupId, state, members, lacks));
  }

  /** @type {Client["records"]} */
  async records({ name }) {
    if (this.consumer) return consume(this.admin, this.consumer, name, this.run);
    throw new ClusterError("KAFKA_ERROR", "kafkajs needs a consumer for that; pass one as the option consumer");
  }

  /** @type {Client["perform"]} */
  async perform({ kind, topic, partition = 0, assignment = [], configs = {} }, wait) {
    const { admin, run } = this;
    if (kind === "addPartitions") {
      const topicPartitions = [{ topic, count: partition + assignment.length, assignments: assignment }];
      await this.#unthrottled(() => admin.createPartitions({ topicPartitions, timeout: run.timeout }), wait);
      return;
    }
    const wanted = {
      topic,
      replicaAssignment: assignment.map((replicas, at) => ({ partition: at, replicas })),
      configEntries: Object.entries(configs).map(([name, value]) => ({ name, value })),
    };
    // Its own wait for leaders fails if the broker has not yet heard of the topic.
    const create = () => admin.createTopics({ topics: [wanted], timeout: run.timeout, waitForLeaders: false });
    if (!(await this.#unthrottled(create, wait))) throw kafkaError(TOPIC_EXISTS);
  }

  /**
   * Runs a request, without counting the time in kafkajs's queue against its limit. Kafka accepts the old requests of
   * kafkajs beyond a quota, and has it hold back the next ones instead.
   *
   * @param {() => Promise<unknown>} request
   * @param {(millis: number) => Promise<void>} wait
   */
  async #unthrottled(request, wait) {
    let [isQueued, isOver] = [false, false];
    const stop = this.admin.on?.(this.admin.events.REQUEST_QUEUE_SIZE, (/** @type {any} */ { payload }) => {
      isQueued = payload.queueSize > 0;
    });
    /** @type {Promise<unknown> | undefined} */
    let sent;
    const response = () => (sent ??= request().finally(() => (isOver = true)));
    try {
      const queued = sleep(Math.min(QUEUE_MILLIS, this.run.timeout / 2), undefined, { ref: false });
      await this.run(() => Promise.race([response(), queued]));
      while (isQueued && !isOver) await wait(0);
      return await this.run(response);
    } finally {
      stop?.();
    }
  }
}
