// @ts-check
// Loaded clusters, which need no freeing.
//
// The garbage collector cannot see an engine's memory, and runs finalizers only when the event loop turns. So the engine
// keeps only the clusters that were used last. Each object keeps its inputs, and is parsed again if it was evicted.
import { argumentsText, decoded } from "./arguments.js";
import { CALLS } from "./calls.js";
import { CLUSTER, isMissing, withFields } from "./fields.js";
import { METHODS } from "./methods.js";
import { seeded } from "./seed.js";

/**
 * @typedef {object} Model the engine's parsed cluster
 * @property {(name: string, text: string, texts: string[]) => string} call
 * @property {(name: string, text: string, texts: string[]) => Model} derive
 * @property {() => void} free
 * @typedef {() => Model} Parse
 */

/** The number of parsed clusters that an engine keeps. */
const CAPACITY = 8;

/** The key of a function that returns the cluster behind a proxy. */
const TARGET = Symbol("target");

const SEEDED = /^(place|addPartitions|explain|generate)/;

/** @param {any} item */
const isInput = (item) =>
  typeof item === "string" ||
  item instanceof Uint8Array ||
  Array.isArray(item) ||
  CLUSTER in Object(item) ||
  item?.podstripeSnapshot;

/**
 * A list that holds texts, bytes, clusters or lists is several inputs. Any other list is decoded JSON, such as brokers.
 *
 * @param {unknown} inputs
 */
function listOf(inputs) {
  if (isMissing(inputs)) return [];
  return Array.isArray(inputs) && inputs.some(isInput) ? inputs : [inputs];
}

/**
 * Returns an engine's functions with `load`.
 *
 * @template {{ enter: Function }} Api
 * @param {Api} api
 */
export function withClusters(api) {
  /** @type {Map<Parse, Model>} The engine's models by the function that parses each, least recently used first. */
  const models = new Map();
  /** @param {Parse} parse */
  const evict = (parse) => {
    models.get(parse)?.free();
    models.delete(parse);
  };
  const collected = new FinalizationRegistry(evict);

  /** @param {Parse} parse */
  function modelOf(parse) {
    const model = models.get(parse) ?? parse();
    models.delete(parse);
    models.set(parse, model);
    [...models.keys()].slice(0, -CAPACITY).forEach(evict);
    return model;
  }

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
    return bound([withFields(options, { inputs: listOf(inputs) })], ({ Model }, text, texts) => new Model(text, texts));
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
      for (const [name, positional] of Object.entries(METHODS)) {
        const isText = CALLS[/** @type {keyof typeof CALLS} */ (name)] === "text";
        /**
         * @this {Cluster}
         * @param {unknown[]} values
         */
        const method = function (...values) {
          const given = positional.map((field, at) => [field, values[at]]);
          const fields = Object.fromEntries(given.filter(([, value]) => !isMissing(value)));
          const request = withFields(values[positional.length], fields);
          const result = call(this, name, SEEDED.test(name) ? seeded(request) : request);
          return isText ? result : JSON.parse(result);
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
  return { ...api, load };
}
