import { PlacementError } from "./error.js";

export const isMissing = (value) => value === null || value === undefined;

/**
 * Returns the name of a built-in class. Unlike `instanceof`, it works on values of another realm, such as a frame or a
 * test runner's sandbox.
 *
 * @type {(value: any) => string | undefined}
 */
export const tagOf = (value) => value?.[Symbol.toStringTag];

/** @type {(value: unknown) => value is Map<unknown, unknown>} */
export const isMap = (value) => value instanceof Map || tagOf(value) === "Map";

/** @type {(value: unknown) => value is ArrayBuffer} */
const isBuffer = (value) => tagOf(value) === "ArrayBuffer";

/** @type {(value: unknown) => value is Uint8Array | ArrayBuffer} */
export const isBytes = (value) => (ArrayBuffer.isView(value) ? tagOf(value) === "Uint8Array" : isBuffer(value));

/** @type {(value: unknown) => unknown} Returns a view of an ArrayBuffer, and any other value as it is. */
export const viewed = (value) => (isBuffer(value) ? new Uint8Array(value) : value);

/** Options, if there are any, with these fields too. What are no options stays as it is: core refuses it. */
export function withFields(options, fields) {
  if (isMap(options)) return new Map([...options, ...Object.entries(fields)]);
  const areOptions =
    isMissing(options) || (typeof options === "object" && !Array.isArray(options) && !isOpaque(options));
  return areOptions ? { ...options, ...fields } : options;
}

/** A request with this field: its own, or one drawn here. */
export function withDrawn(request, name, draw) {
  if (isMissing(request)) return request;
  const own = isMap(request) ? request.get(name) : request[name];
  return isMissing(own) ? withFields(request, { [name]: draw() }) : request;
}

/** The property that holds a cluster as text. It is the only one that remains of a copy. */
export const CLUSTER = "podstripeCluster";

const FACTS = Symbol.for("podstripe.facts");

/** Returns a cluster's summary, whose brokers now remember its rules and marks. A copy of a broker does not. */
export function linked(summary) {
  const { brokers, settings, notes } = summary;
  // A reactive proxy wraps the objects that it returns, which a frozen broker forbids. It leaves functions as they are.
  const property = { value: () => ({ settings, notes }), configurable: true };
  for (const broker of brokers) Object.defineProperty(broker, FACTS, property);
  return summary;
}

/** Returns a field without running a getter. */
const storedField = (object, key) =>
  isMap(object) ? object.get(key) : Object.getOwnPropertyDescriptor(Object(object), key)?.value;

/** Returns the facts of the cluster that a list has its brokers from. The caller may have filtered or extended it. */
function factsOf(list) {
  if (!Array.isArray(list)) return undefined;
  const linkAt = (index) => storedField(storedField(list, index), FACTS);
  return (linkAt(0) ?? linkAt(list.length - 1))?.();
}

/** Adds the facts of a cluster to its list of brokers, or to an input that holds that list. */
function withFacts(input) {
  const own = factsOf(input);
  if (own) return { ...own, brokers: input };
  const facts = factsOf(storedField(input, "brokers"));
  return facts && !(CLUSTER in input) ? { ...facts, ...(isMap(input) ? Object.fromEntries(input) : input) } : input;
}

/** Returns a request in which `cluster.brokers` brings the rules of its cluster along. */
export function withClusterRules(request) {
  const [brokers, inputs] = [storedField(request, "brokers"), storedField(request, "inputs")];
  const whole = withFacts(brokers);
  if (!Object.is(whole, brokers)) return withFields(request, { brokers: whole });
  const hasFacts = Array.isArray(inputs) && inputs.some((input) => !Object.is(withFacts(input), input));
  return hasFacts ? withFields(request, { inputs: inputs.map(withFacts) }) : request;
}

/**
 * Like `withClusterRules`, for Kafka's bare placer. It takes only the rules, so it must not get the brokers of a cluster
 * whose rule is unknown, that has brokers to avoid, or whose exemptions a given rule would drop.
 */
export function withPlainRules(request) {
  const facts = factsOf(storedField(request, "brokers"));
  if (!facts) return request;
  const { rules = [], noRule, rackAware, retiring, demoted, published = {} } = facts.settings ?? {};
  const given = [storedField(request, "canary") ?? [], storedField(request, "rules") ?? []].flat();
  const hasRule = given.length > 0;
  const omitsExemptions = (rule) => isMissing(storedField(rule, "exempt")) && storedField(rule, "interval") !== 0;
  const dropsExemptions = given.some(omitsExemptions) && !rules.every(omitsExemptions);
  const hasMarks = [retiring, demoted, published.drained, published.demoted, published.suspects].some(
    (it) => it?.length,
  );
  if (hasMarks || dropsExemptions || (!hasRule && facts.notes.some(({ code }) => code === "RULE_UNKNOWN"))) {
    const message =
      "brokers: their cluster has brokers to avoid, exemptions or an unread rule, and podstripe/place would ignore " +
      "that; use the cluster's method place";
    throw new PlacementError({ code: "INVALID_REQUEST", message, field: "brokers" });
  }
  const ruled = hasRule ? request : withFields(request, noRule ? { canary: { interval: 0 } } : { rules });
  return rackAware === false ? withDrawn(ruled, "rackAware", () => false) : ruled;
}

/** Returns whether an object shows nothing of what it holds, as a promise, a file or one with private fields does. */
export function isOpaque(object) {
  const prototype = Object.getPrototypeOf(object);
  // A plain object of another realm has another Object.prototype.
  return prototype !== null && Object.getPrototypeOf(prototype) !== null && Object.keys(object).length === 0;
}

/** Options with the settings of a cluster in its place as `canary`, for a plug-in that reads them many times. */
export function withRuleOnly(options) {
  const summary = options?.canary?.summary;
  return summary ? withFields(options, { canary: { settings: summary.settings ?? { rules: [] } } }) : options;
}
