import { caught, same, where } from "./expect.mjs";
import { small } from "./requests.mjs";

const brokers = [
  { id: 1, rack: null, pod: "stable" },
  { id: 2, rack: null, pod: "canary" },
];

/** Inputs that earlier releases accepted. */
export const deprecated = (api) => ({
  "the ranges of a rule may be any iterable": () => {
    const pairs = [[1, 3]];
    const topics = [{ name: "t", partitions: 4, replicationFactor: 1 }];
    for (const ranges of [
      new Set(pairs),
      new Map(pairs),
      pairs.values(),
      { [Symbol.iterator]: () => pairs.values() },
    ]) {
      const placed = api.place(small({ brokers, topics, rules: [{ pod: "canary", ranges }] }));
      same(placed.topics[0].replicas, [[1], [2], [2], [1]]);
    }
  },
  ...where(api.generate, {
    "generate accepts brokerList": () => {
      const request = { brokers, current: { partitions: [{ topic: "t", partition: 0, replicas: [1] }] }, seed: 1 };
      request.canary = { interval: 0 };
      for (const id of [1, 2]) {
        same(api.generate({ ...request, brokerList: [id] }).proposed.partitions[0].replicas, [id]);
      }
      same(api.generateText({ ...request, brokerList: "2" }), api.generateText({ ...request, brokerIds: [2] }));
      same(caught(() => api.generate({ ...request, brokerList: [1], brokerIds: [2] })).field, "brokerList");
    },
  }),
});
