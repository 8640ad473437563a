import { caught, holds, same, where } from "./expect.mjs";

const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, rack: "abc"[id % 3], pod: id <= 3 ? "stable" : "canary" }));
const row = (partition) => {
  const replicas = [1 + (partition % 6), 1 + ((partition + 1) % 6)];
  return { partition, leader: replicas[0], replicas, isr: replicas };
};
const current = [
  { name: "orders", configs: { "cleanup.policy": "delete" }, partitions: [0, 1, 2, 3, 4, 5, 6, 7].map(row) },
];
const canary = { pod: "canary", interval: 4 };
const topics = [{ name: "new", partitions: 8, replicationFactor: 2 }];
const plan = { partitions: [{ topic: "orders", partition: 0, replicas: [4, 5] }] };

/** The arguments of the methods that need some, in order, and their options. */
const ARGUMENTS = {
  place: [{ topics }, { seed: 1 }],
  explain: [{ topics }, { seed: 1 }],
  generate: [{}, { seed: 1 }],
  generateText: [{}, { seed: 1 }],
  drain: [{}, { brokerIds: [2] }],
  fill: [{}, { brokerIds: [2] }],
  changeReplicationFactor: [{ replicationFactor: 3 }],
  canRestart: [{ broker: 1 }],
  compare: [{ choices: [{ interval: 2 }] }],
  savePlan: [{ plan }, { allowErrors: true }],
  ...Object.fromEntries(["validate", "impact", "batches", "rollback", "elect"].map((it) => [it, [{ plan }]])),
};
/** The exports that are not methods of the same name. Each takes no cluster, or has a check of its own below. */
const OTHERS = `PlacementError default init initSync engine module.exports __esModule load diff placeJson placeFlat
  assignPartitions partitioner createPartitioner canaryPartitioner partitionFor keyGrowth applyStep deployStep probeStep
  snapshot merge parse convert readBrokers readMetadata toReassignmentJson toReplicaAssignment toClientCall
  topicHash groupHash followerStart copyTime probeVerdict leaseStep publishStep createStep`.split(/\s+/);

/** Wraps every object that it returns, as Vue's reactive state does. */
export const reactive = (value) =>
  typeof value === "object" && value !== null
    ? new Proxy(value, { get: (target, key, receiver) => reactive(Reflect.get(target, key, receiver)) })
    : value;

const COPIES = {
  itself: (cluster) => cluster,
  structuredClone: (cluster) => structuredClone(cluster),
  spread: (cluster) => ({ ...cluster }),
  JSON: (cluster) => JSON.parse(JSON.stringify(cluster)),
  "JSON of a clone": (cluster) => JSON.parse(JSON.stringify(structuredClone(cluster))),
  toJson: (cluster) => cluster.toJson(),
  "a reactive proxy": reactive,
  "a deep copy with the prototype": (cluster) => Object.assign(Object.create(Object.getPrototypeOf(cluster)), cluster),
};

