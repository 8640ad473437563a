// @ts-check
// Loaded clusters, which need no freeing.
import { argumentsText, decoded } from "./arguments.js";
import { loadRequest, methodRequest, resultOf } from "./cluster-calls.js";
import { CLUSTER } from "./fields.js";
import { METHODS } from "./methods.js";
import { Models } from "./models.js";
import { seeded } from "./seed.js";

/** @typedef {() => import("./models.js").Model} Parse */

/** The key of a function that returns the cluster behind a proxy. */
const TARGET = Symbol("target");

/**
 * Returns an engine's functions with `load`, and with a `place` whose result always has a verdict.
 *
 * @template {{ enter: Function }} Api
 * @param {Api} api
 */
export function withClusters(api) {
  const models = new Models();
  const collected = new FinalizationRegistry(models.evict);
  /** @param {Parse} parse */
  const modelOf = (parse) => models.get(parse, parse);

  /**
   * Returns a function that passes these arguments, as they are now, to the engine.
   *
   * @template Result
   * @param {unknown[]} values
   * @param {(engine: any, text: string, texts: string[]) => Result} run
   * @returns {() => Result}
   */
  function bound(values, run) {
    const written = argumentsText(values);
    return () => api.enter(() => written, null, run);
  }

  /** @type {WeakMap<object, { parse: Parse, summary?: any, topics?: any }>} */
  const states = new WeakMap();

  /**
   * Returns a cluster's state. It is not in private fields, which a proxy or a deep copy of the object would lack.
   *
   * @param {any} cluster
   */
  function stateOf(cluster) {
    return states.get(cluster[TARGET]?.() ?? cluster) ?? register(cluster, parserOf(cluster[CLUSTER]));
  }

  /**
   * @param {object} cluster
   * @param {Parse} parse
   * @returns {NonNullable<ReturnType<typeof states.get>>}
   */
  function register(cluster, parse) {
    const state = { parse };
    modelOf(parse);
    states.set(cluster, state);
    collected.register(cluster, parse);
    return state;
  }

  /**
   * @param {unknown} inputs
   * @param {unknown} [options]
   * @returns {Parse}
   */
  function parserOf(inputs, options) {
    return bound([loadRequest(inputs, options)], ({ Model }, text, texts) => new Model(text, texts));
  }

  /**
   * @param {object} cluster
   * @param {string} name
   * @param {unknown[]} values
   */
  function call(cluster, name, ...values) {
    const { parse } = stateOf(cluster);
    return bound(values, (_, text, texts) => modelOf(parse).call(name, text, texts))();
  }

  /**
   * @param {object} cluster
   * @param {string} name
   * @param {unknown} argument
   */
  function derived(cluster, name, argument) {
    const { parse } = stateOf(cluster);
    return new Cluster(bound([decoded(argument)], (_, text, texts) => modelOf(parse).derive(name, text, texts)));
  }

  class Cluster {
    /** @param {Parse} parse */
    constructor(parse) {
      register(this, parse);
      // Every way of copying an object reads its enumerable properties.
      Object.defineProperty(this, CLUSTER, { enumerable: true, get: () => call(this, "toExactJson") });
      // A reactive proxy wraps the objects that it returns, but not functions.
      Object.defineProperty(this, TARGET, { value: () => this });
    }

    get summary() {
      return (stateOf(this).summary ??= JSON.parse(call(this, "summary")));
    }

    get brokers() {
      return this.summary.brokers;
    }

    get topics() {
      return (stateOf(this).topics ??= JSON.parse(call(this, "topics")));
    }

    get rules() {
      return this.summary.settings?.rules ?? [];
    }

    get notes() {
      return this.summary.notes;
    }

    /** @param {unknown} choice */
    adopt(choice) {
      return derived(this, "adopt", choice);
    }

    /** @param {unknown} plan */
    after(plan) {
      return derived(this, "after", plan);
    }

    /** @param {{ redact?: boolean }} [options] */
    toJson(options) {
      return call(this, "toJson", options?.redact);
    }

    /** Makes `JSON.stringify` write a snapshot. */
    toJSON() {
      return JSON.parse(call(this, "toExactJson"));
    }

    static {
      for (const name of Object.keys(METHODS)) {
        /**
         * @this {Cluster}
         * @param {unknown[]} values
         */
        const method = function (...values) {
          return resultOf(name, call(this, name, methodRequest(name, values)));
        };
        Object.defineProperty(this.prototype, name, { value: method, writable: true, configurable: true });
      }
    }
  }

  /**
   * @param {unknown} inputs
   * @param {unknown} [options]
   */
  const load = (inputs, options) => new Cluster(parserOf(inputs, options));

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
    for (const field of "verdict" in placed ? [] : ["verdict", "findings", "notChecked"]) {
      Object.defineProperty(placed, field, {
        configurable: true,
        get: () => (checked ??= run("checkedPlace"))[field],
        set(value) {
          Object.defineProperty(placed, field, { value, enumerable: true, writable: true });
        },
      });
    }
    return placed;
  }

  return { ...api, load, place };
}
