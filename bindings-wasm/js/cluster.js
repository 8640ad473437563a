// @ts-check
// Loaded clusters, which need no freeing.
//
// The garbage collector cannot see an engine's memory, and runs finalizers only when the event loop turns. So the engine
// keeps only the clusters that were used last. Each object keeps its inputs, and is parsed again if it was evicted.
import { argumentsText, decoded } from "./arguments.js";
import { CALLS } from "./calls.js";
import { isMissing, withFields } from "./fields.js";
import { METHODS } from "./methods.js";
import { seeded } from "./seed.js";

/**
 * @typedef {object} Model the engine's parsed cluster
 * @property {(name: string, text: string, texts: string[]) => string} call
 * @property {(text: string, texts: string[]) => Model} after
 * @property {() => void} free
 * @typedef {() => Model} Parse
 */

/** The number of parsed clusters that an engine keeps. */
const CAPACITY = 8;

/** @param {unknown} item */
const isInput = (item) => typeof item === "string" || item instanceof Uint8Array || Array.isArray(item);

/**
 * A list that holds texts, bytes or lists is several inputs. Any other list is decoded JSON, such as brokers.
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

  class Cluster {
    #parse;
    /** @type {any} */
    #summary;

    /** @param {Parse} parse */
    constructor(parse) {
      this.#parse = parse;
      modelOf(parse);
      collected.register(this, parse);
    }

    /**
     * @param {string} name
     * @param {unknown[]} values
     */
    #call(name, ...values) {
      return bound(values, (_, text, texts) => modelOf(this.#parse).call(name, text, texts))();
    }

    get summary() {
      this.#summary ??= JSON.parse(this.#call("summary"));
      return this.#summary;
    }

    get brokers() {
      return this.summary.brokers;
    }

    get notes() {
      return this.summary.notes;
    }

    /** @param {unknown} plan */
    after(plan) {
      const parse = this.#parse;
      return new Cluster(bound([decoded(plan)], (_, text, texts) => modelOf(parse).after(text, texts)));
    }

    /** @param {{ redact?: boolean }} [options] */
    toJson(options) {
      return this.#call("toJson", options?.redact);
    }

    static {
      for (const [name, positional] of Object.entries(METHODS)) {
        const isText = CALLS[/** @type {keyof typeof CALLS} */ (name)] === "text";
        /**
         * @this {Cluster}
         * @param {unknown[]} values
         */
        const method = function (...values) {
          const fields = Object.fromEntries(positional.map((field, at) => [field, values[at]]));
          const request = withFields(values[positional.length], fields);
          const result = this.#call(name, name.startsWith("generate") ? seeded(request) : request);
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
  const load = (inputs, options) => {
    const request = withFields(options, { inputs: listOf(inputs) });
    return new Cluster(bound([request], ({ Model }, text, texts) => new Model(text, texts)));
  };
  return { ...api, load };
}
