// The module of `podstripe/blast-radius` against the recorded results and errors of `blastRadius`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";

import { cases } from "./contract/cases.mjs";
import { kip } from "./contract/requests.mjs";
import { data, packageFile } from "./data.mjs";

const api = await import(packageFile("podstripe/blast-radius/index.js"));
await api.init(readFileSync(packageFile("podstripe/blast-radius/podstripe_blast_radius_bg.wasm")));

const OMITTED = ["logDirs", "groups", "voters"];
const isSupported = (request) =>
  typeof request.current !== "string" &&
  typeof request.brokers !== "string" &&
  !OMITTED.some((name) => name in request);

const { answers, table } = data("wasm");
// The module has only the first clause of the overview.
function withShortOverview(row) {
  if (row.error) return row;
  const headline = row.answer.set ? row.answer.overview.headline.match(/^.*?%\)/)[0] : "blast radius by pod and rack";
  return { ...row, answer: { ...row.answer, overview: { headline, lines: [], notChecked: [], text: headline } } };
}

const recorded = answers
  .filter((row) => row.call === "blastRadius" && isSupported(row.arguments[0]))
  .map(withShortOverview);
assert.ok(recorded.length > 0);
for (const [name, check] of Object.entries(cases(api, { answers: recorded }))) test(name, check);

test("bad input gets the errors of the full module", () => {
  const rows = table.filter((row) => row.call === "blastRadius" && isSupported(row.request));
  assert.ok(rows.length > 0);
  for (const { request, code, message } of rows) {
    // The message for an unknown field lists the accepted ones.
    const expected = message.replaceAll(new RegExp(`, (${OMITTED.join("|")})(?=,)`, "g"), "");
    assert.throws(() => api.blastRadius(request), { code, message: expected });
  }
});

test("both modules take the brokers of a cluster, in the requests of the web component", async () => {
  const whole = await import(packageFile("podstripe/node.js"));
  const { brokers, canary } = kip();
  const request = { current: whole.place(kip()), minInsyncReplicas: null, rackAware: null, listPartitions: true };
  const listed = whole.load(brokers, { canary }).brokers;
  for (const each of [api, whole]) {
    for (const options of [{ canary }, { canary: { ...canary, interval: 5 } }, { pod: "canary", canary }]) {
      const [own, plain] = [listed, brokers].map((list) => each.blastRadius({ ...request, ...options, brokers: list }));
      assert.deepEqual([own.radius, own.pods, own.partitions], [plain.radius, plain.pods, plain.partitions]);
    }
  }
});

test("text and the omitted fields are rejected by name", () => {
  const [request] = recorded[0].arguments;
  for (const field of ["current", "brokers", ...OMITTED]) {
    assert.throws(() => api.blastRadius({ ...request, [field]: "text" }), { code: "INVALID_REQUEST", field });
  }
});
