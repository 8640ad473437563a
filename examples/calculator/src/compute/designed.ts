// Turns a design into a snapshot. Kafka's placer places its topics.
import { place, type PlacedTopic } from "podstripe";
import { topicsOf, type Design } from "../state/design.js";
import { disksOf } from "./disks.js";
import { placeRequestOf } from "./place-request.js";

const DIRECTORY = "/data";

interface Log {
  partition: string;
  size: number;
  offsetLag: 0;
  isFuture: false;
}

/** Returns the snapshot of a healthy cluster. Throws if the topics cannot be placed, or do not fit the disks. */
export function snapshotOf(design: Design): string {
  const { brokers, diskBytes } = design;
  const shapes = topicsOf(design);
  const request = placeRequestOf(design, brokers, design.rule);
  const placed = shapes.length > 0 ? (place(request).topics as PlacedTopic[]) : [];
  const stopped = new Set(brokers.filter(({ fenced }) => fenced).map(({ id }) => id));
  const topics = placed.map(({ name, replicas }) => ({
    name,
    partitions: replicas.map((ids, partition) => {
      const isr = stopped.size > 0 ? ids.filter((id) => !stopped.has(id)) : ids;
      return { partition, leader: isr[0], replicas: ids, isr };
    }),
  }));
  const snapshot = { podstripeSnapshot: 2, brokers, topics };
  if (shapes.length > 0 && shapes.every(({ bytes }) => bytes === null)) return JSON.stringify(snapshot);

  const logs = new Map(brokers.map(({ id }) => [id, [] as Log[]]));
  for (const [at, { name, replicas }] of placed.entries()) {
    const bytes = shapes[at]?.bytes ?? null;
    if (bytes === null) continue;
    const size = Math.round(bytes / replicas.length);
    for (const [partition, ids] of replicas.entries()) {
      for (const id of ids)
        logs.get(id)?.push({ partition: `${name}-${partition}`, size, offsetLag: 0, isFuture: false });
    }
  }
  const listed = [...logs].map(([broker, partitions]) => ({
    broker,
    logDirs: [{ logDir: DIRECTORY, error: null, partitions }],
  }));
  const disks = diskBytes === null ? undefined : disksOf(listed, diskBytes, "Add brokers, or enlarge the disks");
  return JSON.stringify({ ...snapshot, logDirs: { version: 1, brokers: listed }, disks });
}
