// @ts-check
// Loaded clusters, which need no freeing.
import { argumentsText } from "./arguments.js";
import { loadRequest, methodRequest, resultOf } from "./cluster-calls.js";
import { DERIVATIONS, LISTS } from "./derivations.js";
import { CLUSTER, linked } from "./fields.js";
import { METHODS } from "./methods.js";
import { Models, dueForSnapshot } from "./models.js";
import { seeded } from "./seed.js";
import { INSPECT, describeCluster, withSummary } from "./summary.js";

/** @import { Call, Engine, Source } from "./models.js" */

/** The key of a function that returns the cluster behind a proxy. */
const TARGET = Symbol("target");

/**
 * Returns a call with its argument as it is now.
 *
 * @param {string} name
 * @param {unknown} argument
 * @param {Source} [cluster]
 * @returns {Call}
 */
function callOf(name, argument, cluster) {
  const [text, texts] = argumentsText([argument], name);
  return { name, text, texts, cluster };
}

/** @type {(...values: unknown[]) => Call} */
const loadCall = (...values) => callOf("load", loadRequest(...values));

/**
 * Returns an engine's functions with `load`, and with a `place` whose result always has a verdict.
 *
 * @template {{ enter: Function }} Api
 * @param {Api} api
 * @param {(bytes: number) => void} [reserve] see `Models`
 */
export function withClusters(api, reserve) {
  const models = new Models(reserve);
  const collected = new FinalizationRegistry(models.evict);
  let count = 0;

  /** @type {<Result>(run: (engine: Engine) => Result) => Result} */
  const inEngine = (run) => api.enter(() => [], null, run);

  /** @type {WeakMap<object, { source: Source, summary?: any, lists?: Record<string, unknown> }>} */
  const states = new WeakMap();

  /**
   * Returns a cluster's state. It is not in private fields, which a proxy or a deep copy of the object would lack.
   *
   * @param {any} cluster
   */
  function stateOf(cluster) {
    return states.get(cluster[TARGET]?.() ?? cluster) ?? register(cluster, loadCall(cluster[CLUSTER]));
  }

  /**
   * @param {object} cluster
   * @param {Call} creation
   * @returns {NonNullable<ReturnType<typeof states.get>>}
   */
  function register(cluster, creation) {
    const state = { source: { id: (count += 1), call: creation } };
    inEngine((engine) => models.create(engine, state.source));
    states.set(cluster, state);
    collected.register(cluster, state.source.id);
    return state;
  }

  /**
   * @param {object} cluster
   * @param {string} name
   * @param {unknown[]} values
   */
  function call(cluster, name, ...values) {
    const { source } = stateOf(cluster);
    const written = argumentsText(values, name);
    return inEngine((engine) => models.get(engine, source).call(name, ...written));
  }

  /**
   * @param {object} cluster
   * @param {string} name
   * @param {unknown} argument
   */
  function derived(cluster, name, argument) {
    const creation = callOf(name, argument, stateOf(cluster).source);
    for (const source of dueForSnapshot(creation)) source.call = loadCall(call(cluster, "toExactJson"));
    return new Cluster(creation);
  }

  class Cluster {
    /** @param {Call} creation */
    constructor(creation) {
      register(this, creation);
      // Every way of copying an object reads its enumerable properties.
      Object.defineProperty(this, CLUSTER, { enumerable: true, get: () => call(this, "toExactJson") });
      // A reactive proxy wraps the objects that it returns, but not functions.
      Object.defineProperty(this, TARGET, { value: () => this });
    }

    get summary() {
      return (stateOf(this).summary ??= linked(JSON.parse(call(this, "summary"))));
    }

    get brokers() {
      return this.summary.brokers;
    }

    get rules() {
      return this.summary.settings?.rules ?? [];
    }

    get notes() {
      return this.summary.notes;
    }

    /** @param {{ redact?: boolean }} [options] */
    toJson(options) {
      return call(this, "toJson", options?.redact);
    }

    /** Makes `JSON.stringify` write a snapshot. */
    toJSON() {
      return JSON.parse(call(this, "toExactJson"));
    }

    [INSPECT]() {
      return describeCluster(this.summary);
    }
  }

  /**
   * @param {string} name
   * @param {(cluster: Cluster, values: unknown[]) => unknown} run
   */
  function define(name, run) {
    /**
     * @this {Cluster}
     * @param {unknown[]} values
     */
    const value = function (...values) {
      return run(this, values);
    };
    Object.defineProperty(Cluster.prototype, name, { value, writable: true, configurable: true });
  }

  for (const name of Object.keys(METHODS)) {
    define(name, (cluster, values) => {
      const request = methodRequest(name, values);
      return resultOf(name, call(cluster, name, request));
    });
  }
  for (const [name, argumentOf] of Object.entries(DERIVATIONS)) {
    define(name, (cluster, values) => derived(cluster, name, argumentOf(...values)));
  }
  for (const name of LISTS) {
    Object.defineProperty(Cluster.prototype, name, {
      configurable: true,
      get() {
        const lists = (stateOf(this).lists ??= {});
        return (lists[name] ??= JSON.parse(call(this, name)));
      },
    });
  }

  /** @param {unknown[]} values */
  const load = (...values) => new Cluster(loadCall(...values));

  /**
   * The result for only brokers and rules comes without its check, which takes longer than placing. It runs on first use.
   *
   * @param {unknown} request
   */
  function place(request) {
    const written = argumentsText([seeded(request)]);
    /** @param {string} name */
    const run = (name) =>
      JSON.parse(
        api.enter(
          () => [],
          null,
          (/** @type {any} */ engine) => engine.call(name, ...written),
        ),
      );
    const placed = run("place");
    /** @type {any} */
    let checked;
    for (const field of "verdict" in placed ? [] : ["verdict", "findings", "notChecked", "overview"]) {
      Object.defineProperty(placed, field, {
        configurable: true,
        get: () => (checked ??= run("checkedPlace"))[field],
        set(value) {
          Object.defineProperty(placed, field, { value, enumerable: true, writable: true });
        },
      });
    }
    return withSummary(placed);
  }

  return { ...api, load, place };
}
