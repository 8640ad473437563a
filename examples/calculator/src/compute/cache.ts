// Keeps results between the questions that a worker answers, so that an edit plans only what follows it.
import { keyOf } from "../state/text.js";

/** Remembers the last results for each owner, and drops them with the owner. Pass it only small arguments, as they form the key. */
export function cached<Owner extends object, Arguments extends unknown[], Result>(
  capacity: number,
  make: (owner: Owner, ...rest: Arguments) => Result,
): (owner: Owner, ...rest: Arguments) => Result {
  const owners = new WeakMap<Owner, Map<string, Result>>();
  return (owner, ...rest) => {
    const results = owners.get(owner) ?? new Map<string, Result>();
    owners.set(owner, results);
    const key = keyOf(rest);
    const result = results.has(key) ? (results.get(key) as Result) : make(owner, ...rest);
    // A map keeps the order of insertion, so its first key is the least recently used.
    results.delete(key);
    results.set(key, result);
    for (const oldest of results.keys()) if (results.size > capacity) results.delete(oldest);
    return result;
  };
}

/** Like `cached`, for a function without an owner. */
export function cachedByValue<Arguments extends unknown[], Result>(
  capacity: number,
  make: (...given: Arguments) => Result,
): (...given: Arguments) => Result {
  const get = cached(capacity, (_: object, ...given: Arguments) => make(...given));
  return (...given) => get(make, ...given);
}
