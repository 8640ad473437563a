// The calls and the data of bindings-wasm/index.d.ts as a plain model, of which types for other languages are written.
//
// A type is one of
//   { kind: "number" | "wide" | "text" | "boolean" | "any" }   `wide` is a whole number of 64 bits; `any` may be a list `of`
//   { kind: "float" }                                          a number of 64 bits that may have a fraction
//   { kind: "list" | "map", of: type }                         maps have texts as keys
//   { kind: "struct", name }                                   a struct of the model
//   { kind: "rack" }                                           a name, none, or not known, which are three things
//   { kind: "leader" }                                         a broker's id, none, or not shown, in the same way
//   { kind: "key" }                                            a record's key: text, bytes, or none
//   { kind: "flat" }                                           an array of 32-bit integers
//   { kind: "words", name }                                    a text that is one of a few
// and what a list holds may be `isOptional`, as a field may: absent or null. Only one that `mayBeAbsent` may be left out.
//
// A struct whose TypeScript has no name of its own is called by the struct and the field that it stands in.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "../typedoc/node_modules/typescript/lib/typescript.js";
import { pascal } from "./text.mjs";

const FILE = join(import.meta.dirname, "../../bindings-wasm/index.d.ts");
/** The fields that each release added to a struct, in order. Programs may pass them by position. */
const RELEASED = JSON.parse(readFileSync(join(import.meta.dirname, "released.json"), "utf8"));
const { SyntaxKind } = ts;
const LISTS = new Set(["Int32Array", "Uint32Array", "Iterable"]);
const MAPS = new Set(["Record", "ReadonlyMap", "Map"]);
// What only JavaScript has, and the calls with several arguments or a binary result, which each host writes by hand.
const OF_JAVASCRIPT = new Set([
  ...["init", "initSync", "engine", "load", "placeJson"],
  ...["partitioner", "createPartitioner", "canaryPartitioner"],
]);
const BY_HAND = new Set([
  ...["placeFlat", "readBrokers", "readMetadata"],
  ...["toReassignmentJson", "toReplicaAssignment", "toClientCall"],
]);
/** What only clients of JavaScript give: other languages have the other members of its unions. */
const OF_CLIENTS = new Set(["DescribedCluster"]);
const TRANSPARENT = new Set(["Readonly", "Partial"]);
/** The types of the numbers beside strings. Any other `number` is a 32-bit integer. */
const NUMBERS = { Percentage: { kind: "float" }, SafeInteger: { kind: "wide", isOptional: true } };
/** The fields that have a kind of their own. */
const SPECIAL_KINDS = {
  "Broker.rack": "rack",
  "PartitionState.leader": "leader",
  "FlatPlacementTopic.replicas": "flat",
  "FlatPlacementTopic.specs": "flat",
};

const isEmpty = (node) =>
  node.kind === SyntaxKind.UndefinedKeyword ||
  (node.kind === SyntaxKind.LiteralType && node.literal.kind === SyntaxKind.NullKeyword);
const isWord = (node) => node.kind === SyntaxKind.LiteralType && node.literal.kind === SyntaxKind.StringLiteral;

/** What stands in a list, by the list's name. */
const singular = (name) => name.replace(/([^s])s$/, "$1").replace(/(ch|sh)e$/, "$1");