/** A cluster keeps its rule however it is passed, copied or sent. */
export function carried(api) {
  const loaded = () => api.load([brokers, current], { canary });
  function outcome(call) {
    try {
      return JSON.stringify(call());
    } catch (error) {
      holds(error instanceof api.PlacementError, String(error));
      return error.code;
    }
  }

  const copies = Object.entries(COPIES).map(([way, copy]) => [
    `every function gives the method's answer or an error for a cluster as ${way}`,
    () => {
      const cluster = loaded();
      for (const name of Object.keys(api).filter((it) => !OTHERS.includes(it))) {
        const [first = {}, options = {}] = ARGUMENTS[name] ?? [];
        const method = (it) => outcome(() => it[name](...Object.values(first), options));
        const expected = method(cluster);
        holds(name === "findStrays" || /^["{]/.test(expected), `${name}: ${expected}`);
        same(method(api.load(copy(cluster))), expected, `${name} after load`);
        if (copy(cluster)[name]) same(method(copy(cluster)), expected, `${name} of the copy`);
        same(
          outcome(() => api[name]({ ...first, ...options, current: copy(cluster) })),
          expected,
          `${name} of current`,
        );
        const ofBrokers = outcome(() => api[name]({ ...first, ...options, brokers: copy(cluster) }));
        const takesBrokers = !["rollback", "savePlan"].includes(name);
        same(ofBrokers, takesBrokers ? expected : "INVALID_REQUEST", `${name} of brokers`);
      }
      const after = cluster.after(cluster.isolate());
      holds(cluster.diff(after).partitions.length > 0, "the clusters differ");
      same(api.diff(copy(cluster), copy(after)).partitions, cluster.diff(after).partitions);
      const placed = cluster.place(topics, { seed: 1 });
      same(JSON.parse(api.placeJson({ brokers: copy(cluster), topics, seed: 1 })), placed);
      same(
        [...api.placeFlat({ brokers: copy(cluster), topics, seed: 1 }).topics[0].replicas],
        placed.topics[0].replicas.flat(),
      );
      const members = [{ id: "a" }, { id: "b", canary: true }];
      same(api.assignPartitions({ members, current: copy(cluster) }).members[1].partitions.orders, [3, 7]);
      const producer = { canary: copy(cluster), traffic: "canary", preserveKeys: false };
      same(api.partitioner({ ...producer, partitions: 4 }).partition("key"), 3);
      const partitionMetadata = [0, 1, 2, 3].map((partitionId) => ({ partitionId, leader: 1 }));
      same(api.createPartitioner(producer)()({ topic: "t", partitionMetadata, message: { key: "k", value: "" } }), 3);
      const step = api.applyStep({
        cluster: api.snapshot({ brokers, topics: current }),
        brokers: copy(cluster),
        now: 0,
        first: true,
        plan,
      });
      same(step.status, "rejected");
    },
  ]);

  const ofCluster = where(api.load, {
    ...Object.fromEntries(copies),
    "a cluster places as the function does, adds partitions and lists its parts": () => {
      const cluster = loaded();
      const placed = cluster.place(topics, { seed: 1 });
      const bare = api.place({ brokers, topics, canary, seed: 1 });
      same(placed, { ...placed, ...bare, verdict: bare.verdict, findings: bare.findings });
      same(api.place({ brokers, topics: [{ ...topics[0], partitions: 0 }] }).findings[0].code, "EMPTY_TOPIC");
      same(cluster.validate(placed).counts.error, 0);
      same(
        cluster.after(placed).topics.map(({ name }) => name),
        ["new", "orders"],
      );
      same(cluster.rules, [canary]);
      const grown = cluster.addPartitions("orders", 4, { seed: 1 });
      const { verdict, findings, notChecked: _skipped, overview: _summary, ...unchecked } = grown;
      same([verdict, findings.map(({ code, severity }) => [code, severity])], ["fine", [["KEYS_MOVE", "info"]]]);
      const { existingReplicas, ...added } = grown.topics[0];
      same(
        existingReplicas,
        cluster.topics[0].partitions.map(({ replicas }) => replicas),
      );
      same(
        { ...unchecked, topics: [added] },
        api.place({
          brokers,
          topics: [{ ...topics[0], name: "orders", partitions: 4, startPartition: 8 }],
          canary,
          seed: 1,
        }),
      );
      same(cluster.addPartitions("orders", null, { totalPartitions: 12, seed: 1 }), grown);
      holds(cluster.place(topics).seed !== cluster.place(topics).seed, "a seed is drawn");
    },
    "a cluster adopts a choice": () => {
      const stock = api.load([brokers.map(({ id, rack }) => ({ id, rack })), current]);
      const [choice] = stock.recommend({ maxExposurePercent: 50 }).choices;
      const cluster = stock.adopt(choice);
      same(cluster.rules, [choice.rule]);
      same(cluster.isolate().summary.replicasAdded, choice.replicasMoved);
    },
    "an object that shows nothing is not an empty one": () => {
      class Hidden {
        #topics = current;
        get topics() {
          return this.#topics;
        }
      }
      for (const value of [new Hidden(), Promise.resolve(loaded()), new Set(current), new Date(0), {}]) {
        same(caught(() => api.diff(value, value)).field, "before");
        same(caught(() => api.validate({ plan, brokers: value })).field, "brokers");
        caught(() => api.load(value));
      }
      caught(() => api.load(brokers, Promise.resolve({ canary })));
      caught(() => api.load(brokers, { pods: Promise.resolve({}) }));
    },
  });
  const ofSmallModule = where(!api.load, {
    "the small module rejects a snapshot with a rule": () => {
      const snapshot = { podstripeSnapshot: 3, brokers, settings: { rules: [canary] } };
      for (const given of [snapshot, { podstripeCluster: JSON.stringify(snapshot) }]) {
        same(caught(() => api.place({ brokers: given, topics })).field, "brokers");
      }
    },
  });
  return { ...ofCluster, ...ofSmallModule };
}
