// The text that both engines read their arguments from: what the language's own writer says, where that says all.
import assert from "node:assert/strict";
import { test } from "node:test";

import { packageFile } from "./data.mjs";

const { argumentsText } = await import(packageFile("podstripe/arguments.js"));
const text = (value) => argumentsText([value])[0].slice(1, -1);
const mark = (what) => JSON.stringify({ "\0": what });

class Broker {
  constructor(id) {
    this.id = id;
  }
}

test("plain data is what JSON.stringify makes of it", () => {
  const lists = [[], [[], {}], [undefined, null, , -0, 1], Object.assign([1], { more: 2 })];
  const objects = [
    {},
    { a: undefined, b: null },
    { "": true, 'q"\\\n': "\u007fü🦀" },
    Object.create(null),
    { 2: 1, 1: 2 },
  ];
  for (const value of [0, -1, 2 ** 53 - 1, "", "a\u2028b", true, null, ...lists, ...objects]) {
    assert.equal(text(value), JSON.stringify(value));
    // The same by the other way, which a bigint beside it asks for.
    assert.equal(text({ value, seed: 1n }), JSON.stringify({ value, seed: 1 }));
    assert.equal(text([[[[value, 1n]]]]), JSON.stringify([[[[value, 1]]]]));
  }
});

test("undefined is null, or no entry", () => {
  assert.equal(text(undefined), "null");
  assert.equal(text([undefined, 1n]), "[null,1]");
  assert.equal(text({ a: undefined, b: 1n }), '{"b":1}');
});

test("integers keep their digits, and what may be rounded has an exponent", () => {
  assert.equal(
    text([2n ** 64n - 1n, -(2n ** 63n), 2n ** 64n, -(2n ** 63n) - 1n].slice()),
    "[18446744073709551615,-9223372036854775808,1e99,1e99]",
  );
  assert.equal(text([1.5, 2 ** 53, -1e300, 1e-7]), "[1.5e+0,9.007199254740992e+15,-1e+300,1e-7]");
});

test("what JSON has no word for is marked", () => {
  for (const value of [NaN, Infinity, -Infinity]) assert.equal(text(value), mark(String(value)));
  assert.equal(
    text(() => 1),
    mark("function"),
  );
  assert.equal(text({ a: Symbol("s") }), `{"a":${mark("symbol")}}`);
  assert.equal(text(new DataView(new ArrayBuffer(8))), mark("DataView"));
  for (const lone of ["\ud800", "a\udc00", "\\ud800\ud800"])
    assert.equal(text([lone]), `[${mark("string with a lone surrogate")}]`);
  assert.equal(text("\\ud800 🦀"), JSON.stringify("\\ud800 🦀"));
  assert.equal(text({ "\ud800": 1 }), '{"\ufffd":1}');
});

test("Maps keep their order, views are lists, instances with fields are objects", () => {
  assert.equal(
    text(
      new Map([
        [2, "b"],
        ["1", "a"],
        [2n, undefined],
        [1.5, 0],
      ]),
    ),
    '{"2":"b","1":"a","2":null,"1.5e+0":0}',
  );
  assert.equal(
    text([new Int32Array([1, -2]), new Float64Array([NaN, 1]), new BigInt64Array([3n])]),
    `[[1,-2],[${mark("NaN")},1],[3]]`,
  );
  assert.equal(text([new Broker(1), Object.freeze({ id: 2 })]), '[{"id":1},{"id":2}]');
  assert.equal(
    text([new Date(0), new Set([1]), /x/, new Number(3)]),
    `[${["Date", "Set", "RegExp", "Number"].map(mark)}]`,
  );
  assert.equal(text({ toJSON: () => "x", a: 1 }), `{"toJSON":${mark("function")},"a":1}`);
});

test("a long text is handed over beside", () => {
  const long = "x\t".repeat(10_000);
  assert.deepEqual(argumentsText([long, { a: [long] }, 1]), [`[${mark(0)},{"a":[${mark(1)}]},1]`, [long, long]]);
  assert.equal(text(`${long}\ud800`), mark("string with a lone surrogate"));
});

test("what has no end is left off where core has refused it", () => {
  const looped = [];
  looped.push(looped, looped);
  assert.ok(text(looped).startsWith("[".repeat(34)), "deeper than the 32 levels that core accepts");
  assert.ok(text({ a: looped, seed: 1n }).length < 1000);
});

test("writing stops at the depth limit and at the limit on values", () => {
  const nested = (levels, width) => (levels === 0 ? 0 : Array(width).fill(nested(levels - 1, width)));
  assert.ok(text(nested(40, 2)).length < 1000);
  assert.ok(text(nested(4, 1000)).length < 2 ** 27);
  assert.ok(text(nested(8, 100)).length < 2 ** 27);
});
