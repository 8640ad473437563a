// @ts-check
// Clusters that stay in the worker. Each object keeps its inputs, and sends them again if the worker evicted the cluster or
// was replaced.
import { argumentsText } from "../arguments.js";
import { loadRequest, methodRequest, resultOf } from "../cluster-calls.js";
import { DERIVATIONS, LISTS } from "../derivations.js";
import { CLUSTER, linked } from "../fields.js";
import { METHODS } from "../methods.js";
import { dueForSnapshot } from "../models.js";
import { INSPECT, describeCluster } from "../summary.js";
import { takeSignal } from "./signal.js";

/** @import { Call, Source } from "../models.js" */

/**
 * Returns a call that names its clusters by id.
 *
 * @param {Call} call
 * @returns {Call}
 */
const withoutSources = ({ cluster, texts, ...rest }) => ({
  ...rest,
  cluster: cluster && { id: cluster.id },
  texts: texts.map((own) => (typeof own === "string" ? own : { id: own.id })),
});

/**
 * @param {string} name
 * @param {unknown} argument
 * @param {Source} [cluster]
 * @returns {Call}
 */
function callOf(name, argument, cluster) {
  const [text, texts] = argumentsText([argument], name, true);
  return { name, text, texts, cluster };
}

/**
 * Returns `load`, and the function that sends any call.
 *
 * @param {(request: import("./server.js").Request, signal?: AbortSignal) => Promise<any>} post
 */
export function clustersOf(post) {
  let count = 0;
  /** @type {number[]} The clusters that the worker can free. They are sent with the next call. */
  const collected = [];
  const registry = new FinalizationRegistry((/** @type {number} */ id) => collected.push(id));

  /**
   * @param {Call} call
   * @param {AbortSignal} [signal]
   * @param {number} [creates]
   */
  async function send(call, signal, creates) {
    const result = await post({ call: withoutSources(call), creates, collected: collected.splice(0) }, signal);
    return result ?? post({ call, creates, collected: [] }, signal);
  }

  /**
   * @param {Call} call
   * @param {AbortSignal} [signal]
   * @returns {Promise<Cluster>}
   */
  async function created(call, signal) {
    for (const parent of dueForSnapshot(call)) {
      parent.call = callOf("load", loadRequest(await send(callOf("toExactJson", null, parent), signal), undefined));
    }
    const source = { id: (count += 1), call };
    registry.register(source, source.id);
    return new Cluster(source, JSON.parse(await send(call, signal, source.id)));
  }

  class Cluster {
    /**
     * @param {Source} source
     * @param {import("podstripe").ClusterSummary} summary
     */
    constructor(source, summary) {
      this.summary = linked(summary);
      this.brokers = summary.brokers;
      this.rules = summary.settings?.rules ?? [];
      this.notes = summary.notes;
      // A function passes through a reactive proxy unchanged, and makes `structuredClone` fail instead of losing data.
      Object.assign(this, { [CLUSTER]: () => source });
    }

    [INSPECT]() {
      return describeCluster(this.summary);
    }

    toJSON() {
      throw new TypeError("a cluster of podstripe/worker stays in the worker; use await cluster.toJson()");
    }
  }

  /** @type {(cluster: any) => Source} */
  const sourceOf = (cluster) => cluster[CLUSTER]();

  /**
   * @param {string} name
   * @param {(source: Source, signal: AbortSignal | undefined, ...values: any[]) => Promise<unknown>} run
   */
  function define(name, run) {
    /**
     * @this {Cluster}
     * @param {unknown[]} values
     */
    const value = async function (...values) {
      return run(sourceOf(this), ...takeSignal(values));
    };
    Object.defineProperty(Cluster.prototype, name, { value, writable: true, configurable: true });
  }

  for (const name of Object.keys(METHODS)) {
    define(name, async (source, signal, ...values) => {
      const request = methodRequest(name, values);
      return resultOf(name, await send(callOf(name, request, source), signal));
    });
  }
  for (const [name, argumentOf] of Object.entries(DERIVATIONS)) {
    define(name, (source, signal, ...values) => created(callOf(name, argumentOf(...values), source), signal));
  }
  for (const name of LISTS) {
    /** @type {WeakMap<Source, unknown>} */
    const lists = new WeakMap();
    Object.defineProperty(Cluster.prototype, name, {
      configurable: true,
      get() {
        const source = sourceOf(this);
        if (!lists.has(source)) {
          const list = send(callOf(name, null, source)).then(JSON.parse);
          lists.set(source, list);
          list.catch(() => lists.delete(source));
        }
        return lists.get(source);
      },
    });
  }
  define("toJson", (source, signal, options) => send(callOf("toJson", options?.redact, source), signal));

  /** @param {unknown[]} values */
  async function load(...values) {
    const [signal, ...rest] = takeSignal(values);
    return created(callOf("load", loadRequest(...rest)), signal);
  }

  return { load, send };
}
