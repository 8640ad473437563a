// @ts-check
// Inputs that earlier releases accepted. See CHANGELOG.md.

/**
 * Returns whether a field is a rule's `ranges`, given as an iterable other than an array.
 *
 * @param {string} key
 * @param {unknown} value
 * @returns {value is Iterable<unknown>}
 */
export const isIterableRanges = (key, value) =>
  key === "ranges" && typeof value === "object" && value !== null && !Array.isArray(value) && Symbol.iterator in value;
