// @ts-check
// Reads and creates through @platformatic/kafka.
import { CLUSTER_DENIED, ClusterError, LEADER_NOT_AVAILABLE, QUOTA_EXCEEDED, UNSUPPORTED_VERSION } from "./error.js";
import { checked, kafkaError, settled } from "./error.js";
import { classicGroup, mayConsume } from "./groups.js";
import { isClient } from "./platformatic-internals.js";
import { Wire, describeClusterV2 } from "./platformatic-wire.js";
import { RuleLog } from "./rule-log.js";

/** @typedef {import("./client.js").Client} Client */

const DESCRIBE_CLUSTER = 60;
const FIRST_FETCH_BY_ID = 13;
const EARLIEST = -2n;
const FETCH_BYTES = 1 << 20;
const CONTROL_BATCH = 0x20;
const PARTITIONS_PER_PAGE = 2000;

/** @implements {Client} */
export class Platformatic {
  name = "@platformatic/kafka";
  /** @type {Map<number, import("./platformatic-wire.js").Address>} */
  #addresses = new Map();
  #controller = -1;
  /** @type {any} */
  #versions;

  /** @param {any} admin */
  static accepts = (admin) => typeof admin?.createTopics === "function" && isClient(admin);

  /**
   * @param {object} admin
   * @param {object | undefined} consumer
   * @param {import("./client.js").Run} run
   */
  constructor(admin, consumer, run) {
    if (consumer && !isClient(consumer)) throw new TypeError(`consumer: expected a Consumer of ${this.name}`);
    this.wire = new Wire(admin, run);
    this.reading = consumer ? new Wire(consumer, run) : this.wire;
  }

