// @ts-check
// The inside of the worker: it runs the engine, and keeps the parsed clusters.
import { Models } from "../models.js";
import { api, once } from "../whole.js";
import { serve } from "./channel.js";

/**
 * @typedef {object} Call
 * @property {string} name
 * @property {string} text the arguments, as `argumentsText` writes them
 * @property {(string | Source)[]} texts the long texts and the clusters among the arguments
 * @property {Source} [cluster] the cluster whose method is called
 * @typedef {{ id: number, call?: Call }} Source a cluster, with the call that creates it unless the worker should have it
 */

const models = new Models();

/** Thrown for a cluster that this worker does not have. */
const UNKNOWN = Symbol("unknown cluster");

/**
 * @param {any} engine
 * @param {Source} source
 * @returns {import("../models.js").Model}
 */
function modelOf(engine, { id, call }) {
  return models.get(id, () => {
    if (!call) throw UNKNOWN;
    const { name, text, cluster } = call;
    const texts = textsOf(engine, call);
    return cluster ? modelOf(engine, cluster).derive(name, text, texts) : new engine.Model(text, texts);
  });
}

/**
 * @param {any} engine
 * @param {Call} call
 * @returns {string[]}
 */
const textsOf = (engine, { texts }) =>
  texts.map((own) => (typeof own === "string" ? own : modelOf(engine, own).call("toExactJson", "[]", [])));

/**
 * @param {any} engine
 * @param {Call} call
 * @returns {unknown}
 */
function answer(engine, call) {
  const { name, text, cluster } = call;
  const texts = textsOf(engine, call);
  if (name === "placeFlat") return engine.placeFlat(text, texts);
  return (cluster ? modelOf(engine, cluster) : engine).call(name, text, texts);
}

const FUNCTIONS = {
  ready() {},

  /**
   * Returns null if the call has to be repeated with the sources of its clusters.
   *
   * @param {{ call: Call, collected: number[] }} request
   */
  call({ call, collected }) {
    collected.forEach(models.evict);
    try {
      return api.enter(() => [call], null, answer);
    } catch (thrown) {
      if (thrown === UNKNOWN) return null;
      throw thrown;
    }
  },
};

/** @param {import("./channel.js").Port} [port] */
export const start = (port) => serve(once(), FUNCTIONS, port);
