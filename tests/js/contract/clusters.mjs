import { caught, holds, same, where } from "./expect.mjs";

const GB = 1e9;
const ids = [0, 1, 2, 3];
const disk = (broker, total, free) => ({ broker, logDir: "/d", totalBytes: total * GB, usableBytes: free * GB });
const held = (broker, partitions) => ({ broker, logDirs: [{ logDir: "/d", error: null, partitions }] });
const logs = ids.map((id) => ({ partition: `t-${id}`, size: 3 * GB, offsetLag: 0, isFuture: false }));
// Two of the four partitions of 3 GB belong on broker 2, which has 4 GB.
const snapshot = {
  podstripeSnapshot: 2,
  brokers: [1, 2].map((id) => ({ id, rack: null })),
  topics: [{ name: "t", partitions: ids.map((partition) => ({ partition, leader: 1, replicas: [1], isr: [1] })) }],
  logDirs: { version: 1, brokers: [held(1, logs), held(2, [])] },
  disks: [disk(1, 20, 8), disk(2, 4, 4)],
  unknown: [],
};
const text = JSON.stringify(snapshot);
const bytes = new TextEncoder().encode(text);
const [pods, canary] = [
  { stable: [1], canary: [2] },
  { pod: "canary", interval: 2 },
];
const overflows = ({ findings }) => findings.some(({ code }) => code === "DISK_FULL");

/** Loaded clusters, and the facts that the functions take from a snapshot. */
export const clusters = (api) =>
  where(api.load, {
    "a cluster loads from text, bytes, decoded JSON and separate inputs": () => {
      const expected = api.load(text, { pods, canary }).isolate();
      holds(overflows(expected), "the pod's disk overflows");
      for (const inputs of [bytes, snapshot, [bytes], [snapshot.brokers, text]]) {
        same(api.load(inputs, { pods, canary }).isolate(), expected);
      }
      same(api.load(snapshot.brokers).brokers.length, 2);
    },
    "a topics file may be bytes": () => {
      const file = "- name: new\n  partitions: 2\n  replicas: 1\n";
      const [cluster, encoded] = [api.load(text), new TextEncoder().encode(file)];
      const expected = cluster.place(file, { seed: 1 });
      same(expected.topics[0].replicas.length, 2);
      for (const topics of [encoded, [encoded]]) same(cluster.place(topics, { seed: 1 }), expected);
    },
    "the functions use the disks of a snapshot, also as bytes": () => {
      const { brokers } = api.readBrokers(bytes, { pods });
      for (const current of [text, bytes, snapshot])
        holds(overflows(api.isolate({ brokers, current, canary })), "full");
      same(api.parse(bytes), api.parse(text));
      same(api.merge({ inputs: [bytes] }), api.merge({ inputs: [text] }));
    },
    "a planner's result stands for its plan": () => {
      const cluster = api.load(text, { pods, canary });
      const planned = cluster.isolate();
      same(planned.moves[0], {
        topic: "t",
        partition: 1,
        before: [1],
        after: [2],
        added: [2],
        removed: [1],
        bytes: "3000000000",
        bytesNumber: 3 * GB,
      });
      for (const it of [planned, planned.plan]) same(caught(() => api.toReassignmentJson(it)).code, "EXPORT_REFUSED");
      const anyway = { allowErrors: true };
      same(api.toReassignmentJson(planned, anyway), api.toReassignmentJson(planned.plan, anyway));
      same(cluster.validate(planned), cluster.validate(planned.plan));
      same(cluster.after(planned).blastRadius({ pod: "canary" }).radius.bytesHosted, "6000000000");
    },
    "a cluster keeps its inputs as they were, however many others are loaded": () => {
      const own = structuredClone(snapshot);
      const cluster = api.load(own, { pods, canary });
      const after = cluster.after(cluster.isolate());
      const expected = [cluster.toJson(), after.toJson()];
      own.topics = [];
      for (let at = 0; at < 40; at += 1) api.load(snapshot.brokers);
      same([cluster.toJson(), after.toJson()], expected);
    },
    "an input in place of the options is told to go in a list": () => {
      const [brokers, response] = [snapshot.brokers, { pageCount: 1, topics: snapshot.topics }];
      for (const values of [[response], [new Map(Object.entries(response))], [brokers, response]]) {
        holds(caught(() => api.load(brokers, ...values)).message.includes("load([brokers, topics])"), "the advice");
      }
      const expected = api.load([brokers, response]).topics;
      same(api.load(brokers, [response]).topics, expected);
      same(api.load(brokers, response, {}).topics, expected);
    },
    "a bad input or option of a cluster is named": () => {
      same(caught(() => api.load([text, "hello"])).field, "inputs[1]");
      same(caught(() => api.load(text, { pod: "canary" })).field, "pod");
      same(caught(() => api.load(text).drain({ brokerIds: [1], maxMoves: 0 })).field, "maxMoves");
      same(caught(() => api.load(text).after(42)).field, "plan");
    },
  });
