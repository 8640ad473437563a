// Prints how large the .wasm files of the npm package are, and fails above a limit: node tools/wasm-size.mjs FOLDER [--parts]
// FOLDER is the release build of the package. With --parts, also which modules of the code the bytes belong to.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { brotliCompressSync, gzipSync } from "node:zlib";

const KB = 1024;
const SHOWN = 20;
/** Kilobytes, gzipped. The element's test limits the blast radius module together with the element's script. */
const LIMITS = {
  podstripe: 1200,
  "create/podstripe_create": 475,
  "place/podstripe_place": 100,
  "blast-radius/podstripe_blast_radius": Infinity,
};
const OPTIMISER = new URL("npm/node_modules/.bin/wasm-opt", import.meta.url).pathname;

const shown = (bytes) => (bytes / KB).toFixed(1);

/** `podstripe::formats::kcat::metadata_from::h123` is of `podstripe::formats::kcat`. */
function moduleOf(name) {
  const path = name.replace(/::h[0-9a-f]{16}$/, "").replace(/\[[0-9a-f]+\]/g, "");
  const inner = path.startsWith("<") ? (/^<(?:&?(?:mut )?)([\w:]+)/.exec(path)?.[1] ?? path) : path;
  const parts = inner.split("::");
  return parts.length === 1 ? "exports and glue" : parts.slice(0, Math.min(3, parts.length - 1)).join("::");
}

/** The bytes of each module, the largest first, as the optimiser counts them. */
function parts(file) {
  const options = ["-Oz", "--debuginfo", "--func-metrics", file];
  const metrics = execFileSync(OPTIMISER, options, { encoding: "utf8", maxBuffer: 1 << 28 });
  const data = Number(/\[memory-data\] *: (\d+)/.exec(metrics)[1]);
  const sizes = new Map([["data (texts, tables)", data]]);
  for (const [, name, size] of metrics.matchAll(/^func: (.*)\n \[binary-bytes\] *: (\d+)/gm)) {
    sizes.set(moduleOf(name), (sizes.get(moduleOf(name)) ?? 0) + Number(size));
  }
  return [...sizes].sort((left, right) => right[1] - left[1]).slice(0, SHOWN);
}

const [folder, option] = process.argv.slice(2);
for (const [name, limit] of Object.entries(LIMITS)) {
  const bytes = readFileSync(`${folder}/${name}_bg.wasm`);
  const packed = gzipSync(bytes, { level: 9 }).length;
  console.log(
    `${name}_bg.wasm: ${shown(bytes.length)} KB, ${shown(packed)} gzipped (${Number.isFinite(limit) ? `the limit is ${limit}` : "no limit"}), ` +
      `${shown(brotliCompressSync(bytes).length)} in brotli`,
  );
  if (packed > limit * KB) process.exitCode = 1;
  if (option !== "--parts") continue;
  for (const [part, size] of parts(`target/modules/release.${name.replace(/.*\//, "")}.wasm`)) {
    console.log(`${shown(size).padStart(9)} KB  ${part}`);
  }
}
