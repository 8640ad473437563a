// @ts-check
// Calls functions in a worker. WebAssembly cannot be interrupted, so cancelling a running call replaces the worker.
import { PlacementError } from "../error.js";
import { createBirpc } from "./birpc.js";

/**
 * Listens to an event of a browser's or Node's worker. Node passes the payload in place of an event.
 *
 * @param {any} port
 * @param {string} type
 * @param {(payload: any) => void} listener
 */
function listen(port, type, listener) {
  if (port.addEventListener) port.addEventListener(type, (/** @type {any} */ event) => listener(event.data ?? event));
  else port.on(type, listener);
}

/**
 * @param {import("./channel.js").Port} port
 * @param {object} functions
 * @returns {any} the functions of the other side
 */
const rpcOver = (port, functions) =>
  createBirpc(functions, {
    post: (message) => port.postMessage(message),
    on: (listener) => listen(port, "message", listener),
    eventNames: ["report"],
    timeout: -1,
    // birpc names the function only if its result cannot be cloned, and sends that error only if this returns true.
    onGeneralError: (/** @type {unknown} */ _error, /** @type {string | undefined} */ name) => name !== undefined,
  });

/** @type {typeof import("./channel.js").serve} */
export function serve(init, functions, port = globalThis) {
  const rpc = rpcOver(port, {
    init: async (/** @type {WebAssembly.Module} */ module) => void (await init(module)),
    /**
     * @param {string} name
     * @param {never} argument
     */
    async run(name, argument) {
      if (!Object.hasOwn(functions, name)) throw new TypeError(`the worker has no function ${name}`);
      try {
        return { result: await functions[name](argument, rpc.report) };
      } catch (error) {
        // A cloned error would lose its class and properties.
        if (error instanceof PlacementError) return { details: error.toJSON() };
        throw cloneable(error);
      }
    },
  });
}

/**
 * Returns an error that birpc can send. The call would otherwise never settle, or resolve if the error is falsy.
 *
 * @param {unknown} error
 */
function cloneable(error) {
  try {
    return structuredClone(error) || new Error(String(error));
  } catch {
    return new Error(error instanceof Error ? error.message : "the worker threw a value that cannot be cloned");
  }
}

/** One worker, from its start until it is stopped. */
class Session {
  /** @type {((progress: any) => void) | undefined} */
  #onProgress;
  /** @type {any} */
  #worker;
  /** @type {any} */
  #rpc;
  #ready;
  isStopped = false;

  /** @param {() => Promise<import("./channel.js").Started>} start */
  constructor(start) {
    this.#ready = this.#open(start).catch((cause) => {
      const message = `podstripe failed to load (${cause})`;
      throw Object.assign(new PlacementError({ code: "NOT_INITIALISED", message }), { cause });
    });
  }

  /** @param {() => Promise<import("./channel.js").Started>} start */
  async #open(start) {
    const { worker, module } = await start();
    this.#worker = worker;
    this.#rpc = rpcOver(worker, { report: (/** @type {unknown} */ progress) => this.#onProgress?.(progress) });
    for (const type of ["error", "messageerror", "exit"]) listen(worker, type, (event) => this.stop(event.message));
    if (this.isStopped) this.stop();
    await this.#rpc.init(module);
  }

  /**
   * @param {string} name
   * @param {unknown} argument
   * @param {(progress: any) => void} [onProgress]
   */
  async run(name, argument, onProgress) {
    this.#onProgress = onProgress;
    // Only a busy worker keeps Node running.
    this.#worker?.ref?.();
    try {
      await this.#ready;
      const { result, details } = await this.#rpc.run(name, argument);
      if (details) throw new PlacementError(details);
      return result;
    } catch (error) {
      const isSound = error instanceof PlacementError && !/INTERNAL_ERROR|NOT_INITIALISED/.test(error.toJSON().code);
      if (!isSound) this.stop();
      throw error;
    } finally {
      this.#worker?.unref?.();
    }
  }

  stop(reason = "its script did not load, or it exited") {
    [this.isStopped, this.#onProgress] = [true, undefined];
    this.#worker?.terminate();
    this.#rpc?.$close(new PlacementError({ code: "INTERNAL_ERROR", message: `the worker stopped: ${reason}` }));
  }
}

/** @type {typeof import("./channel.js").connect} */
export function connect(start) {
  /** @type {Session | undefined} */
  let session;
  /** @type {Promise<unknown>} */
  let queue = Promise.resolve();

  return async (name, argument, { signal, onProgress } = {}) => {
    signal?.throwIfAborted();
    const earlier = queue;
    /** @type {Promise<any>} */
    const result = new Promise((resolve, reject) => {
      /** @type {Session | undefined} */
      let running;
      const abort = () => {
        reject(signal?.reason);
        running?.stop();
      };
      const run = () => {
        signal?.throwIfAborted();
        running = session = session && !session.isStopped ? session : new Session(start);
        return running.run(name, argument, onProgress);
      };
      signal?.addEventListener("abort", abort);
      earlier
        .then(run)
        .finally(() => signal?.removeEventListener("abort", abort))
        .then(resolve, reject);
    });
    // The queue must not keep results alive.
    queue = Promise.allSettled([earlier, result]).then(() => {});
    return result;
  };
}
