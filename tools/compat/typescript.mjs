// @ts-check
// Prints the declarations of the npm packages in the current checkout as [item, fact] pairs, for surfaces.py.
import { resolve } from "node:path";
import ts from "../typedoc/node_modules/typescript/lib/typescript.js";

const MAIN = "bindings-wasm/index.d.ts";
const ENTRIES = {
  podstripe: MAIN,
  "podstripe/place": "bindings-wasm/js/place/index.d.ts",
  "podstripe/create": "bindings-wasm/js/create/index.d.ts",
  "podstripe-node": "bindings-node/index.d.ts",
  "podstripe-elements": "bindings-wasm/elements/src/index.ts",
};

const program = ts.createProgram(
  Object.values(ENTRIES).map((file) => resolve(file)),
  {
    strict: true,
    target: ts.ScriptTarget.ES2022,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    paths: { podstripe: [resolve(MAIN)] },
    types: [],
  },
  host(),
);
const checker = program.getTypeChecker();
/** @type {[string, string][]} */
const facts = [];

/** Returns a compiler host that finds index.d.ts next to the scripts, where the built package has it. */
function host() {
  const base = ts.createCompilerHost({});
  const packaged = resolve("bindings-wasm/js/index.d.ts");
  base.fileExists = (file) => file === packaged || ts.sys.fileExists(file);
  base.readFile = (file) =>
    file === packaged ? 'export * from "podstripe"; export { default } from "podstripe";' : ts.sys.readFile(file);
  return base;
}

/**
 * Returns a type's name. Describes an anonymous object or a union under `item`, so that it can gain optional fields or codes.
 *
 * @param {string} item
 * @param {ts.Type} type
 * @param {boolean} [expands] whether to describe a named interface as an anonymous object
 * @returns {string}
 */
function shape(item, type, expands = false) {
  if (type.isStringLiteral()) {
    facts.push([item, `may be ${JSON.stringify(type.value)}`]);
    return "literal";
  }
  if (type.isUnion()) return [...new Set(type.types.map((each) => shape(item, each, expands)))].sort().join(" | ");
  if (checker.isArrayType(type)) {
    return `${type.symbol.name}<${shape(`${item}[]`, checker.getTypeArguments(/** @type {ts.TypeReference} */ (type))[0])}>`;
  }
  const isGenerated = expands && type.symbol?.declarations?.[0].getSourceFile().fileName.endsWith("/requests.d.ts");
  if (isGenerated || (!type.aliasSymbol && (type.isIntersection() || type.symbol?.name === "__type"))) {
    members(item, type);
    return "object";
  }
  return checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
}

/**
 * Records the public properties and the signatures of a type.
 *
 * @param {string} item
 * @param {ts.Type} type
 */
function members(item, type) {
  for (const property of checker.getPropertiesOfType(type)) {
    const declaration = property.declarations?.[0];
    if (!declaration || declaration.getSourceFile().fileName.includes("/node_modules/")) continue;
    if (ts.getCombinedModifierFlags(declaration) & ts.ModifierFlags.NonPublicAccessibilityModifier) continue;
    const { name, flags } = property;
    facts.push([item, `${name}: ${shape(`${item}.${name}`, checker.getTypeOfSymbol(property))}`]);
    // Each overload is also a fact of its own, so that a method can gain one.
    const overloads = checker.getTypeOfSymbol(property).getCallSignatures();
    const format = ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.WriteArrowStyleSignature;
    for (const each of overloads.length > 1 ? overloads : []) {
      facts.push([item, `${name}: ${checker.signatureToString(each, undefined, format)}`]);
    }
    if (/(Request|Options)$/.test(item) && !(flags & ts.SymbolFlags.Optional)) facts.push([item, `requires ${name}`]);
  }
  for (const signature of type.getCallSignatures()) {
    for (const [index, parameter] of signature.parameters.entries()) {
      const taken = shape(`${item}(${index})`, checker.getTypeOfSymbol(parameter));
      facts.push([item, `argument ${index}: ${taken}`]);
      // Types are structural, so a named type may replace an anonymous one with the same members.
      facts.push([item, `argument ${index}: ${shape(`${item}(${index})`, checker.getTypeOfSymbol(parameter), true)}`]);
      if (!taken.includes("undefined")) facts.push([item, `requires argument ${index}`]);
    }
    facts.push([item, `returns ${shape(`${item}()`, signature.getReturnType())}`]);
  }
}

for (const [entry, file] of Object.entries(ENTRIES)) {
  const source = program.getSourceFile(resolve(file));
  const module = source && checker.getSymbolAtLocation(source);
  if (!module) throw new Error(`${file} is not a module`);
  for (const exported of checker.getExportsOfModule(module)) {
    const { name, flags } = exported;
    // `export type *` lists functions too, so an explicit re-export is a fact of its own.
    facts.push([entry, `${flags & ts.SymbolFlags.Alias ? "re-exports" : "exports"} ${name}`]);
    if (flags & ts.SymbolFlags.Alias) continue;
    const type =
      flags & ts.SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(exported) : checker.getTypeOfSymbol(exported);
    if (type.isUnion() || checker.isArrayLikeType(type) || !(type.flags & ts.TypeFlags.StructuredType)) {
      facts.push([name, `is ${shape(name, type)}`]);
    } else members(name, type);
  }
}
process.stdout.write(JSON.stringify(facts));
