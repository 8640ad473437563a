import { argumentsText, decoded } from "./arguments.js";
import { CALLS } from "./calls.js";
import { errorOf } from "./error.js";
import { withFields } from "./fields.js";
import { partitionersOf } from "./partitioner.js";
import { seeded } from "./seed.js";
import { parseResult } from "./summary.js";

/** An engine in a worker returns promises. */
const mapped = (result, map) => (result instanceof Promise ? result.then(map) : map(result));
const parsed = (text) => mapped(text, parseResult);

/** Returns the data of a result that comes back as its JSON. The core reports any other text. */
function asData(result) {
  try {
    return typeof result === "string" && /^\s*\{/.test(result) ? JSON.parse(result.trimStart()) : result;
  } catch {
    return result;
  }
}

/**
 * Builds the package's functions on those of an engine: `call(name, text, texts)`, which returns text,
 * `placeFlat(text, texts)`, and the class `Partitioner`.
 *
 * @param {() => object} engine returns the engine's functions, or throws if it is not ready
 * @param {object} convert how small structured values cross this engine's boundary
 * @param {(options: unknown) => unknown[]} convert.options returns the arguments that carry a partitioner's options
 * @param {(head: any) => object} convert.head returns the head of `placeFlat` as an object
 * @param {(thrown: any) => object | undefined} convert.details returns the core's error, if that is what was thrown
 * @param {(values: unknown[], name?: string) => unknown[]} [convert.arguments] replaces `argumentsText`
 */
export function bind(engine, convert) {
  const writeArguments = convert.arguments ?? argumentsText;
  const enter = (write, value, run) => {
    const functions = engine();
    const written = write(value);
    try {
      return run(functions, ...written);
    } catch (thrown) {
      throw errorOf(thrown, convert.details(thrown));
    }
  };
  const call = (name, ...values) => {
    const write = (given) => writeArguments(given, name);
    return enter(write, values, ({ call }, text, texts) => call(name, text, texts));
  };
  /** A call that takes some fields of its request as arguments, and the others as options. */
  const callWith = (name, options, fields) => call(name, withFields(options, fields));
  const exported = (name, result, ...values) => call(name, asData(result), ...values);
  const placeJson = (request) => call("place", seeded(request));
  const plain = Object.entries(CALLS).map(([name, kind]) => [
    name,
    (request) => (kind === "text" ? call(name, request) : parsed(call(name, request))),
  ]);
  return {
    ...Object.fromEntries(plain),
    enter,
    // These take a seed or several arguments.
    place: (request) => parsed(placeJson(request)),
    placeJson,
    placeFlat(request) {
      const parts = enter(writeArguments, [seeded(request)], ({ placeFlat }, text, texts) => placeFlat(text, texts));
      return mapped(parts, ([head, ...lists]) => {
        const answer = convert.head(head);
        answer.topics.forEach((topic, at) => {
          const [replicas, specs] = lists.slice(2 * at, 2 * at + 2);
          if (replicas !== undefined) Object.assign(topic, { replicas, specs });
        });
        return answer;
      });
    },
    readBrokers: (text, options) => parsed(call("readBrokers", decoded(text), options)),
    readMetadata: (text) => parsed(call("readMetadata", decoded(text))),
    parse: (text, options) => parsed(callWith("parse", options, { text })),
    convert: (text, to, options) => callWith("convert", options, { text, to }),
    generate: (request) => parsed(call("generate", seeded(request))),
    generateText: (request) => call("generateText", seeded(request)),
    diff: (before, after, options) => parsed(callWith("diff", options, { before, after })),
    explain: (request) => parsed(call("explain", seeded(request))),
    ...partitionersOf((options, run) => enter(convert.options, options, run)),
    toReassignmentJson: (placement, options) => exported("toReassignmentJson", placement, options),
    toReplicaAssignment: (placement, topic, options) => exported("toReplicaAssignment", placement, topic, options),
    toClientCall: (placement, client, name, options) =>
      parsed(exported("toClientCall", placement, client, name, options)),
  };
}
