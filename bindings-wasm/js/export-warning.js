// @ts-check
// The warning for the export of a result that has an error.

/** @typedef {{ severity?: string, code?: string, message?: string, error?: Item }} Item */

/**
 * @param {unknown} list
 * @param {(item: Item) => unknown} matches
 * @returns {Item | undefined}
 */
const first = (list, matches) => (Array.isArray(list) ? list.find((item) => item && matches(item)) : undefined);

/**
 * Warns if a result has an error. One of `podstripe/place` has no findings, but failed topics and warnings.
 * @param {any} result
 */
export function warnOfError(result) {
  const error = result?.findings
    ? first(result.findings, ({ severity }) => severity === "error")
    : (first(result?.warnings, ({ code }) => code === "RULE_IGNORED") ??
      first(result?.topics, ({ error }) => error)?.error);
  if (error) console.warn(`podstripe: exporting a result that has an error: ${error.message}`);
}
