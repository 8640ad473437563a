// @ts-check
// Neither client can cancel a request, so a call only stops waiting for it.
import { ClusterError, converted } from "./error.js";

const TIMEOUT = 15_000;
/** The longest delay of `setTimeout`. */
const MAX_TIMEOUT = 2 ** 31 - 1;

/**
 * Returns a function that runs one request. It rejects with the signal's reason, or else with a `ClusterError`.
 *
 * @param {AbortSignal | null | undefined} signal
 * @param {number | null | undefined} timeout
 * @returns {import("./client.js").Run}
 */
export function limited(signal, timeout) {
  const limit = timeout ?? TIMEOUT;
  if (typeof limit !== "number" || !(limit > 0 && limit <= MAX_TIMEOUT)) {
    throw new TypeError(`timeout: expected a number of milliseconds above 0, got ${limit}`);
  }
  // One listener serves all requests, because Node warns about more than ten.
  /** @type {Set<(reason: unknown) => void>} */
  const waiting = new Set();
  const abort = () => waiting.forEach((reject) => reject(signal?.reason));

  /**
   * @template Result
   * @param {() => Promise<Result>} request
   * @returns {Promise<Result>}
   */
  async function run(request) {
    signal?.throwIfAborted();
    /** @type {(reason: unknown) => void} */
    let stop = () => {};
    /** @type {Promise<never>} */
    const stopped = new Promise((_, reject) => (stop = reject));
    const timer = setTimeout(
      () => stop(new ClusterError("NO_RESPONSE", `no response within ${limit / 1000} s`)),
      limit,
    );
    waiting.add(stop);
    signal?.addEventListener("abort", abort);
    try {
      const result = (async () => request())().catch((error) => Promise.reject(converted(error)));
      return await Promise.race([result, stopped]);
    } finally {
      clearTimeout(timer);
      waiting.delete(stop);
      if (waiting.size === 0) signal?.removeEventListener("abort", abort);
    }
  }
  return Object.assign(run, { timeout: limit });
}
