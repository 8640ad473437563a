// Loaded clusters, which need no freeing.
//
// The garbage collector cannot see an engine's memory, and runs finalizers only when the event loop turns. So the engine
// keeps only the clusters that were used last. Each object keeps its inputs, and is parsed again if it was evicted.
import { argumentsText } from "./arguments.js";
import { CALLS } from "./calls.js";
import { isMissing, withFields } from "./fields.js";
import { METHODS } from "./methods.js";
import { seeded } from "./seed.js";

/** The number of parsed clusters that an engine keeps. */
const CAPACITY = 16;

/** A list of texts or bytes is several inputs. Any other list is decoded JSON, such as brokers. */
function listOf(inputs) {
  if (isMissing(inputs)) return [];
  const isInput = (item) => typeof item === "string" || item instanceof Uint8Array || Array.isArray(item);
  return Array.isArray(inputs) && inputs.some(isInput) ? inputs : [inputs];
}

/** Returns an engine's functions with `load`. */
export function withClusters(api) {
  /** The engine's models by the function that parses each, least recently used first. */
  const models = new Map();
  const evict = (parse) => {
    models.get(parse)?.free();
    models.delete(parse);
  };
  const collected = new FinalizationRegistry(evict);

  function modelOf(parse) {
    const model = models.get(parse) ?? parse();
    models.delete(parse);
    models.set(parse, model);
    if (models.size > CAPACITY) evict(models.keys().next().value);
    return model;
  }

  /** Returns a function that passes these arguments, as they are now, to the engine. */
  function bound(values, run) {
    const written = argumentsText(values);
    return () => api.enter(() => written, null, run);
  }

  class Cluster {
    #parse;
    #summary;

    constructor(parse) {
      this.#parse = parse;
      modelOf(parse);
      collected.register(this, parse);
    }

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

    after(plan) {
      const parse = this.#parse;
      return new Cluster(bound([plan], (_, text, texts) => modelOf(parse).after(text, texts)));
    }

    toJson(options) {
      return this.#call("toJson", options?.redact);
    }

    static {
      for (const [name, positional] of Object.entries(METHODS)) {
        Cluster.prototype[name] = function (...values) {
          const fields = Object.fromEntries(positional.map((field, at) => [field, values[at]]));
          const request = withFields(values[positional.length], fields);
          const result = this.#call(name, name.startsWith("generate") ? seeded(request) : request);
          return CALLS[name] === "text" ? result : JSON.parse(result);
        };
      }
    }
  }

  const load = (inputs, options) => {
    const request = withFields(options, { inputs: listOf(inputs) });
    return new Cluster(bound([request], ({ Model }, text, texts) => new Model(text, texts)));
  };
  return { ...api, load };
}
