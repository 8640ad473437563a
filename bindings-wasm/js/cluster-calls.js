// @ts-check
// The requests and results of `load` and of a cluster's methods.
import { CALLS } from "./calls.js";
import { CLUSTER, isBytes, isMissing, withFields } from "./fields.js";
import { seeded } from "./seed.js";
import { positionalFields, withLists } from "./short-forms.js";
import { parseResult } from "./summary.js";

const SEEDED = /^(place|addPartitions|explain|generate)/;

/** @param {any} item */
const isInput = (item) =>
  typeof item === "string" ||
  isBytes(item) ||
  Array.isArray(item) ||
  CLUSTER in Object(item) ||
  item?.podstripeSnapshot;

/**
 * A list that holds texts, bytes, clusters or lists is several inputs. Any other list is decoded JSON, such as brokers.
 *
 * @param {unknown} inputs
 */
function listOf(inputs) {
  if (isMissing(inputs)) return [];
  return Array.isArray(inputs) && (inputs.length === 0 || inputs.some(isInput)) ? inputs : [inputs];
}

/** @param {unknown[]} values the inputs, and then the options */
export function loadRequest(...values) {
  const rest = values.slice(1).filter((value) => !isMissing(value));
  const options = isInput(rest.at(-1)) ? undefined : rest.pop();
  return withLists("load", withFields(options, { inputs: [values[0], ...rest].flatMap(listOf) }));
}

/**
 * @param {string} name
 * @param {unknown[]} values the positional fields, and then the options
 */
export function methodRequest(name, values) {
  const positional = positionalFields(name, values);
  const given = positional.map((field, at) => [field, values[at]]);
  const fields = Object.fromEntries(given.filter(([, value]) => !isMissing(value)));
  const request = withLists(name, withFields(values[positional.length], fields));
  return SEEDED.test(name) ? seeded(request) : request;
}

/**
 * @param {string} name
 * @param {string} text
 */
export function resultOf(name, text) {
  return CALLS[/** @type {keyof typeof CALLS} */ (name)] === "text" ? text : parseResult(text);
}
