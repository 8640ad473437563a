// A seeded snapshot in three racks, with uneven sizes and without pods.

const PARTITIONS = [1, 1, 3, 3, 6, 6, 6, 12, 12, 24, 30, 50];

/** `place` is that of any engine. */
export function largeCluster(place, size = { brokers: 60, topics: 2000 }) {
  let state = 1;
  const below = (bound) => (state = (state * 48_271) % 2_147_483_647) % bound;
  const brokers = Array.from({ length: size.brokers }, (_, id) => ({ id, rack: "abc"[id % 3] }));
  const wanted = Array.from({ length: size.topics }, (_, at) => ({
    name: `team-${below(40)}.topic-${at}`,
    partitions: PARTITIONS[below(PARTITIONS.length)],
    replicationFactor: 3,
  }));
  const logs = brokers.map(() => []);
  const topics = place({ brokers, topics: wanted, seed: 1 }).topics.map(({ name, replicas }) => {
    const scale = 100_000 * 2 ** below(12);
    const partitions = replicas.map((ids, partition) => {
      const log = { partition: `${name}-${partition}`, size: scale * (85 + below(30)), offsetLag: 0, isFuture: false };
      for (const id of ids) logs[id].push(log);
      return { partition, leader: ids[0], replicas: ids, isr: ids };
    });
    return { name, configs: { "min.insync.replicas": "2" }, partitions };
  });
  const used = logs.map((own) => own.reduce((sum, log) => sum + log.size, 0));
  const totalBytes = 2 * Math.max(...used);
  return JSON.stringify({
    podstripeSnapshot: 2,
    brokers,
    topics,
    logDirs: {
      version: 1,
      brokers: logs.map((partitions, broker) => ({ broker, logDirs: [{ logDir: "/data", error: null, partitions }] })),
    },
    disks: used.map((bytes, broker) => ({ broker, logDir: "/data", totalBytes, usableBytes: totalBytes - bytes })),
  });
}
