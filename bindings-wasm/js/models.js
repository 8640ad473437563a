// @ts-check
// The parsed clusters that an engine keeps.
//
// The garbage collector cannot see an engine's memory, and runs finalizers only when the event loop turns. So the engine
// keeps only the clusters that were used last. Each object keeps its source, and is parsed again if it was evicted.

/**
 * @typedef {object} Model the engine's parsed cluster
 * @property {(name: string, text: string, texts: string[]) => string} call
 * @property {(name: string, text: string, texts: string[]) => Model} derive
 * @property {() => void} free
 * @typedef {{ Model: new (text: string, texts: string[]) => Model }} Engine
 * @typedef {object} Call
 * @property {string} name
 * @property {string} text the arguments, as `argumentsText` writes them
 * @property {(string | Source)[]} texts the long texts, and a worker's clusters, among the arguments
 * @property {Source} [cluster] the cluster whose method is called
 * @typedef {{ id: number, call?: Call }} Source a cluster, with the call that creates it unless a worker should have it
 * @typedef {object} Weight
 * @property {number} size the length of the inputs, as the engines do not report a model's memory
 * @property {boolean} isRestored whether the cluster was needed again after it was evicted
 * @typedef {Weight & { model: Model }} Entry
 */

const MAX_CLUSTERS = 8;
/** The total size that is always allowed. */
const MIN_BUDGET = 2 * 2 ** 20;
/** Room for the largest cluster, two projections of it and some small ones, so that using them in turn parses nothing. */
const BUDGET_OVER_LARGEST = 3.5;
/** More room for restored clusters, which show that a program uses more than three in turn. */
const RESTORED_BUDGET = 64 * 2 ** 20;
/** A region that holds the cached models and the next input, as a multiple of that input's size, and in bytes. */
const [REGION_OVER_INPUT, MAX_REGION] = [5, 2 ** 30];
/** The length at which a chain of derived clusters is replaced by a snapshot. */
const MAX_STEPS = 8;

/** Thrown for an evicted cluster whose source has no call. */
export const UNKNOWN = Symbol("unknown cluster");

/** @type {(call: Call) => Source[]} */
const parentsOf = ({ cluster, texts }) => [cluster, ...texts].filter((own) => typeof own === "object");

/** @type {(source: Source) => number} */
const stepsOf = ({ call }) => (call ? parentsOf(call).reduce((sum, parent) => sum + 1 + stepsOf(parent), 0) : 0);

/**
 * Returns the clusters whose history must be replaced by a snapshot before this call derives another from them. Saving
 * the parent instead of the child takes one snapshot however many children it has.
 *
 * @param {Call} call
 */
export const dueForSnapshot = (call) => parentsOf(call).filter((parent) => stepsOf(parent) >= MAX_STEPS);

/** @type {(entry: Entry) => string} */
const snapshotOf = ({ model }) => model.call("toExactJson", "[]", []);

/** @type {(weights: Weight[]) => number} */
const totalOf = (weights) => weights.reduce((sum, { size }) => sum + size, 0);

/** @param {Weight[]} weights */
function fit(weights) {
  const budget = Math.max(MIN_BUDGET, ...weights.map(({ size }) => BUDGET_OVER_LARGEST * size));
  const extra = Math.min(RESTORED_BUDGET, totalOf(weights.filter(({ isRestored }) => isRestored)));
  return weights.length <= MAX_CLUSTERS && totalOf(weights) <= budget + extra;
}

export class Models {
  /** @type {Map<number, Entry>} Least recently used first. */
  #entries = new Map();
  #reserve;
  #reserved = 0;

  /** @param {(bytes: number) => void} [reserve] adds one free region to the memory of a WebAssembly engine */
  constructor(reserve) {
    this.#reserve = reserve;
  }

  /**
   * Creates a cluster, which counts as a use of those that it derives from.
   *
   * @param {Engine} engine
   * @param {Required<Source>} source
   */
  create(engine, source) {
    for (const parent of parentsOf(source.call)) this.#use(engine, parent);
    const entry = this.#build(engine, source, false);
    this.#entries.set(source.id, entry);
    return entry.model;
  }

  /**
   * Returns a model, which is valid until the next call.
   *
   * @param {Engine} engine
   * @param {Source} source
   */
  get(engine, source) {
    return this.#use(engine, source).model;
  }

  /**
   * Returns a call's texts, with a snapshot in place of each cluster.
   *
   * @param {Engine} engine
   * @param {Call} call
   */
  textsOf(engine, { texts }) {
    return texts.map((own) => (typeof own === "string" ? own : snapshotOf(this.#use(engine, own))));
  }

  /** @param {number} id */
  evict = (id) => {
    this.#entries.get(id)?.model.free();
    this.#entries.delete(id);
  };

  /**
   * @param {Engine} engine
   * @param {Source} source
   */
  #use(engine, source) {
    const entry = this.#entries.get(source.id) ?? this.#build(engine, source, true);
    this.#entries.delete(source.id);
    this.#entries.set(source.id, entry);
    return entry;
  }

  /**
   * Evicts before a model is built, so that it reuses the memory. That of WebAssembly never shrinks.
   *
   * @param {Weight} weight
   * @param {Entry} [parent]
   */
  #makeRoom(weight, parent) {
    for (const [id, entry] of this.#entries) {
      if (fit([...this.#entries.values(), weight])) return;
      if (entry !== parent) this.evict(id);
    }
  }

  /**
   * The module's allocator never joins the regions by which it grows. Models scatter over them until none has room for
   * an input, and each load adds another. So the second load of a similar size reserves one region for all later ones.
   *
   * @param {number} size
   */
  #avoidFragments(size) {
    const bytes = Math.min(REGION_OVER_INPUT * size, MAX_REGION);
    if (bytes <= 1.25 * this.#reserved || ![...this.#entries.values()].some((own) => 2 * own.size > size)) return;
    this.#reserved = bytes;
    this.#reserve?.(bytes);
  }

  /**
   * @param {Engine} engine
   * @param {Source} source
   * @param {boolean} isRestored
   * @returns {Entry}
   */
  #build(engine, { call }, isRestored) {
    if (!call) throw UNKNOWN;
    const { name, text, cluster } = call;
    const texts = call.texts.map((own) => (typeof own === "string" ? own : this.#borrow(engine, own, snapshotOf)));
    const size = texts.reduce((sum, own) => sum + own.length, text.length);
    /** @param {Entry} [parent] */
    const build = (parent) => {
      // A plan mostly replaces partitions, so a sum would overstate the size, and with it the budget.
      const weight = { size: Math.max(parent?.size ?? 0, size), isRestored };
      this.#makeRoom(weight, parent);
      if (!parent) this.#avoidFragments(size);
      return { ...weight, model: parent ? parent.model.derive(name, text, texts) : new engine.Model(text, texts) };
    };
    return cluster ? this.#borrow(engine, cluster, build) : build();
  }

  /**
   * Reads an ancestor without caching it, which would evict the clusters that are in use.
   *
   * @template Result
   * @param {Engine} engine
   * @param {Source} source
   * @param {(entry: Entry) => Result} read
   */
  #borrow(engine, source, read) {
    const cached = this.#entries.get(source.id);
    const entry = cached ?? this.#build(engine, source, true);
    try {
      return read(entry);
    } finally {
      if (!cached) entry.model.free();
    }
  }
}
