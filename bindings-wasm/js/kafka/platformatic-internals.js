// @ts-check
// Every use of the members that @platformatic/kafka keys by a symbol. Any release may change them.

import { ClusterError } from "./error.js";

/** @typedef {{ name: string, minVersion: number, maxVersion: number }} VersionRange */

/**
 * Returns the error for a release whose internals have changed.
 *
 * @param {string} what
 */
export const unsupportedClient = (what) =>
  new ClusterError(
    "UNSUPPORTED_CLIENT",
    `podstripe cannot use this release of @platformatic/kafka (${what}); install one from 2.12 to 2.15`,
  );

/**
 * Returns one of the library's symbols. Importing it could find another copy of the library, or none.
 *
 * @param {any} client
 * @param {(description: string) => boolean} matches
 */
function findSymbol(client, matches) {
  for (let owner = client; owner; owner = Object.getPrototypeOf(owner)) {
    const key = Object.getOwnPropertySymbols(owner).find((it) => matches(it.description ?? ""));
    if (key) return key;
  }
  return undefined;
}

/** @param {unknown} client */
export const isClient = (client) => findSymbol(client, (it) => it.startsWith("plt.kafka.")) !== undefined;

/**
 * @param {object} client
 * @param {string} name
 */
function keyOf(client, name) {
  const key = findSymbol(client, (it) => it === `plt.kafka.base.${name}`);
  if (!key) throw unsupportedClient(`it has no ${name}`);
  return key;
}

/**
 * Calls a method that takes a callback.
 *
 * @param {any} client
 * @param {string} method
 * @param {(done: (error: unknown, result: unknown) => void) => unknown[]} values
 * @returns {Promise<any>}
 */
export const call = (client, method, values) =>
  new Promise((resolve, reject) =>
    client[keyOf(client, method)](...values((error, result) => (error ? reject(error) : resolve(result)))),
  );

/**
 * Returns the newest version of a request within a range. On its own, the library asks one broker for the ranges, once,
 * and sends those versions to all brokers. An older one then closes the connection.
 *
 * @param {object} client
 * @param {VersionRange} range
 */
export async function apiWithin(client, range) {
  const view = Object.create(client, { [keyOf(client, "apis")]: { value: [range] } });
  const api = await call(view, "getApi", (done) => [range.name, done]);
  if (!(api?.version <= range.maxVersion)) throw unsupportedClient(`it ignores a broker's versions of ${range.name}`);
  return api;
}
