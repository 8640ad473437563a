// A made-up cluster to try the page with. Runs in a worker.
import { load, place, type PlacedTopic } from "podstripe";

const TEAMS = ["orders", "payments", "clicks", "search", "billing", "inventory"];
const KINDS = ["events", "commands", "changelog", "retries"];
const PARTITIONS = [24, 12, 60, 6, 30, 12, 20];
const GIGABYTE = 1e9;

const CANARY = { pod: "canary", interval: 10 };

/** Returns a snapshot of topics that Kafka's placer has placed. With a rule, the first broker of each rack is a canary. */
export function sample(size: { brokers: number; topics: number }, hasRule = false): string {
  const brokers = Array.from({ length: size.brokers }, (_, at) => ({
    id: at + 1,
    rack: `zone-${"abc"[at % 3]}`,
    ...(hasRule && { pod: at < 3 ? CANARY.pod : "stable" }),
  }));
  const requested = Array.from({ length: size.topics }, (_, at) => {
    const round = Math.floor(at / TEAMS.length);
    const version = 1 + Math.floor(round / KINDS.length);
    const name = `${TEAMS[at % TEAMS.length]}.${KINDS[round % KINDS.length]}.v${version}`;
    return { name, partitions: PARTITIONS[at % PARTITIONS.length] ?? 1, replicationFactor: 3 };
  });
  const placed = place({ brokers, topics: requested, seed: 1, canary: hasRule ? CANARY : null })
    .topics as PlacedTopic[];
  const topics = placed.map(({ name, replicas }) => ({
    name,
    configs: { "min.insync.replicas": "2" },
    partitions: replicas.map((ids, partition) => ({ partition, leader: ids[0], replicas: ids, isr: ids })),
  }));
  const logsOf = (broker: number) =>
    topics.flatMap(({ name, partitions }, at) =>
      partitions
        .filter(({ replicas }) => replicas.includes(broker))
        .map(({ partition }) => {
          const bytes = (1 + ((at * 7) % 9)) * GIGABYTE;
          return { partition: `${name}-${partition}`, size: bytes, offsetLag: 0, isFuture: false };
        }),
    );
  const logs = brokers.map(({ id }) => ({ broker: id, partitions: logsOf(id) }));
  const used = logs.map(({ partitions }) => partitions.reduce((sum, log) => sum + log.size, 0));
  const totalBytes = 2 * Math.max(...used);
  const text = JSON.stringify({
    podstripeSnapshot: 2,
    brokers,
    topics,
    logDirs: {
      version: 1,
      brokers: logs.map(({ broker, partitions }) => ({
        broker,
        logDirs: [{ logDir: "/data", error: null, partitions }],
      })),
    },
    disks: logs.map(({ broker }, at) => ({
      broker,
      logDir: "/data",
      totalBytes,
      usableBytes: totalBytes - (used[at] ?? 0),
    })),
  });
  return hasRule ? load(text, { canary: CANARY }).toJson() : text;
}
