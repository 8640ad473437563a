// Prepares a caller's values for an engine, as JSON text or as a copy. core's `Value` reads both in the same way.
//
// Requests are written as text, which is about twice as fast as one engine call per property. Small options are copied
// for serde-wasm-bindgen.
//
// Either way, the caller's getters and proxies run here, before the engine is entered. An exception that passed through
// WebAssembly frames would leak their stack and allocations.

import { isIterableRanges } from "./deprecated.js";
import { CLUSTER, isBytes, isMap, isOpaque, tagOf, viewed, withClusterRules } from "./fields.js";

/** More than core reads, so that it refuses what has been written until there: nothing endless is written. */
const [DEEPEST, MOST] = [33, 2 ** 25];
/** How deep the parts of a request lie that are large: lists of brokers, topics or partitions. */
const LARGE = 2;
/** From this length on, a text is quicker handed over than escaped and read again. */
const LONG = 1000;
const [LEAST_INTEGER, BEYOND_INTEGERS] = [-(2n ** 63n), 2n ** 64n];

/**
 * @param {unknown[]} values the arguments of a call, whatever a caller gave
 * @param {string} [name] the core function that is called
 * @param {boolean} [isForWorker] whether the sources of a worker's clusters may stand among the texts
 * @returns {[text: string, texts: string[]]}
 */
export const argumentsText = (values, name, isForWorker = false) =>
  plainArgumentsText(values.map(withClusterRules), name, isForWorker);

/**
 * Like `argumentsText`, for the entries that take only a plain list of brokers.
 *
 * @param {unknown[]} values
 * @param {string} [name]
 * @returns {[string, any[]]}
 */
export function plainArgumentsText(values, name, isForWorker = false) {
  const writer = new Writer(TEXT, isForWorker);
  // Only these read the rollback of a planner's result.
  const unread = name === "savePlan" || name === "applyStep" ? UNREAD : [...UNREAD, "rollback"];
  return [`[${values.map((value) => writer.value(withoutUnreadParts(value, unread), 0)).join()}]`, writer.texts];
}

/**
 * The fields of a planner's result that core never reads. They are several times as large as the plan, so they become
 * null. Python's `convert.rs` has the same list.
 */
const UNREAD = ["moves", "findings", "causes", "overview"];

const isLiteral = (value) =>
  typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;

/** Returns a property without running a getter. */
const stored = (object, key) => (isLiteral(object) ? Object.getOwnPropertyDescriptor(object, key)?.value : undefined);

/** With these fields, core takes an object for a result whatever the others hold. */
const isPlanned = (value) =>
  stored(value, "rollback") !== undefined &&
  Array.isArray(stored(value, "brokers")) &&
  Array.isArray(stored(stored(value, "plan"), "partitions"));

/** Trims an argument that is a planner's result, or a request that has one as its plan. */
function withoutUnreadParts(argument, unread) {
  if (isPlanned(argument)) {
    const present = unread.filter((key) => stored(argument, key) !== undefined);
    return { ...argument, ...Object.fromEntries(present.map((key) => [key, null])) };
  }
  if (!isPlanned(stored(argument, "plan"))) return argument;
  return { ...argument, plan: withoutUnreadParts(argument.plan, unread) };
}

/** Returns a copy that consists of Maps, arrays and JSON primitives, and so runs no code when it is read. */
export const inertCopy = (value) => new Writer(COPY).value(value, 0);

/** The two output forms. A mark stands for a value that JSON lacks: see core's `value::mark`. */
const TEXT = {
  primitive: (value) => `${value}`,
  string: (value, texts) => (value.length < LONG ? JSON.stringify(value) : TEXT.mark(texts.push(value) - 1)),
  digits: (text) => text,
  mark: (what) => `{"\\u0000":${JSON.stringify(what)}}`,
  list: (items) => `[${items.join()}]`,
  entry: (key, value) => `${JSON.stringify(key)}:${value}`,
  object: (entries) => `{${entries.join()}}`,
};
const COPY = {
  primitive: (value) => value,
  string: (value) => value,
  // core's JSON parser may round the last digit of a float. Parsing both forms with it keeps error messages identical.
  digits: (text) => COPY.mark(text),
  mark: (what) => new Map([["\0", what]]),
  list: (items) => items,
  entry: (key, value) => [key, value],
  object: (entries) => new Map(entries),
};

function number(value, form) {
  if (!Number.isFinite(value)) return form.mark(`${value}`);
  // Beyond 2^53 a number may stand for its neighbours too: with an exponent, it is no integer to core.
  return Number.isSafeInteger(value) ? form.primitive(value) : form.digits(value.toExponential());
}

const bigint = (value) => (value >= LEAST_INTEGER && value < BEYOND_INTEGERS ? `${value}` : "1e99");

/** The fields that take the contents of a file. Elsewhere, bytes are a record's key or a list of numbers. */
const TEXT_FIELDS =
  /^(brokers|current|logDirs|groups|plan|text|before|after|snapshot|cluster|inputs|racks|pods|members|journal|topics|topicsToMove)$/;

/** Returns the text in a Buffer or other bytes, in UTF-8 or marked UTF-16. */
export function decoded(value) {
  if (Array.isArray(value) && value.some(isBytes)) return value.map(decoded);
  if (!isBytes(value)) return value;
  const bytes = viewed(value);
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
}

