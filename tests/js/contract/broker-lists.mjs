// `cluster.brokers` keeps what its cluster knows. Every call is awaited, so that the worker runs the same checks.
import { reactive } from "./carried.mjs";
import { holds, same } from "./expect.mjs";

const brokers = [1, 2, 3, 4, 5, 6].map((id) => ({ id, rack: "abc"[id % 3], pod: id <= 3 ? "stable" : "canary" }));
const topicOf = (name, lists) => ({ name, partitions: lists.map((replicas, partition) => ({ partition, replicas })) });
const orders = topicOf("orders", [
  [1, 2],
  [2, 3],
  [3, 1],
  [4, 5],
  [2, 1],
  [3, 2],
  [1, 3],
  [5, 6],
]);
const canary = { pod: "canary", interval: 4 };
const topics = [{ name: "new", partitions: 8, replicationFactor: 2 }];

function frozen(value) {
  if (typeof value === "object" && value !== null) Object.values(value).forEach(frozen);
  return Object.freeze(value);
}

const LISTS = {
  "as it is": (cluster) => cluster.brokers,
  "from a frozen summary": (cluster) => frozen(cluster.summary).brokers,
  "from a reactive cluster": (cluster) => reactive(cluster).brokers,
  "from a reactive summary": (cluster) => reactive(cluster.summary).brokers,
};

/** Returns what a call gives, or the code of its error. */
async function outcome(api, call) {
  try {
    return await call();
  } catch (error) {
    holds(error instanceof api.PlacementError, String(error));
    return error.code;
  }
}

const replicasOf = async (placed) => (await placed).topics[0].replicas;
const placedOn = async (cluster) => replicasOf((await cluster).place(topics, { seed: 1 }));

export function brokerLists(api) {
  const placed = (list, options) => replicasOf(api.place({ brokers: list, topics, seed: 1, ...options }));
  const drained = async (list, options) =>
    (await api.drain({ brokers: list, current: [orders], brokerIds: [2], ...options })).plan.partitions;
  const placers = {
    place: placed,
    "place with a Map": (list) => replicasOf(api.place(new Map(Object.entries({ brokers: list, topics, seed: 1 })))),
    "place with an object": (list) => placed({ brokers: list }),
    load: (list) => placedOn(api.load(list)),
    "load with topics": (list) => placedOn(api.load([list, [orders]])),
    "load of an object": (list) => placedOn(api.load({ brokers: list, topics: [orders] })),
  };

  /** Checks that every placer gives `replicas`, and a planner `plan`. `podstripe/create` has no planners. */
  async function gives(list, replicas, plan) {
    for (const [name, call] of Object.entries(placers)) same(await outcome(api, () => call(list)), replicas, name);
    if (api.drain) same(await outcome(api, () => drained(list)), plan, "drain");
  }

  const checks = Object.entries(LISTS).map(([way, listOf]) => ({
    [`cluster.brokers keeps the rule, ${way}`]: async () => {
      const list = listOf(await api.load(brokers, { canary }));
      const [replicas, plan] = [await placed(brokers, { canary }), api.drain && (await drained(brokers, { canary }))];
      holds(`${replicas}` !== `${await placed(brokers)}`, "the rule changes the placement");
      if (plan) holds(JSON.stringify(plan) !== JSON.stringify(await drained(brokers)), "the rule changes the plan");
      await gives(list, replicas, plan);
      same((await api.load(list)).rules, [canary]);
      const other = { canary: { ...canary, interval: 2 } };
      same(await placed(list, other), await placed(brokers, other), "a given rule");
    },
    [`cluster.brokers keeps its unknown racks, ${way}`]: async () => {
      const rackless = brokers.map(({ id }) => ({ id }));
      const list = listOf(await api.load(rackless));
      await gives(list, "RACKS_UNKNOWN", "RACKS_UNKNOWN");
      same(await placed(list, { rackAware: false }), await placed(rackless, { rackAware: false }));
    },
    [`cluster.brokers keeps its unknown rule, ${way}`]: async () => {
      const list = listOf(await api.load([brokers, [orders, topicOf("__podstripe_rule", [[1, 2]])]]));
      await gives(list, "RULE_UNKNOWN", "RULE_UNKNOWN");
      same(await placed(list, { canary }), await placed(brokers, { canary }), "a given rule");
    },
  }));
  return Object.assign({}, ...checks);
}
