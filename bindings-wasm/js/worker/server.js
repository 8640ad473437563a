// @ts-check
// The inside of the worker: it runs the engine, and keeps the parsed clusters.
import { Models, UNKNOWN } from "../models.js";
import { api, once, reserve } from "../whole.js";
import { serve } from "./channel.js";

/**
 * @typedef {object} Request
 * @property {import("../models.js").Call} call
 * @property {number} [creates] the id of the cluster that the call creates. The result is then its summary
 * @property {number[]} collected the clusters that can be freed
 */

const models = new Models(reserve);

/**
 * @param {any} engine
 * @param {Request} request
 * @returns {unknown}
 */
function answer(engine, { call, creates }) {
  if (creates) return models.create(engine, { id: creates, call }).call("summary", "[]", []);
  const { name, text, cluster } = call;
  const texts = models.textsOf(engine, call);
  if (name === "placeFlat") return engine.placeFlat(text, texts);
  return (cluster ? models.get(engine, cluster) : engine).call(name, text, texts);
}

const FUNCTIONS = {
  ready() {},

  /**
   * Returns null if the call has to be repeated with the sources of its clusters.
   *
   * @param {Request} request
   */
  call(request) {
    request.collected.forEach(models.evict);
    try {
      return api.enter(() => [request], null, answer);
    } catch (thrown) {
      if (thrown === UNKNOWN) return null;
      throw thrown;
    }
  },
};

/** @param {import("./channel.js").Port} [port] */
export const start = (port) => serve(once(), FUNCTIONS, port);
