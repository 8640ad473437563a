// New topics or partitions on the pasted cluster, and their exports. Runs in a worker.
import { PlacementError, toClientCall, toReplicaAssignment } from "podstripe";
import type { BrokerLoad, Exposure, Finding, Note, PlacedTopic, Placement, PlacementWarning } from "podstripe";
import { memo } from "podstripe-elements/data";
import { taskOf, type Cluster, type Task } from "../state.js";
import { topicsCommand } from "../tasks/commands.js";
import { configsOf } from "../tasks/task.js";
import { pick, type Checked } from "./checked.js";
import { errorsOf } from "./objections.js";
import { diagramOf, type Drawn } from "./stands.js";
import { current, ownOptions, type Subject } from "./subject.js";

export interface CreatedTopic extends Pick<PlacedTopic, "name" | "startPartition" | "replicationFactor"> {
  /** The number of new partitions. */
  partitions: number;
  configs: number;
  exposure: Exposure | undefined;
  drawn: Drawn | null;
}

export interface Created {
  seed: string;
  topics: CreatedTopic[];
  /** What the new partitions add to each broker. */
  load: BrokerLoad[];
  /** The warnings of the placer. */
  findings: Finding[];
  /** Whether racks were ignored, because none is known. */
  withoutRacks: boolean;
  /** Absent while the user types, so that the preview is fast. */
  exports?: Exports;
}

export interface Exports extends Pick<Checked, "notChecked"> {
  errors: string[];
  command: string;
  /** The output of `podstripe place --save`. */
  plan: string;
  /** The name of the clients' method, and its argument for each client as JSON, or why there is none. */
  method: string;
  calls: Record<string, { argument?: string; fault?: string }>;
}

const CLIENTS = ["kafkajs", "@platformatic/kafka", "kafka-python", "confluent-kafka", "aiokafka"];

export function created(cluster: Cluster): Created {
  const subject = current(cluster);
  const placement = placed(subject, JSON.stringify(taskOf(cluster)));
  const topics = placement.topics as PlacedTopic[];
  return {
    seed: placement.seed,
    topics: topics.map((topic) => describe(subject, topic, cluster)),
    load: placement.load,
    findings: [...(placement.notes ?? []).filter(({ code }) => code === "TOPIC_EXISTS"), ...placement.warnings].map(
      findingOf,
    ),
    withoutRacks: !subject.planning.rackAware,
    exports: cluster.step === "pod" ? undefined : exportsOf(subject, placement),
  };
}

const placed = memo((subject: Subject, text: string): Placement => {
  const task = JSON.parse(text) as Task;
  const options = { ...ownOptions(subject), balance: task.balance, seed: task.seed || seedOf(task) };
  if (task.kind === "grow") return subject.model.addPartitions(task.topic, task.partitions, options);
  const topics = task.newTopics.map(({ name, configs, ...counts }) => ({
    ...counts,
    name: name.trim(),
    configs: Object.fromEntries(configsOf(configs).configs),
  }));
  return subject.model.place(topics, options);
});

/** With a fixed seed, Kafka's placer would start every topic on the same brokers. A random one would not survive a link. */
function seedOf({ kind, topic, newTopics }: Task): number {
  const names = kind === "grow" ? topic : newTopics.map(({ name }) => name.trim()).join();
  return [...names].reduce(
    (hash, character) => Math.imul(hash ^ character.charCodeAt(0), 0x01000193) >>> 0,
    0x811c9dc5,
  );
}

function describe(subject: Subject, topic: PlacedTopic, cluster: Cluster): CreatedTopic {
  const { name, startPartition, replicationFactor, replicas, configs = {}, exposure } = topic;
  const existing = startPartition > 0 ? subject.topics.find((own) => own.name === name) : undefined;
  const added = replicas.map((ids, at) => ({ partition: startPartition + at, replicas: ids }));
  const partitions = [...(existing?.partitions ?? []), ...added];
  return {
    name,
    startPartition,
    replicationFactor,
    partitions: replicas.length,
    configs: Object.keys(configs).length,
    exposure: exposure[0],
    drawn: diagramOf(subject, { name, configs: existing?.configs ?? configs, partitions }, cluster),
  };
}

const SEVERITIES: Partial<Record<(Note | PlacementWarning)["code"], Finding["severity"]>> = {
  TOPIC_EXISTS: "error",
  CREATION_REJECTED: "error",
  NO_ISOLATED_PARTITION: "info",
};

const findingOf = ({ code, message }: Note | PlacementWarning): Finding => ({
  code: code as Finding["code"],
  severity: SEVERITIES[code] ?? "warning",
  message,
});

function exportsOf({ model, planning }: Subject, placement: Placement): Exports {
  const topics = placement.topics as PlacedTopic[];
  const checked = pick(model.validate(placement, { rackAware: planning.rackAware }));
  const method = topics.some(({ startPartition }) => startPartition > 0) ? "createPartitions" : "createTopics";
  const callOf = (client: string): Exports["calls"][string] => {
    try {
      return { argument: JSON.stringify(toClientCall(placement, client, method)) };
    } catch (fault) {
      if (fault instanceof PlacementError) return { fault: fault.message.replace(/^client: /, "") };
      throw fault;
    }
  };
  return {
    errors: errorsOf(checked),
    notChecked: checked.notChecked,
    command: topics.map((topic) => topicsCommand(topic, toReplicaAssignment(placement, topic.name))).join(" &&\n"),
    plan: `${model.savePlan(placement)}\n`,
    method,
    calls: Object.fromEntries(CLIENTS.map((client) => [client, callOf(client)])),
  };
}
