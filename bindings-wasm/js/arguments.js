// The arguments of a call as one JSON text, with long texts beside it, for both engines: core's `Value::arguments` reads it.
//
// Milliseconds to read a request, by one call for each property (serde-wasm-bindgen, napi's serde) and by a text, in Node 20:
//
//                         WebAssembly        addon
//                         calls    text      calls    text
//   6 brokers             0.014   0.006      0.012   0.005
//   1,000 brokers         1.6     0.6        1.4     0.5
//   10,000 brokers       16       6.0       18       5.5
//   100,000 partitions  290     130        276     130
//
// And all of the caller's own code (getters, proxies) runs here, before the engine is entered: what it throws passes
// through no frame of WebAssembly, whose stack and tables would stay as they were at that moment.

import { isIterableRanges } from "./deprecated.js";

/** More than core reads, so that it refuses what has been written until there: nothing endless is written. */
const [DEEPEST, MOST] = [33, 2 ** 25];
/** How deep the parts of a request lie that are large: lists of brokers, topics or partitions. */
const LARGE = 2;
/** From this length on, a text is quicker handed over than escaped and read again. */
const LONG = 1000;
const [LEAST_INTEGER, BEYOND_INTEGERS] = [-(2n ** 63n), 2n ** 64n];

/**
 * @param {unknown[]} values the arguments of a call, whatever a caller gave
 * @returns {[text: string, texts: string[]]}
 */
export function argumentsText(values) {
  const writer = new Writer();
  return [`[${values.map((value) => writer.value(value, 0)).join()}]`, writer.texts];
}

/** What JSON has no word for, as core reads it. */
const mark = (what) => `{"\\u0000":${JSON.stringify(what)}}`;

function number(value) {
  if (!Number.isFinite(value)) return mark(`${value}`);
  // Beyond 2^53 a number may stand for its neighbours too: with an exponent, it is no integer to core.
  return Number.isSafeInteger(value) ? `${value}` : value.toExponential();
}

const bigint = (value) => (value >= LEAST_INTEGER && value < BEYOND_INTEGERS ? `${value}` : "1e99");

/** Whether a key is a broker's or a partition's id. */
const isId = (key) => /^\d+$/.test(key);

class Writer {
  texts = [];
  #left = MOST;

  value(value, depth) {
    this.#left -= 1;
    switch (typeof value) {
      case "number":
        return number(value);
      case "string":
        return this.#string(value);
      case "bigint":
        return bigint(value);
      case "object":
        return value === null ? "null" : this.#parts(value, depth);
      case "boolean":
        return `${value}`;
      case "undefined":
        return "null";
      default:
        return mark(typeof value);
    }
  }

  #string(value) {
    // A lone surrogate is no text that any other engine could hold.
    if (!value.isWellFormed()) return mark("string with a lone surrogate");
    return value.length < LONG ? JSON.stringify(value) : mark(this.texts.push(value) - 1);
  }

  #parts(value, depth) {
    if (depth > DEEPEST) this.#left = 0;
    if (depth <= LARGE) {
      const budget = { left: this.#left };
      const plain = plainText(value, depth, budget);
      if (plain !== undefined) {
        this.#left = budget.left;
        return plain;
      }
    }
    if (value instanceof Int32Array) return `[${Int32Array.prototype.join.call(value)}]`;
    if (value instanceof DataView) return mark("DataView");
    if (Array.isArray(value) || ArrayBuffer.isView(value)) return this.#list(value, depth);
    return value instanceof Map ? this.#map(value, depth) : this.#object(value, depth);
  }

  #list(list, depth) {
    const items = [];
    for (const item of list) {
      if (this.#left <= 0) break;
      items.push(this.value(item, depth + 1));
    }
    return `[${items.join()}]`;
  }

  #object(object, depth) {
    const entries = [];
    for (const key of Object.keys(object)) this.#entry(entries, key, object[key], depth);
    return `{${entries.join()}}`;
  }

  /** Its keys may be anything: one that is no text is called by its JSON text. */
  #map(map, depth) {
    const entries = [];
    for (const [key, value] of map) {
      this.#entry(entries, typeof key === "string" ? key : this.value(key, depth + 1), value, depth);
    }
    return `{${entries.join()}}`;
  }

  /** A property that is undefined is not there; an entry that is called by an id is, and has nothing. */
  #entry(entries, key, value, depth) {
    if ((value === undefined && !isId(key)) || this.#left <= 0) return;
    const text = isIterableRanges(key, value) ? this.#list(value, depth + 1) : this.value(value, depth + 1);
    entries.push(`${JSON.stringify(key.toWellFormed())}:${text}`);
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
  if (value.toJSON !== undefined) return false;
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
