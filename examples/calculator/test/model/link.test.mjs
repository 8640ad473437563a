// Links, without the page: whatever a state holds comes back, in few characters.
import assert from "node:assert/strict";
import { test } from "node:test";
import fc from "fast-check";
import { deflateSync } from "fflate";
import { page } from "../support/model.mjs";

const { linkOf, fieldsOf, pack, unpack } = page;

const state = {
  mode: "design",
  design: {
    pod: "canary",
    interval: 12,
    minIsr: 2,
    broken: [1003, 1004, 1009],
    brokers: [{ id: 7, rack: "use1-az4", pod: "canary" }],
    topic: "payments.captured.v2",
    partitions: 48,
    replicationFactor: 3,
    seed: "-8123456789012345",
    spread: "controller",
  },
  cluster: {
    pod: "canary",
    interval: 10,
    minIsr: 2,
    broken: [],
    texts: [],
    canary: null,
    topic: "",
    as: "current",
    plan: { throttle: "", perBroker: 0, partial: false, internalTopics: false },
  },
  pinned: null,
};
const withBrokers = (brokers) => ({ ...state, design: { ...state.design, brokers } });

/** The same numbers in each run, from 0 to `most`. */
function dice(seed = 1) {
  let last = seed;
  return (most) => (last = (last * 48271) % 0x7fffffff) % most;
}

const CLUSTERS = {
  "racks in turn": (id) => ({ id, rack: `use1-az${1 + (id % 3)}`, pod: id % 10 ? "stable" : "canary" }),
  "racks and pods at random": (id, roll) => ({
    id: 1000 + 7 * id,
    rack: `eu-west-1${"abc"[roll(3)]}`,
    pod: ["blue", "green", "canary", "prod-a", "prod-b"][roll(5)],
  }),
  "fenced ones": (id, roll) => ({
    id,
    rack: `us-east-1${"abcdef"[roll(6)]}`,
    pod: ["stable", "canary"][roll(2)],
    fenced: roll(5) === 0,
  }),
  "a rack for each few": (id, roll) => ({
    id,
    rack: `dc${1 + (id % 3)}-row${1 + roll(8)}-rack${11 + roll(8)}`,
    pod: ["stable", "canary"][roll(2)],
  }),
};

for (const [brokers, most] of [
  [30, 400],
  [200, 1500],
]) {
  test(`${brokers} brokers are linked in less than ${most} characters`, (context) => {
    for (const [name, of] of Object.entries(CLUSTERS)) {
      const roll = dice();
      const own = withBrokers(Array.from({ length: brokers }, (_, id) => of(id, roll)));
      const fragment = linkOf(own);
      context.diagnostic(`${name}: ${fragment.length}`);
      assert.ok(fragment.length < most, `${name}: ${fragment.length}`);
      assert.deepEqual(fieldsOf(fragment), own);
    }
  });
}

test("any state comes back", () => {
  const row = fc.record(
    { id: fc.integer(), rack: fc.option(fc.string()), pod: fc.string({ unit: "binary" }), fenced: fc.boolean() },
    { requiredKeys: ["id"] },
  );
  const any = fc.dictionary(fc.string(), fc.oneof(fc.jsonValue(), fc.array(row), fc.array(fc.maxSafeInteger())));
  fc.assert(
    fc.property(any, (given) => {
      const plain = JSON.parse(JSON.stringify(given));
      assert.deepEqual(fieldsOf(linkOf(given)), plain);
    }),
    { numRuns: 300 },
  );
});

test("a list of more different values than one character tells apart", () => {
  const long = Array.from({ length: 70_000 }, (_, at) => `name ${at}`);
  assert.deepEqual(unpack(pack(long)), long);
});

test("links of the version before open", () => {
  assert.deepEqual(fieldsOf(`#${encodeURIComponent(JSON.stringify(state))}`), state);
  assert.deepEqual(fieldsOf('#{"partitions":24}'), { partitions: 24 });
});

// The words that a link may refer to are a part of its form: a link that was sent once must open for ever.
test("a link that was sent opens", () => {
  const sent =
    "#2.rqJfIy8SgX7C6j0dQwMDY2AcmWKPTfSUZw6NSmhmMAHHIVryhwghxWhBYmUuMFSK9ZITC0pKi1JT9MpAsYUcvyYWBOJX1wKYz0xMzcwtLA3ArJES3QA";
  assert.deepEqual(fieldsOf(sent), state);
});

test("a link with a character less, more or another one is damaged", () => {
  const fragment = linkOf(withBrokers(Array.from({ length: 30 }, (_, id) => ({ id, rack: "a" }))));
  for (let at = 3; at < fragment.length; at += 1) {
    const [before, after] = [fragment.slice(0, at), fragment.slice(at + 1)];
    const other = fragment[at] === "A" ? "Q" : "A";
    for (const wrong of [before, before + after, before + other + after]) {
      let fields;
      try {
        fields = fieldsOf(wrong);
      } catch ({ message }) {
        assert.equal(message, "it is truncated or corrupt");
        continue;
      }
      // Some bits of the last character say nothing.
      assert.deepEqual(fields, fieldsOf(fragment), wrong);
    }
  }
  assert.throws(() => fieldsOf(fragment.replace("#8.", "#9.")), /newer version/);
  for (const wrong of ["#[]", "#%5B%5D", "#5", "#null", "#part-of-a-page", "#2.", "#{"]) {
    assert.throws(() => fieldsOf(wrong), Error, wrong);
  }
});

test("a short link does not fill the memory", () => {
  const link = (bytes) =>
    `#2.${Buffer.concat([Buffer.alloc(3), Buffer.from(deflateSync(bytes))]).toString("base64url")}`;
  const bomb = link(new Uint8Array(40 << 20));
  const before = process.memoryUsage().arrayBuffers;
  assert.throws(() => fieldsOf(bomb), /too large/);
  assert.ok(process.memoryUsage().arrayBuffers - before < 20 << 20);
  let nested = "x".repeat(1000);
  for (let depth = 0; depth < 30; depth += 1) nested = [2, [nested], "1111111111"];
  assert.throws(() => unpack(nested), /too large/);
});
