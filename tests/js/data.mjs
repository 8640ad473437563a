// What the contract needs beside an engine, and where the built packages stand.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

export const root = new URL("../../", import.meta.url);
const packages = process.env.PACKAGES
  ? new URL(`file://${process.env.PACKAGES}/`)
  : new URL("target/npm/node_modules/", root);

export const read = (path) => readFileSync(new URL(path, root), "utf8");
export const packageFile = (path) => new URL(path, packages);

/** The calls that the package's WebAssembly leaves out. */
export const ONLY_NATIVE = ["deployStep", "probeStep", "probeVerdict"];

export function data(engine, ...types) {
  const isOffered = ({ call }) => engine === "native" || !ONLY_NATIVE.includes(call);
  const answers = read("tests/answers/table.jsonl").trimEnd().split("\n");
  return {
    engine,
    table: JSON.parse(read("tests/bad-input/table.json")).filter(isOffered),
    answers: answers.map((line) => JSON.parse(line)).filter(isOffered),
    types: ["bindings-wasm/index.d.ts", ...types].map(read).join("\n"),
  };
}

/** The same for `podstripe/place`, which cannot balance. */
export function placerData() {
  const full = data("wasm");
  const answers = full.answers.filter((row) => !row.arguments[0]?.balance);
  return { ...full, answers, types: read("bindings-wasm/js/place/index.d.ts") };
}

/** Calls with requests of which a getter throws: where it is met at once, and behind what JSON has no word for. */
export function throwing(api, times) {
  const own = new RangeError("mine");
  const broker = {
    get id() {
      throw own;
    },
  };
  for (let at = 0; at < times; at += 1) {
    const brokers = at % 2 === 0 ? [broker] : new Map([[1n, broker]]);
    assert.throws(
      () => api.place({ seed: 1n, brokers }),
      (thrown) => thrown === own,
    );
  }
}
