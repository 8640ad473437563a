// The calls of tests/bench/wasm.mjs, for Node and for a page.

/** Returns the calls by name. `audit` and `isolate` have a rule that the cluster does not follow yet. */
export function callsOf({ load, placeFlat }, snapshot) {
  const plain = load(snapshot);
  const pods = Object.fromEntries(plain.brokers.map(({ id }) => [id, id < 6 ? "canary" : "stable"]));
  const ruled = load(snapshot, { pods, canary: { pod: "canary", interval: 10 } });
  const brokers = Array.from({ length: 1000 }, (_, id) => ({ id, rack: "abc"[id % 3] }));
  const topics = [{ name: "large", partitions: 1_000_000, replicationFactor: 3 }];
  return {
    audit: () => ruled.audit(),
    isolate: () => ruled.isolate(),
    rebalance: () => plain.rebalance(),
    recommend: () => plain.recommend(),
    balance: () => plain.place([{ name: "new", partitions: 24, replicationFactor: 3 }], { balance: true, seed: 1 }),
    placeFlat: () => placeFlat({ brokers, topics, seed: 1 }).topics[0].replicas,
    // Last, because it evicts the other clusters.
    load: () => load(snapshot).summary,
  };
}

export function milliseconds(call) {
  const start = performance.now();
  call();
  return performance.now() - start;
}

export async function digest(call) {
  const result = call();
  const bytes = ArrayBuffer.isView(result) ? result : new TextEncoder().encode(JSON.stringify(result));
  return new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)).join();
}
