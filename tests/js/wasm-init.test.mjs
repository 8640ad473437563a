// B12: the package and its placer before they are ready. A file of its own, for a process in which nothing is loaded yet.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { REPORTS } from "./contract/calls.mjs";
import { small } from "./contract/requests.mjs";
import { packageFile } from "./data.mjs";

const PLACER = ["place", "placeJson", "placeFlat", "toReassignmentJson", "toReplicaAssignment", "toClientCall"];
const WHOLE = [...PLACER, "readBrokers", "readMetadata", "snapshot", ...REPORTS];

for (const [name, entry, wasm, calls] of [
  ["podstripe/slim", "slim.js", "podstripe_bg.wasm", WHOLE],
  ["podstripe/place/slim", "place/slim.js", "place/podstripe_place_bg.wasm", PLACER],
  ["podstripe/create/slim", "create/slim.js", "create/podstripe_create_bg.wasm", [...PLACER, "load"]],
]) {
  const api = await import(packageFile(`podstripe/${entry}`));
  const bytes = readFileSync(packageFile(`podstripe/${wasm}`));
  const missing = (error) =>
    error instanceof api.PlacementError && error.code === "NOT_INITIALISED" && /init/.test(error.message);

  test(`${name}: a call before init says so`, () => {
    for (const call of calls) assert.throws(() => api[call](small()), missing, call);
  });

  test(`${name}: init wants to be told where the .wasm is, and may then be tried again`, async () => {
    await assert.rejects(api.init(), (error) => missing(error) && error.message.startsWith(`${name} `));
    await assert.rejects(api.init(new Uint8Array([1, 2, 3])), WebAssembly.CompileError);
    assert.throws(() => api.place(small()), missing);
  });

  test(`${name}: what is no .wasm is refused with what to give`, async () => {
    const module = new WebAssembly.Module(bytes);
    const told = (error) => missing(error) && /takes the \.wasm's .*compiled module;/.test(error.message);
    for (const source of [{ module }, undefined, 3]) assert.throws(() => api.initSync(source), told);
    await assert.rejects(api.init({ module }), told);
  });

  test(`${name}: init loads once`, async () => {
    const { instantiate } = WebAssembly;
    let times = 0;
    // Node's own fetch is WebAssembly too, and may load meanwhile.
    WebAssembly.instantiate = (source, imports) => ((times += source === bytes), instantiate(source, imports));
    await Promise.all([api.init(bytes), api.init(bytes)]);
    await api.init(bytes);
    api.initSync(bytes);
    WebAssembly.instantiate = instantiate;
    assert.equal(times, 1);
    assert.equal(api.place(small()).topics[0].replicas.length, 3);
  });
}
