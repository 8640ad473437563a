// @ts-check
// Finds a call's AbortSignal among its arguments.
import { PlacementError } from "../error.js";
import { isMissing, tagOf } from "../fields.js";

/**
 * Returns the `signal` of any argument, followed by the arguments without it.
 *
 * @param {any[]} values
 * @returns {[AbortSignal | undefined, ...any[]]}
 */
export function takeSignal(values) {
  /** @type {AbortSignal | undefined} */
  let found;
  const rest = values.map((value) => {
    if (tagOf(value) === "AbortSignal" || tagOf(value) === "AbortController") {
      throw invalid(`expected { signal }, got an ${value.constructor.name}`);
    }
    if (!Object.hasOwn(Object(value), "signal")) return value;
    const { signal, ...others } = value;
    if (!isMissing(signal) && typeof signal.throwIfAborted !== "function") throw invalid("expected an AbortSignal");
    found = signal ?? found;
    return Object.keys(others).length > 0 ? others : undefined;
  });
  return [found, ...rest];
}

/** @param {string} what */
function invalid(what) {
  const details = { code: "INVALID_REQUEST", message: `signal: ${what}`, field: "signal" };
  return new PlacementError(details);
}
