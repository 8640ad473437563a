// @ts-check
// The parsed clusters that an engine keeps.
//
// The garbage collector cannot see an engine's memory, and runs finalizers only when the event loop turns. So the engine
// keeps only the clusters that were used last. Each object keeps its inputs, and is parsed again if it was evicted.

/**
 * @typedef {object} Model the engine's parsed cluster
 * @property {(name: string, text: string, texts: string[]) => string} call
 * @property {(name: string, text: string, texts: string[]) => Model} derive
 * @property {() => void} free
 */

const CAPACITY = 8;

export class Models {
  /** @type {Map<unknown, Model>} Least recently used first. */
  #models = new Map();

  /**
   * Returns a model, which is valid until the next call.
   *
   * @param {unknown} key
   * @param {() => Model} parse
   */
  get(key, parse) {
    const model = this.#models.get(key) ?? parse();
    this.#models.delete(key);
    this.#models.set(key, model);
    [...this.#models.keys()].slice(0, -CAPACITY).forEach(this.evict);
    return model;
  }

  /** @param {unknown} key */
  evict = (key) => {
    this.#models.get(key)?.free();
    this.#models.delete(key);
  };
}
