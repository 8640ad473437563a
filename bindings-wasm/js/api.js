import { argumentsText } from "./arguments.js";
import { CALLS } from "./calls.js";
import { errorOf } from "./error.js";
import { withFields } from "./fields.js";
import { partitionersOf } from "./partitioner.js";
import { seeded } from "./seed.js";

// Answers come as JSON text from both engines. Milliseconds for objects of an answer of so many rows, each of a name, some
// numbers and two lists, made by a call for each property (serde-wasm-bindgen, napi's serde) and by JSON.parse, in Node 20:
//
//              WebAssembly          addon
//              calls     text      calls     text
//   100         0.07      0.12      0.18      0.05
//   1,000       0.7       1.2       1.8       0.5
//   10,000      7.5      14        18         6.5
//   100,000   218       206       338       136
//
// In WebAssembly, calls would save a millisecond here and there, and cost the standard library in the download.

/**
 * The functions of the package over an engine's own, which take their arguments as text: `call(name, text, texts)`,
 * which answers text, `placeFlat(text, texts)`, and the class `Partitioner(text, texts)`.
 *
 * @param {() => object} engine gives the engine's functions, or throws if it is not ready
 */
export function bind(engine) {
  const enter = (values, run) => {
    const functions = engine();
    const [text, texts] = argumentsText(values);
    try {
      return run(functions, text, texts);
    } catch (thrown) {
      throw errorOf(thrown);
    }
  };
  const call = (name, ...values) => enter(values, ({ call }, text, texts) => call(name, text, texts));
  /** A call that takes some fields of its request as arguments, and the others as options. */
  const callWith = (name, options, fields) => call(name, withFields(options, fields));
  const placeJson = (request) => call("place", seeded(request));
  const plain = Object.entries(CALLS).map(([name, kind]) => [
    name,
    (request) => (kind === "text" ? call(name, request) : JSON.parse(call(name, request))),
  ]);
  return {
    ...Object.fromEntries(plain),
    // These take a seed or several arguments.
    place: (request) => JSON.parse(placeJson(request)),
    placeJson,
    placeFlat(request) {
      const [head, ...lists] = enter([seeded(request)], ({ placeFlat }, text, texts) => placeFlat(text, texts));
      const answer = JSON.parse(head);
      answer.topics.forEach((topic, at) => {
        const [replicas, specs] = lists.slice(2 * at, 2 * at + 2);
        if (replicas !== undefined) Object.assign(topic, { replicas, specs });
      });
      return answer;
    },
    readBrokers: (text, options) => JSON.parse(call("readBrokers", text, options)),
    parse: (text, options) => JSON.parse(callWith("parse", options, { text })),
    convert: (text, to, options) => callWith("convert", options, { text, to }),
    generate: (request) => JSON.parse(call("generate", seeded(request))),
    generateText: (request) => call("generateText", seeded(request)),
    diff: (before, after, options) => JSON.parse(callWith("diff", options, { before, after })),
    explain: (request) => JSON.parse(call("explain", seeded(request))),
    ...partitionersOf(enter),
    toReplicaAssignment: (placement, topic) => call("toReplicaAssignment", placement, topic),
    toClientCall: (placement, client, name) => JSON.parse(call("toClientCall", placement, client, name)),
  };
}
