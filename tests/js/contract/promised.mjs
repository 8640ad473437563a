// The contract of `podstripe/worker`. `sync` is the ordinary package, and `snapshot` a cluster of 12 brokers.
import { calls } from "./calls.mjs";
import { request } from "./cases.mjs";
import { caught, holds, same } from "./expect.mjs";
import { kip } from "./requests.mjs";

const rejection = (promise) =>
  promise.then(
    () => holds(false, "the call succeeded"),
    (error) => error,
  );
const turn = () => new Promise((resume) => setTimeout(resume));
const RULE = {
  pods: { canary: [0, 1, 2], stable: [3, 4, 5, 6, 7, 8, 9, 10, 11] },
  canary: { pod: "canary", interval: 6 },
};

export const promised = (api, { sync, snapshot, answers, table }) => ({
  "it has every export except the synchronous ones": () => {
    same(
      Object.keys(sync).filter((name) => !api[name]),
      ["canaryPartitioner", "createPartitioner", "initSync", "partitioner"],
    );
    same(api.PlacementError, sync.PlacementError);
  },
  "every recorded answer and error is the same": async () => {
    for (const row of answers) {
      const result = calls[row.call](api, request(row));
      same(
        JSON.stringify(await (row.error ? rejection(result) : result)),
        JSON.stringify(row.error ?? row.answer),
        row.name,
      );
    }
    for (const row of table.filter(({ call, field }) => call in calls && field !== "seed")) {
      const error = await rejection(calls[row.call](api, row.request));
      holds(error instanceof api.PlacementError, row.name);
      same([error.code, error.message], [row.code, row.message]);
    }
    same(await api.placeFlat(kip()), sync.placeFlat(kip()));
  },
  "an input in place of the options is told to go in a list": async () => {
    const error = await rejection(api.load(snapshot, { topics: [] }));
    holds(error.message.includes("load([brokers, topics])"), error.message);
  },
  "a cluster has the same members and results": async () => {
    const [own, other] = [await api.load(new TextEncoder().encode(snapshot), RULE), sync.load(snapshot, RULE)];
    for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(other))) holds(name in own, name);
    for (const name of ["summary", "brokers", "rules", "notes", "topics"]) same(await own[name], other[name], name);
    const plan = await own.isolate();
    same(await own.savePlan(plan), other.savePlan(other.isolate()));
    same(await (await own.after(plan)).toJson({ redact: true }), other.after(plan).toJson({ redact: true }));
  },
  "a cluster keeps its rule as an argument, also behind a proxy": async () => {
    const [own, other] = [await api.load(snapshot, RULE), sync.load(snapshot, RULE)];
    const [{ topics }, proxy] = [kip(), new Proxy(own, {})];
    const expected = other.place(topics, { seed: 1 });
    for (const cluster of [own, proxy, { ...own }, other]) {
      same(await api.place({ brokers: cluster, topics, seed: 1 }), expected);
      same((await api.load(cluster)).rules, other.rules);
    }
    same(await proxy.diff(await own.after(expected)), other.diff(other.after(expected)));
  },
  "a cluster cannot leave the worker unnoticed": async () => {
    const cluster = await api.load(snapshot, RULE);
    same(caught(() => structuredClone(cluster)).name, "DataCloneError");
    for (const call of [() => JSON.stringify(cluster), () => sync.load(cluster), () => sync.diff(cluster, cluster)]) {
      holds(caught(call).message.includes("podstripe/worker"), caught(call).message);
    }
  },
  "clusters need no freeing, and keep their inputs as they were": async () => {
    const input = JSON.parse(snapshot);
    const cluster = await api.load(input, RULE);
    const after = await cluster.after(await cluster.isolate({ maxMoves: 3 }));
    const expected = await after.toJson();
    input.topics = [];
    const others = await Promise.all(Array.from({ length: 30 }, (_, id) => api.load([{ id }])));
    same(await after.toJson(), expected);
    same((await api.load(others)).brokers.length, 30);
  },
  "cancelling a running call leaves clusters and waiting calls intact": async () => {
    const cluster = await (await api.load(snapshot, RULE)).after(sync.place(kip()));
    const expected = await cluster.blastRadius();
    for (const start of [(signal) => cluster.recommend({ signal }), (signal) => cluster.recommend({}, { signal })]) {
      const controller = new AbortController();
      const [running, waiting] = [rejection(start(controller.signal)), cluster.blastRadius()];
      // The call is sent within microtasks, and its result can only arrive in a task.
      for (let step = 0; step < 50; step += 1) await Promise.resolve();
      controller.abort();
      same((await running).name, "AbortError");
      same(await waiting, expected);
    }
  },
  "a call that is cancelled before or after its turn affects no other": async () => {
    const [early, late] = [new AbortController(), new AbortController()];
    const cluster = await api.load(snapshot, { ...RULE, signal: late.signal });
    const [running, waiting] = [cluster.isolate(), rejection(api.place({ ...kip(), signal: early.signal }))];
    early.abort("mine");
    await turn();
    late.abort();
    same(await waiting, "mine");
    holds((await running).moves.length > 0, "the running call finishes");
    same(await rejection(cluster.audit({ signal: early.signal })), "mine");
  },
  "a wrong signal is named": async () => {
    for (const options of [{ signal: new AbortController() }, new AbortController().signal, new AbortController()]) {
      same((await rejection(api.place(kip(), options))).field, "signal");
    }
  },
});
