// @ts-check
// Collects the fields of the core's `snapshot` request, and notes what could not be read.
import { ClusterError, TOPIC_DENIED, UNKNOWN_TOPIC, checked, settled } from "./error.js";
import { BROKER_CONFIGS, PROBES, TOPIC_CONFIGS } from "./reads.js";
import { RULE_TOPIC, readRule } from "./rule.js";

const [TOPIC, BROKER] = [2, 4];
const DEFAULT_CONFIG = 5;

export class Reader {
  /** @type {import("podstripe").UnknownFact[]} */
  #unknown = [];
  /** @type {number[]} */
  #live = [];
  /** @type {Set<string> | undefined} */
  #topicsOnDisk;

  /**
   * @param {import("./client.js").Client} client
   * @param {import("podstripe").LoadOptions} given the options that supply facts in place of the client
   */
  constructor(client, given) {
    this.client = client;
    this.given = given;
  }

  /**
   * @param {readonly import("./index.js").Part[]} parts
   * @param {boolean} allConfigs
   * @returns {Promise<import("podstripe").SnapshotRequest>}
   */
  async read(parts, allConfigs) {
    const cluster = await this.client.cluster();
    this.#live = cluster.brokers.filter(({ isFenced }) => !isFenced).map(({ brokerId }) => brokerId);
    const brokers = parts.includes("brokers") ? await this.#brokers(cluster) : undefined;
    const logDirs = parts.includes("logDirs") ? await this.#logDirs() : undefined;
    const topics = parts.includes("topics") ? await this.#topics(allConfigs) : undefined;
    const groups = parts.includes("groups") ? await this.#groups() : undefined;
    const isRestricted = this.#unknown.some(({ what }) => what === "hiddenTopics");
    const isListed = topics?.topics.some(({ name }) => name === RULE_TOPIC) || topics?.topicNames.includes(RULE_TOPIC);
    // Without log directories, a rule that denies just this topic would go unnoticed.
    const isAbsent = topics && !isListed && !isRestricted && this.#topicsOnDisk !== undefined;
    const rule = (brokers ?? topics) && !isAbsent ? await readRule(this.client, this.#live) : undefined;
    return { ...brokers, ...logDirs, ...topics, ...groups, ...rule, unknown: this.#unknown };
  }

  /**
   * Notes that a fact is unknown, unless the caller has given the option that supplies it.
   *
   * @param {import("podstripe").UnknownFact["what"]} what
   * @param {string} why
   * @param {keyof import("podstripe").LoadOptions} [option]
   * @param {string} [source] what to pass as that option
   */
  #lacks(what, why, option, source) {
    if (!option) this.#unknown.push({ what, why });
    else if ((this.given[option] ?? null) === null) {
      this.#unknown.push({ what, why: `${why}; pass ${source} as the option ${option}` });
    }
  }

  /**
   * Returns the result of a request, or notes that a fact is unknown.
   *
   * @template Result
   * @param {import("podstripe").UnknownFact["what"]} what
   * @param {Promise<Result>} request
   */
  async #optional(what, request) {
    const result = await settled(request);
    if (!(result instanceof ClusterError)) return result;
    this.#lacks(what, result.message);
    return undefined;
  }

  /**
   * Asks all live brokers at once, and returns the results and the reasons of those that fail.
   *
   * @template Result
   * @param {(broker: number) => Promise<Result>} request
   */
  async #fromEachBroker(request) {
    const all = await Promise.all(this.#live.map(async (id) => ({ id, result: await settled(request(id)) })));
    return {
      results: all.flatMap(({ id, result }) => (result instanceof ClusterError ? [] : [{ id, result }])),
      failures: all.flatMap(({ id, result }) =>
        result instanceof ClusterError ? `broker ${id}: ${result.message}` : [],
      ),
    };
  }