/** Reads the model. */
export function read() {
  const program = ts.createProgram([FILE], { target: ts.ScriptTarget.ESNext, strict: true, noLib: false });
  const [checker, source] = [program.getTypeChecker(), program.getSourceFile(FILE)];
  const structs = new Map();
  const words = new Map();

  /** Resolves a type reference, following imports. */
  function symbolOf({ typeName }) {
    const symbol = checker.getSymbolAtLocation(typeName);
    return symbol?.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
  }
  const isOurs = (symbol) =>
    symbol?.declarations && !program.isSourceFileDefaultLibrary(symbol.declarations[0].getSourceFile());
  const docOf = (symbol) => ts.displayPartsToString(symbol.getDocumentationComment(checker)).trim();

  /** The fields of an object type, whatever it is made of: an interface, an intersection, or the members of a union. */
  function struct(node, name, doc) {
    if (structs.has(name)) return { kind: "struct", name };
    const found = { name, doc, fields: [] };
    structs.set(name, found);
    const type = checker.getTypeFromTypeNode(node);
    const members = (type.isUnion() ? type.types : [type]).filter(
      ({ flags }) => (flags & (ts.TypeFlags.Null | ts.TypeFlags.Undefined)) === 0,
    );
    const seen = new Map();
    for (const symbol of members.flatMap((member) => checker.getPropertiesOfType(member))) {
      const written = symbol.declarations?.[0].type;
      if (written === undefined) throw new Error(`${name}.${symbol.name}: write its type beside its name`);
      // What a member of a union must not have.
      if (isEmpty(written)) continue;
      // An alias that Go and Java never had. A new component would change the constructor of the Java record.
      if (symbol.name === "brokerList" && name.startsWith("Generate")) continue;
      const entry = seen.get(symbol.name) ?? { count: 0, isOptional: false, mayBeAbsent: false };
      entry.count += 1;
      entry.mayBeAbsent ||= (symbol.flags & ts.SymbolFlags.Optional) !== 0;
      entry.isOptional ||= entry.mayBeAbsent || mayBeNull(written);
      const kind = SPECIAL_KINDS[`${name}.${symbol.name}`];
      entry.type ??= kind === undefined ? map(written, [name, symbol.name]) : { kind };
      if (entry.type === NUMBERS.SafeInteger) {
        // It is written whenever its string is, so that a null survives being read and written again.
        entry.isOptional = true;
        entry.mayBeAbsent = seen.get(symbol.name.replace(/Number$/, "")).mayBeAbsent;
      }
      entry.doc ||= docOf(symbol) || docOfType(written);
      seen.set(symbol.name, entry);
    }
    for (const [field, { count, ...entry }] of seen) {
      // Not every member of the union has it.
      if (count < members.length) entry.isOptional = entry.mayBeAbsent = true;
      found.fields.push({ name: field, ...entry });
    }
    return { kind: "struct", name };
  }

  const mayBeNull = (node) => ts.isUnionTypeNode(node) && node.types.some(isEmpty);

  /** Whether the elements of a list may be null. */
  const optional = ({ elementType: { type } }) => (type !== undefined && mayBeNull(type) ? { isOptional: true } : {});

  /** What stands at a type with a name for several others, which other languages do not have. */
  function docOfType(node) {
    const [name, more] = (ts.isUnionTypeNode(node) ? node.types : [node]).filter((member) => !isEmpty(member));
    if (more !== undefined || !ts.isTypeReferenceNode(name)) return "";
    const symbol = symbolOf(name);
    return isOurs(symbol) && ts.isTypeAliasDeclaration(symbol.declarations[0]) && !isWords(symbol) ? docOf(symbol) : "";
  }

  const isWords = ({ declarations: [{ type }] }) => ts.isUnionTypeNode(type) && type.types.every(isWord);

  /** Whether a member of a union is an object, and no list or map. */
  function isObject(node) {
    if (!ts.isTypeReferenceNode(node)) return node.kind === SyntaxKind.TypeLiteral;
    const symbol = symbolOf(node);
    return isOurs(symbol) && ts.isInterfaceDeclaration(symbol.declarations[0]);
  }

  /** The type that a node stands for, in the field `place` of a struct. */
  function map(node, place) {
    const named = () => place.map(pascal).join("");
    switch (node.kind) {
      case SyntaxKind.NumberKeyword:
        return { kind: "number" };
      case SyntaxKind.BigIntKeyword:
        return { kind: "wide" };
      case SyntaxKind.StringKeyword:
        return { kind: "text" };
      case SyntaxKind.BooleanKeyword:
        return { kind: "boolean" };
      case SyntaxKind.ParenthesizedType:
        return map(node.type, place);
      case SyntaxKind.TypeOperator:
        return map(node.type, place);
      case SyntaxKind.ArrayType:
        return { kind: "list", of: { ...map(node.elementType, [place[0], singular(place[1])]), ...optional(node) } };
      case SyntaxKind.TupleType:
        return { kind: "list", of: union(node.elements.map((element) => map(element.type ?? element, place))) };
      case SyntaxKind.LiteralType:
        return literal(node.literal);
      case SyntaxKind.UnionType:
        return ofUnion(node, place, named);
      case SyntaxKind.TypeLiteral:
      case SyntaxKind.IntersectionType:
        return struct(node, named(), "");
      case SyntaxKind.IndexedAccessType:
        return indexed(node, place);
      case SyntaxKind.TypeReference:
        return reference(node, place);
      default:
        return { kind: "any" };
    }
  }

  function literal({ kind }) {
    if (kind === SyntaxKind.StringLiteral) return { kind: "text" };
    return { kind: kind === SyntaxKind.TrueKeyword || kind === SyntaxKind.FalseKeyword ? "boolean" : "number" };
  }

  function ofUnion(node, place, named) {
    const members = node.types.filter((member) => !isEmpty(member) && !OF_CLIENTS.has(member.getText()));
    if (members.every(isWord)) return { kind: "text" };
    if (members.length > 1 && members.every(isObject)) return struct(node, named(), "");
    return union(members.map((member) => map(member, place)));
  }

  /** One type for all of several: what is written as text too is a wide number or a list, or else anything. */
  function union(types) {
    const kinds = new Set(types.map(({ kind }) => kind));
    if (kinds.size === 1) return types[0];
    if (kinds.has("key")) return { kind: "key" };
    if ([...kinds].every((kind) => ["number", "wide", "text"].includes(kind))) return { kind: "wide" };
    const list = types.find(({ kind }) => kind === "list");
    const others = [...kinds].filter((kind) => kind !== "list");
    if (list === undefined || others.includes("any")) return { kind: "any" };
    const isPlain = ["number", "text"].includes(list.of.kind);
    // Whoever does not give a text gives a list of what has a type all the same.
    return others.every((kind) => kind === "map" || (kind === "text" && isPlain)) ? list : { kind: "any", of: list.of };
  }

  /** `PlaceRequest["brokers"]` */
  function indexed(node, place) {
    const owner = checker.getTypeFromTypeNode(node.objectType);
    const field = checker.getPropertyOfType(owner, node.indexType.literal?.text ?? "");
    return field === undefined ? { kind: "any" } : map(field.declarations[0].type, place);
  }

  function reference(node, place) {
    const name = node.typeName.getText();
    if (name in NUMBERS) return NUMBERS[name];
    if (LISTS.has(name)) {
      return { kind: "list", of: node.typeArguments ? map(node.typeArguments[0], place) : { kind: "number" } };
    }
    if (name === "Uint8Array") return { kind: "key" };
    if (MAPS.has(name)) return { kind: "map", of: map(node.typeArguments[1], place) };
    if (TRANSPARENT.has(name)) return map(node.typeArguments[0], place);
    const symbol = symbolOf(node);
    const [declaration] = symbol?.declarations ?? [];
    if (!isOurs(symbol)) return { kind: "any" };
    if (ts.isInterfaceDeclaration(declaration)) return struct(node, name, docOf(symbol));
    const { type } = declaration;
    if (isWords(symbol)) {
      words.set(name, { name, doc: docOf(symbol), words: type.types.map(({ literal }) => literal.text) });
      return { kind: "words", name };
    }
    const isStruct = type.kind === SyntaxKind.IntersectionType || type.kind === SyntaxKind.TypeLiteral;
    return isStruct ? struct(node, name, docOf(symbol)) : map(type, [name.replace(/Like$/, ""), ""]);
  }

  /** What a call takes as one request: its only parameter, or all of them by name, with the fields of its options. */
  function requestOf(name, parameters) {
    const [{ name: first, type }] = parameters;
    if (first.getText() === "request") return map(type, [name, "request"]);
    const request = { name: `${pascal(name)}Request`, doc: "", fields: [] };
    for (const parameter of parameters) {
      const [own, place] = [parameter.name.getText(), [name, "options"]];
      if (own === "options") request.fields.push(...structs.get(map(parameter.type, place).name).fields);
      else request.fields.push({ name: own, doc: docOfType(parameter.type), type: map(parameter.type, [name, own]) });
    }
    structs.set(request.name, request);
    return request;
  }

  const [calls, answers] = [[], []];
  for (const node of source.statements.filter(ts.isFunctionDeclaration)) {
    const name = node.name.text;
    if (OF_JAVASCRIPT.has(name)) continue;
    const answer = map(node.type, [name, "answer"]);
    answers.push(answer);
    if (BY_HAND.has(name)) continue;
    const doc = docOf(checker.getSymbolAtLocation(node.name));
    calls.push({ name, doc, request: requestOf(name, node.parameters).name, answer });
  }
  return { calls, ...reached([...answers, ...calls.map(({ request }) => ({ name: request }))], structs, words) };
}

/** The structs and words that calls take and answer: others were looked at on the way. */
function reached(types, structs, words) {
  const names = new Set();
  const visit = (type) => {
    if (type.of !== undefined) visit(type.of);
    if (type.name === undefined || names.has(type.name)) return;
    names.add(type.name);
    structs.get(type.name)?.fields.forEach((field) => visit(field.type));
  };
  types.forEach(visit);
  const named = (all) => [...all.values()].filter(({ name }) => names.has(name));
  return { structs: named(structs).map(inReleasedOrder), words: named(words) };
}

/** Puts the released fields first. `releasedLengths` has the number of fields that each release had. */
function inReleasedOrder(struct) {
  const releases = RELEASED[struct.name] ?? [];
  const names = releases.flat();
  const released = names.map((name) => struct.fields.find((field) => field.name === name));
  const fields = [...released, ...struct.fields.filter(({ name }) => !names.includes(name))];
  return { ...struct, fields, releasedLengths: releases.map((_, at) => releases.slice(0, at + 1).flat().length) };
}
