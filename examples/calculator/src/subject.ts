// What the page is about: a cluster and a topic that are made up, or the cluster that was pasted.
//
// The sentence, the picture, the charts, preflight, the plan, the roll-out and what is copied are all about this one.
import type { Broker, TopicState } from "podstripe";
import { known } from "./inventory.js";
import { fewestMoves } from "./fewest-moves.js";
import { placed } from "./placed.js";
import { planned } from "./planned.js";
import { running } from "./running.js";
import type { Cluster, Setting, State } from "./state.js";
import { counted } from "./words.js";

export interface Subject {
  /** Names it wherever something of it is shown: "orders (made up)", "6 brokers, 2 topics (pasted)". */
  name: string;
  brokers: Broker[];
  /** As they stand, or as the placer places them. */
  topics: TopicState[];
  /** What kafka-log-dirs printed; empty where that is not known. */
  sizes: string;
  canary: { pod: string; interval: number };
  minIsr: number;
}

/** What a question about the subject carries: the state without what is put aside. */
export type Asked = Pick<State, "mode" | "design" | "cluster">;

/** The subject of a state. The same one is not made twice in a row. */
export function subjectOf({ mode, design, cluster }: Asked): Subject {
  return mode === "design" ? madeUp(design) : pasted(cluster);
}

let last: { key: string; subject: Subject } | undefined;

function madeUp(setting: Setting): Subject {
  const key = JSON.stringify({ ...setting, broken: [] });
  if (last?.key === key) return last.subject;
  const { replicas, replicationFactor: factor } = placed(setting).topics[0];
  const partitions = Array.from({ length: replicas.length / factor }, (_, partition) => ({
    partition,
    replicas: [...replicas.subarray(partition * factor, (partition + 1) * factor)],
  }));
  const { topic, brokers, pod, interval, minIsr } = setting;
  const topics = [{ name: topic, partitions }];
  const subject = { name: `${topic} (simulated)`, brokers, topics, sizes: "", canary: { pod, interval }, minIsr };
  last = { key, subject };
  return subject;
}

/** A plan without topics to hold it against is shown as it would leave them. */
export function pasted(cluster: Cluster): Subject {
  const { pod, interval, minIsr, as } = cluster;
  const { inventory, topics, plan, sizes } = known(cluster);
  const isPlanned = plan !== undefined && (as === "planned" || topics.length === 0);
  const shown = isPlanned ? planned(topics, plan) : topics;
  const what = `${counted(inventory.brokers.length, "broker")}, ${counted(shown.length, "topic")}`;
  const subject = {
    name: `${what} (pasted${isPlanned ? ", as planned" : ""})`,
    ...{ brokers: inventory.brokers, topics: shown, sizes },
    canary: { pod, interval },
    minIsr,
  };
  if (isPlanned || (as !== "running" && as !== "isolated")) return subject;
  const fewest = fewestMoves(subject, cluster.plan).plan;
  return as === "running"
    ? { ...subject, name: `${what} (pasted, while the plan runs)`, topics: running(topics, fewest) }
    : { ...subject, name: `${what} (pasted, after the plan)`, topics: planned(topics, fewest) };
}
