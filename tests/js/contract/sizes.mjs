import { holds, same, where } from "./expect.mjs";

const brokers = ["a", "b", "c"].map((rack, id) => ({ id, rack }));
const partitions = brokers.map(({ id }) => ({ partition: id, leader: id, replicas: [id], isr: [id] }));
const held = (size, broker) => ({
  broker,
  logDirs: [
    { logDir: "/d", error: null, partitions: [{ partition: `t-${broker}`, size, offsetLag: 0, isFuture: false }] },
  ],
});
/** A cluster with one partition on each broker, of these sizes. */
const snapshot = (...bytes) =>
  JSON.stringify({
    podstripeSnapshot: 2,
    brokers,
    topics: [{ name: "t", partitions }],
    logDirs: { version: 1, brokers: bytes.map(held) },
    disks: [{ broker: 0, logDir: "/d", totalBytes: 5000, usableBytes: 4100 }],
    unknown: [],
  });
const current = snapshot(900, 10_000, 80);
const request = {
  brokers: [
    { id: 1, rack: null, pod: "stable" },
    { id: 2, rack: null, pod: "canary" },
  ],
  topics: [2, 19, 5000].map((count) => ({ name: `t${count}`, partitions: count, replicationFactor: 1 })),
  rules: [{ pod: "canary", partitions: [0] }],
  seed: 1,
};
const confined = ({ topics }) => topics.map(({ exposure }) => exposure[0].confined.percentNumber);

/** The numbers beside percentages and sizes, which are strings. */
export const sizes = (api) => ({
  "a percentage has a number, also in the head of placeFlat": () => {
    same(confined(api.place(request)), [50, 5.3, 0.05]);
    same(confined(api.placeFlat(request)), [50, 5.3, 0.05]);
  },
  ...where(api.placeJson, {
    "JavaScript writes the numbers as the core does": () => {
      const text = api.placeJson(request);
      same(JSON.stringify(JSON.parse(text)), text);
    },
  }),
  ...where(api.load, {
    "rows sort and sum by size": () => {
      const { racks } = api.load(current).blastRadius({ rack: "a" });
      racks.sort((left, right) => left.bytesHostedNumber - right.bytesHostedNumber);
      same(
        racks.map(({ bytesHosted }) => bytesHosted),
        ["80", "900", "10000"],
      );
      same(
        racks.reduce((sum, row) => sum + row.bytesHostedNumber, 0),
        10_980,
      );
    },
    "a size beyond 2^53 - 1 has only its string": () => {
      const { radius } = api.load(snapshot(Number.MAX_SAFE_INTEGER, 1, 0)).blastRadius({ rack: "a" });
      same(radius.bytesHostedNumber, Number.MAX_SAFE_INTEGER);
      same([radius.bytesTotal, radius.bytesTotalNumber], ["9007199254740992", null]);
    },
    "a result with numbers is an input, and a snapshot has none": () => {
      const { logDirs, disks } = api.parse(current);
      same([logDirs.sizes[0].sizeNumber, disks[0].totalBytesNumber], [900, 5000]);
      same(api.blastRadius({ brokers, current, logDirs, rack: "a" }).radius.bytesTotalNumber, 10_980);
      const stored = api.load({ ...JSON.parse(current), disks }).toJson();
      holds(stored.includes("totalBytes") && !stored.includes("Number"), stored);
    },
  }),
});