  /** @param {number} broker */
  #addressOf(broker) {
    const address = this.#addresses.get(broker);
    if (!address) throw new ClusterError("NO_RESPONSE", `broker ${broker} is not live`);
    return address;
  }

  /** @param {string[] | null} topics */
  async #metadata(topics) {
    const response = await this.wire.send("Metadata", [topics, false, false]);
    for (const broker of response.brokers) this.#addresses.set(broker.nodeId, broker);
    this.#controller = response.controllerId;
    // Releases without topic ids give none, or zeros.
    for (const topic of response.topics) if (!/[1-9a-f]/.test(topic.topicId ?? "")) delete topic.topicId;
    return response;
  }

  /** @type {Client["cluster"]} */
  async cluster() {
    const { clusterId, brokers } = await this.#metadata([]);
    // In a half-upgraded cluster, both requests must reach the same broker.
    const described = await this.wire.send("ApiVersions", async (api, connection) => {
      this.#versions = await api.async(connection, "podstripe", "1");
      /** @param {any} it */
      const listsFenced = (it) => it.apiKey === DESCRIBE_CLUSTER && it.maxVersion >= 2;
      return this.#versions.apiKeys.some(listsFenced) ? { host: connection.host, port: connection.port } : undefined;
    });
    if (described?.host) {
      const cluster = checked(await this.wire.send("DescribeCluster", describeClusterV2, described));
      for (const broker of cluster.brokers) this.#addresses.set(broker.brokerId, broker);
      return cluster;
    }
    /** @param {any} broker */
    const renamed = ({ nodeId, host, port, rack }) => ({ brokerId: nodeId, host, port, rack });
    return { clusterId, brokers: brokers.map(renamed) };
  }

  /** @type {NonNullable<Client["controllers"]>} */
  async controllers() {
    /** @param {any[] | undefined} features */
    const level = (features) => features?.find(({ name }) => name === "metadata.version");
    const supported = level(this.#versions?.supportedFeatures);
    const version = supported && { metadataVersion: supported.maxVersion };
    const wanted = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
    const response = await settled(this.wire.send("DescribeQuorum", [wanted]));
    if (response instanceof ClusterError) {
      // ZooKeeper clusters have no voters, whereas a managed KRaft cluster may only hide them.
      const hasNone = response.kafkaCode === UNSUPPORTED_VERSION && !level(this.#versions?.finalizedFeatures);
      // Only with ZooKeeper is the controller that Metadata names the real one.
      const leaderId = this.#controller >= 0 ? this.#controller : null;
      return { ...version, ...(hasNone && { quorum: { currentVoters: [], leaderId } }) };
    }
    const quorum = response.errorCode ? undefined : response.topics[0]?.partitions[0];
    return { ...version, ...(quorum && !quorum.errorCode && { quorum }) };
  }

  /** @type {Client["topics"]} */
  async topics() {
    return (await this.#metadata(null)).topics;
  }

  /** @type {Client["describe"]} */
  async describe(names) {
    return (await this.#metadata(names)).topics;
  }

  /** @type {NonNullable<Client["addEligible"]>} */
  async addEligible(topics) {
    /** @param {any} partition */
    const lacksReplicas = ({ isrNodes, replicaNodes }) => isrNodes.length < replicaNodes.length;
    const affected = topics.filter(({ partitions }) => partitions.some(lacksReplicas));
    const rows = new Map(
      affected.flatMap((it) => it.partitions.map((row) => [`${it.name}-${row.partitionIndex}`, row])),
    );
    const wanted = affected.map(({ name }) => ({ name }));
    for (let cursor, isDone = wanted.length === 0; !isDone; isDone = !cursor) {
      const page = await this.wire.send("DescribeTopicPartitions", [wanted, PARTITIONS_PER_PAGE, cursor]);
      for (const { name, partitions } of page.topics) {
        for (const { partitionIndex, eligibleLeaderReplicas, lastKnownElr } of partitions) {
          const row = rows.get(`${name}-${partitionIndex}`);
          if (row && eligibleLeaderReplicas?.length) Object.assign(row, { eligibleLeaderReplicas });
          if (row && lastKnownElr?.length) Object.assign(row, { lastKnownElr });
        }
      }
      cursor = page.nextCursor;
    }
  }

  /** @type {Client["configs"]} */
  async configs(resources, broker) {
    const address = broker === undefined ? undefined : this.#addressOf(broker);
    return (await this.wire.send("DescribeConfigs", [resources, false, false], address)).results;
  }

  /** @type {Client["reassignments"]} */
  async reassignments() {
    /** @type {{ topics: { name: string, partitions: any[] }[] }} */
    const { topics } = checked(await this.#toController("ListPartitionReassignments", [this.wire.run.timeout, null]));
    return topics.flatMap(({ name, partitions }) =>
      partitions.map((it) => ({
        topic: name,
        partition: it.partitionIndex,
        adding: it.addingReplicas,
        removing: it.removingReplicas,
      })),
    );
  }

  /**
   * With KRaft, the metadata names any broker, which forwards the request.
   *
   * @param {string} name
   * @param {unknown[]} request
   */
  async #toController(name, request) {
    return this.wire.send(name, request, this.#addressOf(this.#controller));
  }

  /** @type {NonNullable<Client["logDirs"]>} */
  async logDirs(broker, topic) {
    const wanted = topic === undefined ? null : [{ name: topic, partitions: [0] }];
    const { results } = checked(await this.wire.send("DescribeLogDirs", [wanted], this.#addressOf(broker)));
    // Before Kafka 3.2, a broker rejects the request by listing no directory.
    if (results.length === 0) throw kafkaError(CLUSTER_DENIED);
    return results;
  }

  /** @type {Client["groups"]} */
  async groups(brokers, lacks) {
    const results = await Promise.all(brokers.map((broker) => settled(this.#groupsOf(broker, lacks))));
    return results.flatMap((result, at) => {
      if (!(result instanceof ClusterError)) return result;
      lacks(`broker ${brokers[at]}: ${result.message}`);
      return [];
    });
  }

  /**
   * @param {number} coordinator
   * @param {(why: string) => void} lacks
   * @returns {Promise<import("podstripe").GroupLike[]>}
   */
  async #groupsOf(coordinator, lacks) {
    const address = this.#addressOf(coordinator);
    /** @type {any[]} */
    const listed = checked(await this.wire.send("ListGroups", [[], []], address)).groups.filter(mayConsume);
    /** @type {(name: string, isConsumer: boolean) => Promise<any[]>} */
    const describe = async (name, isConsumer) => {
      const ids = listed
        .filter((it) => (it.groupType?.toLowerCase() === "consumer") === isConsumer)
        .map((it) => it.groupId);
      /** @type {any[]} */
      const groups = ids.length === 0 ? [] : (await this.wire.send(name, [ids, false], address)).groups;
      for (const { groupId, errorCode } of groups) if (errorCode) lacks(`${groupId}: ${kafkaError(errorCode).message}`);
      return groups.filter(({ errorCode }) => !errorCode);
    };
    /** @param {any} member */
    const topicsOf = ({ subscribedTopicNames, assignment }) => [
      ...subscribedTopicNames,
      ...assignment.topicPartitions.map((/** @type {any} */ it) => it.topicName),
    ];
    const [classic, consumer] = [
      await describe("DescribeGroups", false),
      await describe("ConsumerGroupDescribe", true),
    ];
    return [
      ...classic.flatMap(({ groupId, groupState, members }) => classicGroup(groupId, groupState, members, lacks)),
      ...consumer.map(({ groupId, members }) => ({
        id: groupId,
        type: /** @type {const} */ ("consumer"),
        topics: [...new Set(members.flatMap(topicsOf))],
      })),
    ];
  }

  /** @type {Client["records"]} */
  async records(topic) {
    const leader = topic.partitions.find(({ partitionIndex }) => partitionIndex === 0)?.leaderId ?? -1;
    if (leader < 0) throw kafkaError(LEADER_NOT_AVAILABLE, "it has no leader");
    const start = [
      { name: topic.name, partitions: [{ partitionIndex: 0, currentLeaderEpoch: -1, timestamp: EARLIEST }] },
    ];
    const offsets = await this.reading.send("ListOffsets", [-1, 0, start], this.#addressOf(leader));
    const log = new RuleLog();
    log.skipTo(checked(offsets.topics[0].partitions[0]).offset);
    let result = await this.#fetch(topic, log.end, leader);
    const end = result.highWatermark;
    // A replica selector makes the leader name a follower in place of returning records.
    const source = result.preferredReadReplica >= 0 ? result.preferredReadReplica : leader;
    if (source !== leader && log.end < end) result = await this.#fetch(topic, log.end, source);
    while (log.end < end) {
      const before = log.end;
      for (const { firstOffset, lastOffsetDelta, attributes, records } of result.records ?? []) {
        for (const { offsetDelta, key, value } of attributes & CONTROL_BATCH ? [] : records) {
          log.add(firstOffset + BigInt(offsetDelta), key, value);
        }
        log.skipTo(firstOffset + BigInt(lastOffsetDelta + 1));
      }
      if (log.end === before) throw new ClusterError("KAFKA_ERROR", `broker ${source} returns no record at ${before}`);
      if (log.end < end) result = await this.#fetch(topic, log.end, source);
    }
    return log;
  }

  /**
   * @param {import("./client.js").DescribedTopic} topic
   * @param {bigint} fetchOffset
   * @param {number} broker
   */
  async #fetch({ name, topicId }, fetchOffset, broker) {
    const partition = { partition: 0, currentLeaderEpoch: -1, lastFetchedEpoch: -1, partitionMaxBytes: FETCH_BYTES };
    /** @type {import("./platformatic-wire.js").Request} */
    const request = (api, connection) => {
      const wanted = {
        topicId: api.version < FIRST_FETCH_BY_ID ? name : topicId,
        partitions: [{ ...partition, fetchOffset }],
      };
      return api.async(connection, 0, 0, FETCH_BYTES, 0, 0, -1, [wanted], [], "");
    };
    const [result] = checked(await this.reading.send("Fetch", request, this.#addressOf(broker))).responses;
    if (!result) throw new ClusterError("KAFKA_ERROR", "throttled by a quota");
    return checked(result.partitions[0]);
  }

  /** @type {Client["perform"]} */
  async perform(action, wait) {
    for (;;) {
      const { throttleTimeMs, topics, results } = await this.#create(action);
      const [result] = topics ?? results;
      if (result.errorCode !== QUOTA_EXCEEDED) return void checked(result);
      // The broker ignores the connection for this long.
      await wait(throttleTimeMs);
    }
  }

  /** @param {import("podstripe").ClusterAction} action */
  #create({ kind, topic: name, partition = 0, assignment = [], configs = {} }) {
    const { timeout } = this.wire.run;
    if (kind === "createTopic") {
      const topic = {
        name,
        numPartitions: -1,
        replicationFactor: -1,
        assignments: assignment.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds })),
        configs: Object.entries(configs).map(([key, value]) => ({ name: key, value })),
      };
      return this.#toController("CreateTopics", [[topic], timeout, false]);
    }
    const topic = {
      name,
      count: partition + assignment.length,
      assignments: assignment.map((brokerIds) => ({ brokerIds })),
    };
    return this.#toController("CreatePartitions", [[topic], timeout, false]);
  }
}
