import assert from "node:assert/strict";
import { test } from "node:test";

import { parse } from "../conformance/js/vector.mjs";

test("the reader of vectors keeps every safe integer a number", () => {
  const text = '[1000000000000000, -9007199254740991, 9007199254740992, -9007199254740993, "9007199254740993 bytes"]';
  assert.deepEqual(parse(text), [
    1e15,
    Number.MIN_SAFE_INTEGER,
    "9007199254740992",
    "-9007199254740993",
    "9007199254740993 bytes",
  ]);
});
