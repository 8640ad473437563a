// The page's state and computations, run in Node.
import { strFromU8, unzipSync } from "fflate";
import { runnerImport } from "vite";
import { alias } from "../../vite.config.mjs";
import { inRepository } from "./repository.mjs";

const entry = inRepository("examples/calculator/test/support/modules.ts");
export const { module: page } = await runnerImport(entry, { resolve: { alias } });

/** Returns a whole state from some of its fields. */
export const stateOf = (cluster, changes = [], others = {}) => page.stateOfFields({ cluster, changes, ...others });

export const loaded = (...texts) => ({ kind: "loaded", inputs: texts.map((text) => ({ text })) });

/** Returns the snapshot of a healthy cluster in three racks, with 164 partitions for each 8 topics. */
export function snapshot({ brokers = 12, topics = 16, seed = "1", ...others } = {}) {
  const group = (name, count, partitions, bytes) => ({ name, count, partitions, replicationFactor: 3, bytes });
  const mix = [
    group("orders", topics / 2, 30, 300e9),
    group("logs", topics / 4, 16, 32e9),
    group("tiny", topics / 4, 6, 6e9),
  ];
  const diskBytes = Math.round((1200e9 * topics) / brokers);
  const design = { ...page.FIRST_DESIGN, brokers: page.brokersIn(brokers, 3), diskBytes, topics: mix, seed, ...others };
  const made = JSON.parse(page.snapshotOf(design));
  for (const topic of made.topics) topic.configs = { "min.insync.replicas": "2" };
  return JSON.stringify(made);
}

/** Asks a worker's question about a state, as the page does. */
export function ask(name, { cluster, changes, view, pace }, others = {}) {
  const time = changes.length > 0 ? view.time : "today";
  return page.ANSWERS[name]({ cluster, changes, ...view, time, throttle: pace.throttle, pace, ...others });
}

/** Returns the texts of a zip's files, by path. */
export const filesOf = (bytes) =>
  Object.fromEntries(Object.entries(unzipSync(new Uint8Array(bytes))).map(([path, own]) => [path, strFromU8(own)]));

export const exported = async (state, others) => filesOf(await (await ask("archive", state, others)).arrayBuffer());

/** Returns the replicas of each partition, by "topic-partition". */
export const assignmentOf = ({ topics }) =>
  new Map(
    topics.flatMap(({ name, partitions }) => partitions.map((own) => [`${name}-${own.partition}`, own.replicas])),
  );