/** @type {(key: string, value: unknown) => unknown} Returns a field's value, with its bytes in the form that core reads. */
function withBytesRead(key, value) {
  if (TEXT_FIELDS.test(key)) return decoded(value);
  if (key === "keys" && Array.isArray(value)) return value.map(viewed);
  return key === "key" ? viewed(value) : value;
}

/** Whether a key is an id or an internal topic, which @platformatic/kafka lists with the value `undefined`. */
const isId = (key) => /^(\d+$|__)/.test(key);

class Writer {
  texts = [];
  #left = MOST;
  #form;
  #isForWorker;

  constructor(form, isForWorker) {
    this.#isForWorker = isForWorker;
    this.#form = form;
  }

  value(value, depth) {
    this.#left -= 1;
    const form = this.#form;
    switch (typeof value) {
      case "number":
        return number(value, form);
      case "string":
        // A lone surrogate is no text that any other engine could hold.
        return value.isWellFormed() ? form.string(value, this.texts) : form.mark("string with a lone surrogate");
      case "bigint":
        return form.digits(bigint(value));
      case "object":
        return value === null ? form.primitive(null) : this.#parts(value, depth);
      case "boolean":
        return form.primitive(value);
      case "undefined":
        return form.primitive(null);
      default:
        return form.mark(typeof value);
    }
  }

  #parts(value, depth) {
    if (depth > DEEPEST) this.#left = 0;
    if (Object.hasOwn(value, CLUSTER) && this.#left > 0) return this.#cluster(value[CLUSTER], depth);
    if (this.#form === TEXT && depth <= LARGE) {
      const budget = { left: this.#left };
      const plain = plainText(value, depth, budget);
      if (plain !== undefined) {
        this.#left = budget.left;
        return plain;
      }
    }
    if (this.#form === TEXT && tagOf(value) === "Int32Array") return `[${Int32Array.prototype.join.call(value)}]`;
    if (tagOf(value) === "DataView") return this.#form.mark("DataView");
    if (Array.isArray(value) || ArrayBuffer.isView(value)) return this.#list(value, depth);
    if (isMap(value)) return this.#map(value, depth);
    return isOpaque(value) ? this.#form.mark(`${value.constructor?.name || "object"}`) : this.#object(value, depth);
  }

  /** A cluster holds its text or, if it is in a worker, a function that returns its source. */
  #cluster(held, depth) {
    if (typeof held !== "function") return this.value(held, depth + 1);
    return this.#form.mark(this.#isForWorker ? this.texts.push(held()) - 1 : "Cluster of podstripe/worker");
  }

  #list(list, depth) {
    const items = [];
    for (const item of list) {
      if (this.#left <= 0) break;
      items.push(this.value(item, depth + 1));
    }
    return this.#form.list(items);
  }

  #object(object, depth) {
    const entries = [];
    for (const key of Object.keys(object)) this.#entry(entries, key, object[key], depth);
    return this.#form.object(entries);
  }

  /** Its keys may be anything: one that is no text is called by its JSON text. */
  #map(map, depth) {
    const entries = [];
    for (const [key, value] of map) {
      this.#entry(entries, typeof key === "string" ? key : this.#text(key, depth + 1), value, depth);
    }
    return this.#form.object(entries);
  }

  #text(value, depth) {
    const form = this.#form;
    this.#form = TEXT;
    const text = this.value(value, depth);
    this.#form = form;
    return text;
  }

  /** A property that is undefined is not there; an entry that is called by an id is, and has nothing. */
  #entry(entries, key, value, depth) {
    if ((value === undefined && !isId(key)) || this.#left <= 0) return;
    const given = withBytesRead(key, value);
    const written = isIterableRanges(key, given) ? this.#list(given, depth + 1) : this.value(given, depth + 1);
    entries.push(this.#form.entry(key.toWellFormed(), written));
  }
}

/**
 * What the language's own writer says, which is two to three times as quick, if it says all exactly as the one above does:
 * so it is for nearly every request.
 */
function plainText(value, depth, budget) {
  if (!isPlain(value, depth, budget)) return undefined;
  const text = JSON.stringify(value);
  // What may be a lone surrogate.
  return text.includes("\\ud") ? undefined : text;
}

function isPlain(value, depth, budget) {
  budget.left -= 1;
  if (budget.left <= 0) return false;
  switch (typeof value) {
    case "number":
      return Number.isSafeInteger(value);
    case "object":
      return value === null || (depth <= DEEPEST && hasPlainParts(value, depth, budget));
    case "string":
      return value.length < LONG;
    case "boolean":
    case "undefined":
      return true;
    default:
      return false;
  }
}

function hasPlainParts(value, depth, budget) {
  if (value.toJSON !== undefined || Object.hasOwn(value, CLUSTER)) return false;
  if (Array.isArray(value)) {
    for (let at = 0; at < value.length; at += 1) if (!isPlain(value[at], depth + 1, budget)) return false;
    return true;
  }
  // Maps, views and boxed numbers have prototypes of their own; so have objects of a caller's classes.
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return false;
  for (const key of Object.keys(value)) {
    if (isIterableRanges(key, value[key])) return false;
    if (!isPlain(value[key], depth + 1, budget) || (value[key] === undefined && isId(key))) return false;
  }
  return true;
}
