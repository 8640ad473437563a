// The sample clusters. Links and files store a sample by its name, so neither a name nor its design may change.
import { newChange, type Change } from "./changes.js";
import { brokersIn, type Design, type TopicGroup } from "./design.js";

const GB = 1e9;
const TB = 1e12;
const CANARY = { pod: "canary", interval: 10 };
const DEFAULTS = { minIsr: 2, rule: null, seed: "1", spread: "controller" } as const;

export interface Sample {
  title: string;
  design: Design;
  /** The changes that it opens with. */
  changes: Change[];
}

const group = (name: string, count: number, partitions: number, bytes: number | null): TopicGroup => ({
  name,
  count,
  partitions,
  replicationFactor: 3,
  bytes,
});

/** The topics of the samples of version 6. */
function teamTopics(): TopicGroup[] {
  const teams = ["orders", "payments", "clicks", "search", "billing", "inventory"];
  const names = ["events", "commands", "changelog", "retries"].flatMap((kind) => teams.map((it) => `${it}.${kind}.v1`));
  return names.map((name, at) => {
    const partitions = [24, 12, 60, 6, 30, 12, 20][at % 7] ?? 1;
    return group(name, 1, partitions, partitions * (1 + ((at * 7) % 9)) * GB);
  });
}

export const SAMPLES = {
  "12-brokers": {
    title: "12 brokers in 3 zones",
    design: {
      ...DEFAULTS,
      brokers: brokersIn(12, 3),
      diskBytes: 6 * TB,
      topics: [
        group("orders", 1, 20, 400 * GB),
        group("clicks", 6, 60, 900 * GB),
        group("events", 16, 30, 200 * GB),
        group("tasks", 20, 12, 40 * GB),
        group("audit", 10, 6, 10 * GB),
      ],
    },
    changes: [newChange("canary", { ...CANARY, way: "pod", brokers: [2, 6, 7] })],
  },
  "3-brokers": {
    title: "3 brokers, too few for a pod",
    design: {
      ...DEFAULTS,
      brokers: brokersIn(3, 3),
      diskBytes: 2 * TB,
      topics: [group("orders", 1, 20, 100 * GB), group("events", 20, 12, 40 * GB)],
    },
    changes: [newChange("canary")],
  },
  "60-brokers": {
    title: "60 brokers in 3 zones",
    design: {
      ...DEFAULTS,
      brokers: brokersIn(60, 3),
      diskBytes: 12 * TB,
      topics: [
        group("orders", 1, 60, 2 * TB),
        group("clicks", 30, 60, 2 * TB),
        group("events", 100, 30, 400 * GB),
        group("tasks", 170, 12, 40 * GB),
        group("audit", 100, 6, 10 * GB),
      ],
    },
    changes: [newChange("canary")],
  },
  "18-brokers": {
    title: "18 brokers without a canary",
    design: { ...DEFAULTS, brokers: brokersIn(18, 3), diskBytes: 972 * GB, topics: teamTopics() },
    changes: [],
  },
  "18-brokers-ruled": {
    title: "18 brokers with a canary pod",
    design: {
      ...DEFAULTS,
      brokers: brokersIn(18, 3).map((broker) => ({ ...broker, pod: broker.id <= 3 ? CANARY.pod : "stable" })),
      diskBytes: 1076 * GB,
      topics: teamTopics(),
      rule: CANARY,
    },
    changes: [],
  },
  "kip-1095": {
    title: "KIP-1095's example",
    design: {
      ...DEFAULTS,
      brokers: [1, 2, 3, 4, 5, 6].map((id) => ({ id, pod: id <= 3 ? "stable" : CANARY.pod })),
      diskBytes: null,
      topics: [group("orders", 1, 20, null)],
      rule: CANARY,
      seed: "42",
    },
    changes: [],
  },
} satisfies Record<string, Sample>;

export type SampleName = keyof typeof SAMPLES;
export const SAMPLE_NAMES = Object.keys(SAMPLES) as SampleName[];

/** The design that "Design" starts from. */
export const FIRST_DESIGN: Design = {
  ...DEFAULTS,
  brokers: brokersIn(12, 3),
  diskBytes: 8 * TB,
  topics: [group("large", 10, 60, 1000 * GB), group("medium", 30, 24, 150 * GB), group("small", 60, 12, 10 * GB)],
};
