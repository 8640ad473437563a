// The cache of parsed clusters: what it keeps, and how much work an evicted cluster costs.
import assert from "node:assert/strict";
import { after, test } from "node:test";

import { packageFile } from "./data.mjs";
import { largeCluster } from "./large-cluster.mjs";

const [sync, { Model }, { Models }, { clientOf }, { start }] = await Promise.all(
  ["node", "podstripe", "models", "worker/client", "worker/server"].map(
    (name) => import(packageFile(`podstripe/${name}.js`)),
  ),
);

// The worker's side runs on this thread, so that its work can be counted. It shares the ready module, and gets an empty one.
const { port1, port2 } = new MessageChannel();
after(() => port1.close());
start(port2);
const worker = clientOf(
  () => port1,
  () => Buffer.from("\0asm\x01\0\0\0"),
);

const snapshot = largeCluster(sync.place, { brokers: 6, topics: 2 });
const planOf = (topic, replicas = [0, 1, 2]) => ({ version: 1, partitions: [{ topic, partition: 0, replicas }] });

for (const [name, api] of Object.entries({ podstripe: sync, "podstripe/worker": worker })) {
  const evictAll = () => Promise.all(Array.from({ length: 9 }, (_, id) => api.load([{ id }])));
  async function chain(steps, next = (cluster, at) => cluster.after(planOf(`t${at}`))) {
    let cluster = await api.load(snapshot);
    for (let at = 0; at < steps; at += 1) cluster = await next(cluster, at);
    return cluster;
  }

  test(`${name}: an evicted chain resumes from its last snapshot, with the same results`, async (context) => {
    // The first plan names an unknown broker, which leaves a note.
    const cluster = await chain(26, (own, at) => own.after(planOf(`t${at}`, [0, 1, at === 0 ? 99 : 2])));
    const results = () => Promise.all([cluster.toJson(), cluster.audit()]);
    const expected = await results();
    await evictAll();
    const { mock } = context.mock.method(Model.prototype, "derive");
    assert.deepEqual(await results(), expected);
    assert.deepEqual([cluster.summary.topics, mock.callCount()], [28, 2]);
  });

  test(`${name}: so does a chain of loads`, async (context) => {
    const cluster = await chain(26, (own) => api.load(own));
    const expected = await cluster.toJson();
    await evictAll();
    const { mock } = context.mock.method(Model.prototype, "call");
    assert.equal(await cluster.toJson(), expected);
    assert.ok(mock.callCount() <= 3, `${mock.callCount()} calls`);
  });

  test(`${name}: previews of one cluster take one snapshot, and keep it parsed`, async (context) => {
    const cluster = await chain(8);
    const [derive, call] = ["derive", "call"].map((method) => context.mock.method(Model.prototype, method).mock);
    for (let at = 0; at < 12; at += 1) await cluster.after(planOf("preview"));
    assert.equal(new Set(derive.calls.map((own) => own.this)).size, 1);
    assert.equal(call.calls.filter((own) => own.arguments[0] === "toExactJson").length, 1);
  });
}

/** Returns a cache over an engine that only counts. */
function counting(reserve) {
  const counts = { built: 0, live: 0, peak: 0 };
  class Counted {
    constructor() {
      counts.built += 1;
      counts.live += 1;
      counts.peak = Math.max(counts.peak, counts.live);
    }
    derive = () => new Counted();
    free = () => (counts.live -= 1);
  }
  const [models, engine] = [new Models(reserve), { Model: Counted }];
  let id = 0;
  function create(megabytes, cluster) {
    const source = { id: (id += 1), call: { text: " ".repeat(megabytes * 2 ** 20), texts: [], cluster } };
    models.create(engine, source);
    return source;
  }
  /** Uses clusters in turn, and returns the number of models that this built. */
  function use(sources) {
    const before = counts.built;
    for (const source of sources) models.get(engine, source);
    return counts.built - before;
  }
  return { counts, create, use };
}

test("the larger the clusters, the fewer are in memory at once", () => {
  const kept = [0.1, 0.4, 2, 200].map((megabytes) => {
    const { counts, create } = counting();
    for (let request = 0; request < 20; request += 1) create(0, create(megabytes));
    return counts.peak;
  });
  assert.deepEqual(kept, [8, 5, 3, 3]);
});

test("a large cluster, two projections and small clusters stay parsed together", () => {
  const { create, use } = counting();
  const cluster = create(100);
  const all = [cluster, create(1, cluster), create(110), create(1), create(1)];
  assert.equal(use([...all, ...all]), 0);
});

test("more clusters that are used in turn are parsed once more, and then kept within a bound", () => {
  const outcomes = [10, 50].map((megabytes) => {
    const { counts, create, use } = counting();
    const all = Array.from({ length: 8 }, () => create(megabytes));
    return [use(all), use(all), counts.peak];
  });
  assert.deepEqual(outcomes, [
    [5, 0, 8],
    [8, 8, 4],
  ]);
});

test("only repeated loads reserve memory, and only once", () => {
  const megabytes = [];
  const { create } = counting((bytes) => megabytes.push(bytes / 2 ** 20));
  create(1, create(10));
  assert.deepEqual(megabytes, []);
  for (const size of [10, 11, 1, 10]) create(size);
  assert.deepEqual(megabytes, [50]);
});

test("restoring a large chain does not evict the others in use", () => {
  const { counts, create, use } = counting();
  const ends = [1, 2, 3].map(() => create(0, create(0, create(0, create(100)))));
  use(ends);
  assert.deepEqual([use(ends), counts.live], [0, 4]);
});