  /** @param {import("./client.js").DescribedCluster} cluster */
  async #brokers({ clusterId, brokers, tags }) {
    const { client } = this;
    const { results, failures } = await this.#fromEachBroker(async (id) => {
      const [described] = await client.configs(
        [{ resourceType: BROKER, resourceName: `${id}`, configurationKeys: BROKER_CONFIGS }],
        id,
      );
      return checked(described).configs;
    });
    if (brokers.some(({ isFenced }) => isFenced === undefined)) {
      const why = client.controllers ? "Kafka before 4.0 does not list them" : `${client.name} shows live brokers only`;
      this.#lacks(
        "fencedBrokers",
        why,
        "brokers",
        "the output of kafka-cluster list-endpoints --include-fenced-brokers",
      );
    }
    if (failures.length > 0) this.#lacks("cordonedBrokers", `cannot read the configs of ${failures[0]}`);
    if (failures.length > 0 && brokers.some(({ rack }) => rack === undefined)) {
      this.#lacks("brokers", `${client.name} reads racks from the configs of ${failures[0]}`, "racks", "a rack map");
    }
    const controllers = await client.controllers?.();
    if (controllers?.metadataVersion === undefined) {
      this.#lacks("kafkaVersion", `${client.name} does not show it`, "kafkaVersion", "the release");
    }
    const described = new Map(results.map(({ id, result }) => [id, result]));
    return {
      clusterId,
      brokers,
      ...controllers,
      describedBrokers: brokers.map(({ brokerId }) =>
        descriptionOf(brokerId, tags?.get(brokerId), described.get(brokerId)),
      ),
    };
  }

  async #logDirs() {
    const { client } = this;
    if (!client.logDirs) {
      this.#lacks("logDirs", `${client.name} cannot describe them`, "logDirs", "the output of kafka-log-dirs");
      return undefined;
    }
    const { results, failures } = await this.#fromEachBroker((id) => client.logDirs?.(id) ?? Promise.resolve([]));
    for (const why of failures) this.#lacks("logDirs", why);
    const names = results.flatMap(({ result }) => result.flatMap(({ topics }) => topics.map(({ name }) => name)));
    if (failures.length === 0) this.#topicsOnDisk = new Set(names);
    return { logDirs: results.map(({ id, result }) => ({ broker: id, results: result })) };
  }

  /** @param {boolean} allConfigs */
  async #topics(allConfigs) {
    const { client } = this;
    const topics = await client.topics();
    if (client.addEligible) await settled(client.addEligible(topics));
    const configurationKeys = allConfigs ? null : TOPIC_CONFIGS;
    const resources = topics.map(({ name }) => ({ resourceType: TOPIC, resourceName: name, configurationKeys }));
    const configs = (topics.length > 0 && (await this.#optional("configs", client.configs(resources)))) || [];
    const shown = configs.filter(({ errorCode }) => !errorCode).map((it) => [it.resourceName, valuesOf(it.configs)]);
    const deleted = new Set(configs.filter((it) => it.errorCode === UNKNOWN_TOPIC).map((it) => it.resourceName));
    const reassignments = (await this.#optional("reassignments", client.reassignments())) ?? [];
    const topicNames = await this.#hiddenTopics(new Set(topics.map(({ name }) => name)));
    return {
      topics: topics.filter(({ name }) => !deleted.has(name)),
      configs: Object.fromEntries(shown),
      reassignments,
      topicNames,
    };
  }

  /**
   * Returns the topics that exist but may not be described, and notes if there could be others.
   *
   * @param {Set<string>} visible
   */
  async #hiddenTopics(visible) {
    /** @param {string[]} names */
    const denied = async (names) => {
      const described = names.length > 0 ? await this.#optional("hiddenTopics", this.client.describe(names)) : [];
      return (described ?? []).filter(({ errorCode }) => errorCode === TOPIC_DENIED).map(({ name }) => name);
    };
    if ((await denied([...PROBES])).length > 0) this.#lacks("hiddenTopics", "not authorized to describe all topics");
    return denied([...(this.#topicsOnDisk ?? [])].filter((name) => !visible.has(name)).sort());
  }

  async #groups() {
    const request = this.client.groups(this.#live, (why) => this.#lacks("groups", why));
    return { groups: (await this.#optional("groups", request)) ?? null };
  }
}

/** @param {import("./client.js").DescribedConfigs["configs"]} configs */
const valuesOf = (configs) => Object.fromEntries(configs.map(({ name, value }) => [name, value]));

/**
 * Returns a broker's `Pod` field, and its configs if they were read.
 *
 * @param {number} broker
 * @param {number[] | undefined} tag
 * @param {import("./client.js").DescribedConfigs["configs"] | undefined} configs
 */
function descriptionOf(broker, tag, configs) {
  const entries = configs?.map(({ name, value, isSensitive, configSource }) => [
    name,
    { value, isSensitive, isDefault: configSource === DEFAULT_CONFIG },
  ]);
  return { broker, tag: tag ?? null, configs: entries ? Object.fromEntries(entries) : null };
}
