// Writes the records and calls of the JVM's module, a file each: node tools/host-types/java.mjs FOLDER
// What may be absent or null is a type that may be null. Records that requests are made of have a constructor for what is always
// needed, and a `with` method for each field.

import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { read } from "./model.mjs";
import { pascal, wrapped, write } from "./text.mjs";

const SCALARS = {
  number: "int",
  wide: "long",
  float: "double",
  text: "String",
  boolean: "boolean",
  any: "Object",
  key: "Object",
  flat: "int[]",
  rack: "Rack",
  leader: "Leader",
};
const BOXED = { int: "Integer", long: "Long", double: "Double", boolean: "Boolean" };
const EMPTY = { int: "0", long: "0", double: "0", boolean: "false" };
const HEAD = "// Made by tools/host-types/java.mjs from bindings-wasm/index.d.ts.\npackage podstripe;\n";

function typeOf({ kind, of, name, isOptional }) {
  if (kind === "list") return `List<${typeOf({ ...of, isOptional: true })}>`;
  if (kind === "map") return `Map<String, ${typeOf({ ...of, isOptional: true })}>`;
  const scalar = SCALARS[kind] ?? name;
  return isOptional ? (BOXED[scalar] ?? scalar) : scalar;
}

const html = (doc) =>
  doc
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replace(/`([^`]*)`/g, "{@code $1}");
const camel = (name) => pascal(name).replace(/^./, (letter) => letter.toLowerCase());

function comment(doc, fields, indent = "") {
  const about = wrapped(html(doc), `${indent} * `);
  const parameters = fields
    .filter((field) => field.doc !== "")
    .flatMap((field) => {
      const [first, ...more] = wrapped(html(field.doc), `${indent} *     `);
      return [first.replace("*     ", `* @param ${camel(field.name)} `), ...more];
    });
  return about.length + parameters.length === 0 ? [] : [`${indent}/**`, ...about, ...parameters, `${indent} */`];
}

function record({ name, doc, fields, releasedLengths }, isAsked) {
  const components = fields.map((field) => {
    // A limit that an error names may be beyond 32 bits; counts and ids of answers are not.
    const isWide = name === "ErrorDetails" && field.type.kind === "number";
    const [own, type] = [
      camel(field.name),
      typeOf({ ...field.type, ...(isWide && { kind: "wide" }), isOptional: field.isOptional }),
    ];
    const marks = [
      ...(own === field.name ? [] : [`@JsonProperty("${field.name}") `]),
      ...(field.isOptional && !field.mayBeAbsent ? ["@JsonInclude "] : []),
      ...(field.type.kind === "float" ? ["@JsonSerialize(using = PercentageWriter.class) "] : []),
    ];
    return {
      own,
      type,
      isOptional: field.isOptional,
      text: `${type} ${own}`,
      marks: marks.join(""),
    };
  });
  const listed = components.map(({ text, marks }) => `${marks}${text}`);
  const body = isAsked && components.some(({ isOptional }) => isOptional) ? making(name, components) : [];
  // Existing programs must still compile. The short constructor may already have the released signature.
  const isShort = (length) => body.length > 0 && components.every(({ isOptional }, at) => at < length === !isOptional);
  const released = releasedLengths.filter((length) => length < components.length && !isShort(length));
  return [
    HEAD,
    "import com.fasterxml.jackson.annotation.JsonInclude;",
    "import com.fasterxml.jackson.annotation.JsonProperty;",
    "import com.fasterxml.jackson.databind.annotation.JsonSerialize;",
    "import java.util.List;",
    "import java.util.Map;",
    "",
    ...comment(doc, fields),
    "@JsonInclude(JsonInclude.Include.NON_NULL)",
    `public record ${name}(`,
    `    ${listed.join(",\n    ")}) {`,
    ...released.flatMap((length) => constructorWithout(name, components, (it) => components.indexOf(it) >= length)),
    ...body,
    "}",
    "",
  ];
}

function constructorWithout(name, components, isOmitted) {
  const needed = components.filter((component) => !isOmitted(component));
  const all = components.map((component) => (isOmitted(component) ? (EMPTY[component.type] ?? "null") : component.own));
  return [`  public ${name}(${needed.map(({ text }) => text).join(", ")}) {`, `    this(${all.join(", ")});`, "  }"];
}

/** The short constructor, and a copy with one field changed for each. */
function making(name, components) {
  return [
    ...constructorWithout(name, components, ({ isOptional }) => isOptional),
    ...components.flatMap(({ own, text }) => [
      "",
      `  public ${name} with${pascal(own)}(${text}) {`,
      `    return new ${name}(${components.map((each) => each.own).join(", ")});`,
      "  }",
    ]),
  ];
}

function words({ name, doc, words }) {
  const constants = words
    .filter((word) => word !== "NOT_INITIALISED")
    .map((word) => {
      const constant = word
        .replace(/([a-z])([A-Z])/g, "$1_$2")
        .replaceAll("-", "_")
        .toUpperCase();
      return constant === word ? `  ${word}` : `  @JsonProperty("${word}")\n  ${constant}`;
    });
  const head = [HEAD, "import com.fasterxml.jackson.annotation.JsonProperty;", "", ...comment(doc, [])];
  return [...head, `public enum ${name} {`, constants.join(",\n"), "}", ""];
}

function methods(calls) {
  return [
    HEAD,
    "/** The functions that take a request and return a result. */",
    "interface Calls {",
    "  /** Invokes a function by name. */",
    "  <T> T call(Class<T> answer, String name, Object... arguments);",
    ...calls.flatMap(({ name, doc, request, answer }) => [
      "",
      ...comment(doc, [], "  "),
      `  default ${typeOf(answer)} ${name}(${request} request) {`,
      `    return call(${typeOf(answer)}.class, "${name}", request);`,
      "  }",
    ]),
    "}",
    "",
  ];
}

const { calls, structs, words: all } = read();

/** The structs that requests are made of. */
const asked = new Set();
function ask({ name, of }) {
  if (of !== undefined) ask(of);
  if (name === undefined || asked.has(name)) return;
  asked.add(name);
  structs.find((struct) => struct.name === name)?.fields.forEach(({ type }) => ask(type));
}
for (const { request } of calls) ask({ name: request });
// The host makes this one itself, where the engine stops.
ask({ name: "ErrorDetails" });
// The host adds the arrays to this one.
asked.add("FlatPlacementTopic");

const folder = join(process.argv[2], "podstripe");
mkdirSync(folder, { recursive: true });
const files = new Map([
  ["Calls.java", methods(calls)],
  ...structs.map((struct) => [`${struct.name}.java`, record(struct, asked.has(struct.name))]),
  ...all.map((each) => [`${each.name}.java`, words(each)]),
]);
for (const old of readdirSync(folder).filter((name) => !files.has(name))) rmSync(join(folder, old));
for (const [name, lines] of files) write(join(folder, name), lines);
