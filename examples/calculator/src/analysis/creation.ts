// New topics or partitions on the pasted cluster, and their exports. Runs in a worker.
import { PlacementError, load, toClientCall, toReplicaAssignment } from "podstripe";
import type { BrokerLoad, Exposure, Finding, PlacedTopic, Placement } from "podstripe";
import { memo } from "podstripe-elements/data";
import { taskOf, type Cluster, type Task } from "../state.js";
import { topicsCommand } from "../tasks/commands.js";
import { configsOf } from "../tasks/task.js";
import { pick } from "./checked.js";
import { diagramOf, type Drawn } from "./stands.js";
import { current, rackOptions, ruleOptions, type Subject } from "./subject.js";
import { verdictOf, type Verdict } from "./verdict.js";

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
  verdict: Verdict;
  /** Only in the last step, so that the preview is fast. */
  exports?: Exports;
}

export interface Exports {
  /** Absent if the tool cannot express the assignment. */
  command?: string;
  /** The output of `podstripe place --save`. */
  plan: string;
  /** The name of the clients' method, and its argument for each client as JSON, or why there is none. */
  method: string;
  calls: Record<string, { argument?: string; fault?: string }>;
}

const PYTHON_CLIENTS = ["kafka-python", "confluent-kafka", "aiokafka"];
const CLIENTS = ["kafkajs", "@platformatic/kafka", ...PYTHON_CLIENTS];

export function created(cluster: Cluster): Created {
  const subject = current(cluster);
  const placement = placed(subject, JSON.stringify(taskOf(cluster)));
  const topics = placement.topics as PlacedTopic[];
  return {
    seed: placement.seed,
    topics: topics.map((topic) => describe(subject, topic, cluster)),
    load: placement.load,
    verdict: judge(subject, placement),
    exports: cluster.step === "export" ? exportsOf(subject, placement) : undefined,
  };
}

const placed = memo((subject: Subject, text: string): Placement => {
  const task = JSON.parse(text) as Task;
  const options = { ...rackOptions(subject), balance: task.balance, seed: task.seed || seedOf(task) };
  if (task.kind === "grow") return withRule(subject).addPartitions(task.topic, task.partitions, options);
  const topics = task.newTopics.map(({ name, configs, ...counts }) => ({
    ...counts,
    name: name.trim(),
    configs: Object.fromEntries(configsOf(configs).configs),
  }));
  return subject.model.place(topics, { ...ruleOptions(subject), ...options });
});

/** `addPartitions` takes no brokers, so it needs a cluster that has the selected pods. */
const withRule = memo((subject: Subject): Subject["model"] =>
  subject.settings.canary ? load(subject.model, ruleOptions(subject)) : subject.model,
);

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
  const drawn = diagramOf(subject, { name, configs: existing?.configs ?? configs, partitions }, cluster);
  if (drawn && existing) drawn.columns.firstAdded = existing.partitions.length;
  return {
    name,
    startPartition,
    replicationFactor,
    partitions: replicas.length,
    configs: Object.keys(configs).length,
    exposure: exposure[0],
    drawn,
  };
}

const KEYS_MOVE = {
  code: "KEYS_MOVE",
  message: "adding partitions changes the partition of existing keys, and cannot be undone",
};

function judge(subject: Subject, placement: Placement): Verdict {
  const { rackAware } = subject.planning;
  const validation = subject.model.validate(placement, { ...ruleOptions(subject), rackAware });
  const findings = placement.findings ?? [];
  const warnings = [...placement.warnings, ...(isGrowth(placement) ? [KEYS_MOVE] : [])]
    .filter(({ code }) => !findings.some((finding) => finding.code === code))
    .map(({ code, message }) => ({ code, message, severity: code === "NO_ISOLATED_PARTITION" ? "info" : "warning" }));
  const placer = pick({ findings: [...findings, ...(warnings as Finding[])], notChecked: placement.notChecked ?? [] });
  return verdictOf(subject, validation, { checks: [placer] });
}

const isGrowth = ({ topics }: Placement): boolean => topics.some((topic) => !topic.error && topic.startPartition > 0);

function commandOf(placement: Placement): string | undefined {
  const topics = placement.topics as PlacedTopic[];
  try {
    return topics.map((topic) => topicsCommand(topic, toReplicaAssignment(placement, topic.name))).join(" &&\n");
  } catch (fault) {
    if (fault instanceof PlacementError && isGrowth(placement)) return undefined;
    throw fault;
  }
}

function exportsOf(subject: Subject, placement: Placement): Exports {
  const method = isGrowth(placement) ? "createPartitions" : "createTopics";
  const callOf = (client: string): Exports["calls"][string] => {
    try {
      const json = JSON.stringify(toClientCall(placement, client, method));
      // Python's clients take an assignment by partition number, and the keys of JSON are strings.
      return { argument: PYTHON_CLIENTS.includes(client) ? json.replaceAll(/"(\d+)":\[/g, "$1:[") : json };
    } catch (fault) {
      if (fault instanceof PlacementError) return { fault: fault.message.replace(/^client: /, "") };
      throw fault;
    }
  };
  return {
    command: commandOf(placement),
    plan: `${subject.model.savePlan(placement)}\n`,
    method,
    calls: Object.fromEntries(CLIENTS.map((client) => [client, callOf(client)])),
  };
}
