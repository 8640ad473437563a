// @ts-check
// Expands the short forms of `load` and of a cluster's methods. Python has the same in `_short_forms.py`.
import { isMap, isMissing, tagOf, withFields } from "./fields.js";
import { ITEM_FORMS, METHODS, SELECTORS } from "./methods.js";

/** @type {(object: any, key: string) => any} */
const fieldOf = (object, key) => (isMap(object) ? object.get(key) : object?.[key]);

/** @type {(value: unknown, key: string) => boolean} */
const hasText = (value, key) => typeof fieldOf(value, key) === "string";

/** @type {Record<string, (value: unknown) => boolean>} */
const IS_ITEM = {
  id: (value) => typeof value === "number" || typeof value === "bigint",
  name: (value) => typeof value === "string",
  // A decoded topics file may have a name too.
  topic: (value) => hasText(value, "name") && fieldOf(value, "topics") === undefined,
  rule: (value) => hasText(value, "pod"),
  group: (value) => hasText(value, "id"),
};

/** @type {(value: unknown) => boolean} Returns whether an argument is an object that is no list or set. */
export const isOptions = (value) =>
  typeof value === "object" && value !== null && (isMap(value) || !(Symbol.iterator in value));

/**
 * Returns the fields that the arguments of a method stand for. The argument after them holds the options.
 *
 * @param {string} name
 * @param {unknown[]} values
 * @returns {string[]}
 */
export function positionalFields(name, values) {
  const fields = METHODS[/** @type {keyof typeof METHODS} */ (name)];
  if (SELECTORS.includes(name)) return isOptions(values[0]) ? [] : ["brokerIds"];
  // `elect` cannot skip its plan in this way, because a plan may be any object with topics as its keys.
  const skipsCount = name === "addPartitions" && isOptions(values[1]) && isMissing(values[2]);
  return skipsCount ? ["topic"] : fields;
}

/**
 * Returns a request with a list in place of each single item, and of each set of ids.
 *
 * @param {string} name
 * @param {unknown} request
 */
export function withLists(name, request) {
  /** @type {Record<string, unknown[]>} */
  const lists = {};
  for (const [field, form] of Object.entries(ITEM_FORMS[/** @type {keyof typeof ITEM_FORMS} */ (name)] ?? {})) {
    const value = fieldOf(request, field);
    if (IS_ITEM[form](value)) lists[field] = [value];
    else if (form === "id" && tagOf(value) === "Set") lists[field] = [...value];
  }
  return withFields(request, lists);
}
