import { caught, same, where } from "./expect.mjs";

const PRODUCER = { partitions: 20, canary: { interval: 10 }, traffic: "canary", preserveKeys: false };
const KEYS = ["order-1", "", "żółć", "a key of more than one word"];

export const partitioner = (api) =>
  where("partitioner" in api, {
    "a partitioner picks what partitionFor says": () => {
      const own = api.partitioner(PRODUCER);
      const { partitions } = api.partitionFor({ ...PRODUCER, keys: KEYS });
      same(
        KEYS.map((key) => own.partition(key)),
        partitions,
      );
      same(
        KEYS.map((key) => own.partition(new TextEncoder().encode(key))),
        partitions,
      );
    },
    "records without a key stay for a batch, then go where a number says": () => {
      const own = api.partitioner({ ...PRODUCER, batchSize: 100 });
      const pick = (random, available) => own.partition(null, { size: 100, random, available });
      same([pick(0), pick(1), pick(1, [9]), pick(0, [0, 19])], [9, 19, 9, 19]);
      same([9, 19].includes(own.partition(undefined)), true);
    },
    "a wrong producer is refused, by its topic": () => {
      const { code, message } = caught(() => api.partitioner({ partitions: 0, topic: "orders" }));
      same(code, "INVALID_PARTITIONS");
      same(message, "topic orders: partitions: expected an integer from 1 to 10000000, got 0");
    },
    "a wrong record is refused by name": () => {
      const own = api.partitioner({ partitions: 10 });
      const fault = (key, options) => caught(() => own.partition(key, options)).message;
      same(fault(5), "key: expected the key as text or bytes, got 5");
      for (const options of [undefined, {}]) {
        same(fault("\ud800", options), fault("a\udc00", options));
      }
      same(caught(() => own.partition(null, 5)).code, "INVALID_REQUEST");
      same(
        own.partition(
          null,
          new Map([
            ["available", [3]],
            ["size", 1],
          ]),
        ),
        3,
      );
      same(fault(null, { size: 1.5 }), "size: expected an integer from 0 to 2147483647, got 1.5");
      same(fault(null, { available: 5 }), "available: expected a list of partition ids, got 5");
      same(fault(null, { available: [10] }), "available: partition 10 does not exist; the topic has 10");
      same(fault(null, { avail: [5] }), "avail: unknown field; a record has key, size, available, random");
    },
    "plug-ins keep an explicit partition, and survive cleared metadata": () => {
      const producer = { canary: { interval: 10 }, preserveKeys: true };
      const partitions = Array.from({ length: 20 }, () => ({ leader: 1 }));
      const message = { key: "order-1", partition: 0 };
      same(api.createPartitioner(producer)()({ topic: "a", partitionMetadata: partitions, message }), 0);
      const pick = api.canaryPartitioner(producer);
      const knowing = (...names) => ({ metadata: { topics: new Map(names.map((name) => [name, { partitions }])) } });
      const first = pick({ topic: "a" }, "order-1", knowing("a", "b"));
      for (const context of [{}, knowing("a")]) same(pick({ topic: "b" }, "order-1", context), first);
    },
    "preserveKeys is required only where it changes a key's partition": () => {
      const canary = { interval: 10 };
      const off = { interval: 0 };
      const rejected = [
        () => api.partitioner({ partitions: 20, canary }),
        () => api.partitionFor({ partitions: 20, canary, keys: ["a"] }),
        () => api.createPartitioner({ canary }),
        () => api.canaryPartitioner({ canary }),
        // The option also selects this client's hash.
        () => api.canaryPartitioner({ canary: off }),
      ];
      for (const create of rejected) same(caught(create).field, "preserveKeys");
      same(api.partitioner({ partitions: 6, canary }).partition("order-1"), 4);
      same(api.partitionFor({ partitions: 20, canary, keys: [null], random: [9] }).partitions, [10]);
      api.createPartitioner({ canary: off });
      api.canaryPartitioner({ canary: off, hash: "murmur2-unsigned" });
    },
    "preserved keys keep the partition of each client's hash": () => {
      const partitions = Array.from({ length: 21 }, () => ({ leader: 1 }));
      const producer = { canary: { interval: 3 }, preserveKeys: true };
      const message = { key: "order-0" };
      same(api.createPartitioner(producer)()({ topic: "a", partitionMetadata: partitions, message }), 4);
      const metadata = { topics: new Map([["a", { partitions }]]) };
      same(api.canaryPartitioner(producer)({ topic: "a" }, message.key, { metadata }), 6);
    },
    "a plug-in uses all partitions of an exempt topic": () => {
      const partitionMetadata = Array.from({ length: 20 }, () => ({ leader: 1 }));
      const canary = { interval: 10, exempt: { prefixes: ["led"] } };
      const pick = api.createPartitioner({ canary, traffic: "canary", preserveKeys: false })();
      const used = (topic) =>
        new Set(Array.from({ length: 500 }, (_, at) => pick({ topic, partitionMetadata, message: { key: `${at}` } })))
          .size;
      same(["ledger", "orders"].map(used), [20, 2]);
    },
    "plug-ins of clients pick the same, and are refused before the first record": () => {
      const producer = { canary: { interval: 10 }, traffic: "canary", preserveKeys: false };
      const partitions = Array.from({ length: 20 }, (_, partitionId) => ({ partitionId, leader: partitionId - 9 }));
      const ofKafkajs = api.createPartitioner(producer)();
      const ofPlatformatic = api.canaryPartitioner(producer);
      const metadata = { topics: new Map([["orders", { partitions: partitions.map(({ leader }) => ({ leader })) }]]) };
      const pick = (key, value) => [
        ofKafkajs({ topic: "orders", partitionMetadata: partitions, message: { key, value } }),
        ofPlatformatic({ topic: "orders", value }, key, { metadata }),
      ];
      const expected = api.partitioner(PRODUCER).partition("order-1");
      same(pick("order-1", "value"), [expected, expected]);
      partitions[9].leader = -1;
      metadata.topics.get("orders").partitions[9].leader = -1;
      same(pick(undefined, "value"), [19, 19]);
      for (const plugin of [api.createPartitioner, api.canaryPartitioner]) {
        same(caught(() => plugin({ canary: { interval: "10" } })).field, "canary.interval");
      }
      same(caught(() => ofPlatformatic({ topic: "new" }, "a", {})).topic, "new");
    },
  });
