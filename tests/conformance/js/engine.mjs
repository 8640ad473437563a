// A JavaScript engine's vector runner: the placements and reports of folders, through the public API.
//
// Prints `<engine> FILE: N passed, M failed` and `<engine> digest <sha256>`, made as the Rust runner makes them, and
// `<engine> placements digest <sha256>`, over the answers of `place` alone: all that there is of `podstripe/place`. Lines of
// Java's library and of other kinds are Rust's alone.
//
// usage: node engine.mjs ENGINE ENTRY FOLDER..., with the package's entry as a path. For a browser see chromium.mjs.

import { createHash } from "node:crypto";
import { closeSync, openSync, readFileSync, readSync, readdirSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";
import { StringDecoder } from "node:string_decoder";
import { pathToFileURL } from "node:url";

import { check, isCase, isPlacement, isPlacer, parse } from "./vector.mjs";

/** The `.jsonl` and `.json` files of a folder and of the folders in it, by path. */
function* filesOf(folder) {
  const entries = readdirSync(folder, { withFileTypes: true });
  for (const entry of entries.sort((left, right) => (left.name < right.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) yield* filesOf(path);
    else if (/\.jsonl?$/.test(entry.name)) yield path;
  }
}

/** The lines of a file that may be large. */
function* linesOf(path) {
  const [file, chunk] = [openSync(path), Buffer.alloc(1 << 20)];
  const decoder = new StringDecoder("utf8");
  let rest = "";
  for (let read = readSync(file, chunk); read > 0; read = readSync(file, chunk)) {
    const lines = (rest + decoder.write(chunk.subarray(0, read))).split("\n");
    rest = lines.pop();
    yield* lines;
  }
  yield rest;
  closeSync(file);
}

/** All lines of a `.jsonl` file, or all examples of a `.json` file. */
function* casesOf(path) {
  if (path.endsWith(".jsonl")) {
    for (const line of linesOf(path)) if (line.trim() !== "") yield parse(line);
    return;
  }
  const examples = parse(readFileSync(path, "utf8"));
  const lists = Array.isArray(examples)
    ? [examples]
    : Object.keys(examples)
        .sort()
        .map((key) => examples[key]);
  for (const list of lists) if (Array.isArray(list)) yield* list;
}

/** The placements and reports of folders, file by file, in the order that every engine takes them: names and cases. */
export function* vectors(folders) {
  for (const path of folders.flatMap((folder) => [...filesOf(folder)])) {
    yield [
      basename(path),
      (function* () {
        for (const line of casesOf(path)) if (isCase(line)) yield line;
      })(),
    ];
  }
}

/** Adds up the outcomes of an engine, one a vector, and prints its lines. */
export function tally(engine, isWhole = true) {
  const [digest, placements] = [createHash("sha256"), createHash("sha256")];
  let [passed, failed] = [0, 0];
  const all = { passed: 0, failed: 0 };
  return {
    add({ id, placed, json, fault }) {
      digest.update(json).update("\n");
      if (placed !== undefined) placements.update(placed).update("\n");
      if (fault === null) {
        passed += 1;
      } else {
        failed += 1;
        console.log(`FAILED ${id}: ${fault}`);
      }
    },
    /** After the last case of a file. */
    endFile(name) {
      if (passed + failed > 0) console.log(`${engine} ${name}: ${passed} passed, ${failed} failed`);
      all.passed += passed;
      all.failed += failed;
      [passed, failed] = [0, 0];
    },
    end() {
      if (isWhole) console.log(`${engine} digest ${digest.digest("hex")}`);
      console.log(`${engine} placements digest ${placements.digest("hex")}`);
      return all.passed > 0 && all.failed === 0 ? 0 : 1;
    },
  };
}

if (realpathSync(process.argv[1]) === import.meta.filename) {
  const [engine, entry, ...folders] = process.argv.slice(2);
  const api = await import(pathToFileURL(entry));
  const isWhole = !isPlacer(api);
  const outcomes = tally(engine, isWhole);
  for (const [name, lines] of vectors(folders)) {
    for (const line of lines) if (isWhole || isPlacement(line)) outcomes.add(await check(api, line));
    outcomes.endFile(name);
  }
  process.exitCode = outcomes.end();
}
