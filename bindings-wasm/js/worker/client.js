// @ts-check
// The functions of `podstripe/worker`. Arguments and results cross as the text that the engine reads and writes.
import { bind } from "../api.js";
import { argumentsText } from "../arguments.js";
import { CALLS } from "../calls.js";
import { PlacementError } from "../error.js";
import { tagOf } from "../fields.js";
import { engine } from "../instance.js";
import { connect } from "./channel.js";
import { clustersOf } from "./cluster.js";
import { takeSignal } from "./signal.js";

/** @import { Call } from "../models.js" */

const CONVERT = {
  arguments: (/** @type {unknown[]} */ values, /** @type {string=} */ name) => argumentsText(values, name, true),
  options: () => [],
  head: (/** @type {object} */ head) => head,
  details: () => undefined,
};

/**
 * @param {any} source anything that `init` of `podstripe` takes
 * @returns {Promise<WebAssembly.Module>}
 */
async function compiled(source) {
  if (tagOf(source) === "WebAssembly.Module") return source;
  const isAddress = typeof source === "string" || tagOf(source) === "URL" || tagOf(source) === "Request";
  const found = isAddress ? await fetch(source) : source;
  if (tagOf(found) !== "Response") return WebAssembly.compile(found);
  if (!found.ok) throw new Error(`HTTP ${found.status} for ${found.url}`);
  return found.headers.get("content-type") === "application/wasm"
    ? WebAssembly.compileStreaming(found)
    : WebAssembly.compile(await found.arrayBuffer());
}

/**
 * Returns the exports for one runtime.
 *
 * @param {() => import("./channel.js").Started["worker"]} spawn
 * @param {() => unknown} bundled returns the default source of the module
 * @returns {Record<string, any>}
 */
export function clientOf(spawn, bundled) {
  /** @type {unknown} */
  let given;
  /** @type {Promise<WebAssembly.Module> | undefined} */
  let module;
  /** @type {import("./channel.js").Channel<Record<string, (argument: unknown) => unknown>>} */
  const channel = connect(async () => {
    module ??= Promise.resolve(given ?? bundled()).then(compiled);
    // A failed download is tried again by the next call.
    module.catch(() => (module = undefined));
    return { module: await module, worker: spawn() };
  });
  const { load, send } = clustersOf((request, signal) => channel("call", request, { signal }));

  /**
   * @param {string} name
   * @param {unknown[]} values
   */
  async function invoke(name, ...values) {
    const [signal, ...rest] = takeSignal(values);
    /** @type {(name: string, text: string, texts: Call["texts"]) => Promise<unknown>} */
    const call = (own, text, texts) => send({ name: own, text, texts }, signal);
    /** @type {Record<string, Function>} */
    const functions = bind(() => ({ call, placeFlat: call.bind(null, "placeFlat") }), CONVERT);
    return functions[name](...rest);
  }

  /** @param {unknown} [source] */
  async function init(source) {
    given = source;
    await channel("ready", null);
  }

  const names = [...Object.keys(CALLS), "placeJson", "placeFlat"];
  return {
    ...Object.fromEntries(names.map((name) => [name, invoke.bind(null, name)])),
    load,
    init,
    engine,
    PlacementError,
  };
}
