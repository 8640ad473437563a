// Requests and functions. The result types are generated.
import type {
  Algorithm,
  Assigned,
  Audit,
  Batches,
  BlastRadius,
  Broker,
  BrokersText,
  Comparison,
  CopyTime,
  Counts,
  Diff,
  Document,
  ErrorCode,
  ErrorDetails,
  Explanation,
  FailedTopic,
  Finding,
  Generated,
  Group,
  Hash,
  Impact,
  KeyGrowth,
  KeyPartitions,
  Metadata,
  ParsedLogDirs,
  PlacedTopic,
  Placement,
  PlacementWarning,
  Preflight,
  ReadableFormat,
  Reassigned,
  Results,
  Rollout,
  Snapshot,
  Spread,
  Strays,
  TopicHashes,
  UnknownFact,
  Validation,
  WritableFormat,
} from "./results.js";

export type * from "./results.js";

/** A topic to place, or to add partitions to: exactly one of `partitions` and `totalPartitions`. */
export interface Topic {
  name: string;
  /** How many new partitions. */
  partitions?: number | null;
  /** How many in the end, the existing ones included. */
  totalPartitions?: number | null;
  replicationFactor: number;
  /** The id of the first new partition: how many the topic has already. */
  startPartition?: number | null;
}

/** Every `interval`th partition of each topic goes to the pod, all others stay out of it. */
export interface Canary {
  pod?: string | null;
  interval: number;
}

/** An isolation rule: exactly one of `interval`, `ranges` and `partitions`. */
export interface Rule {
  pod: string;
  interval?: number | null;
  /** Partition ids from the first up to, but without, the end. */
  ranges?: Iterable<readonly [first: number, end: number]> | null;
  partitions?: readonly number[] | Int32Array | Uint32Array | null;
}

/** A seed of `java.util.Random`: a safe integer, a bigint, or decimal text. */
export type Seed = number | bigint | string;

/** A broker as a client for Kafka describes it. */
export type DescribedBroker = { host?: string; port?: number; rack?: string | null } & (
  { nodeId: number } | { brokerId: number }
);

/** What a client's `describeCluster()` or `metadata()` gives. */
export interface DescribedCluster {
  brokers: readonly DescribedBroker[] | ReadonlyMap<number, { host: string; port: number; rack?: string | null }>;
}

export interface PlaceRequest {
  /** @remarks In a list, or by id: in a Map or an object; or as a client for Kafka describes them. */
  brokers:
    | readonly Broker[]
    | ReadonlyMap<number | string, Partial<Broker>>
    | Readonly<Record<string, Partial<Broker>>>
    | readonly DescribedBroker[]
    | DescribedCluster;
  topics: readonly Topic[];
  canary?: Canary | null;
  rules?: readonly Rule[] | null;
  /**
   * Drawn if it is left out; the answer has it.
   * @remarks It is drawn where the runtime has `crypto`.
   */
  seed?: Seed | null;
  /** How many seeds to try, from this one on: the answer is the most even placement, with its seed. */
  bestOf?: number | null;
  /** `"striped"` (default): the controller's. `"classic"`: that of the tools up to Kafka 4.0. */
  algorithm?: Algorithm | null;
  spread?: Spread | null;
  brokerOrder?: "controller" | "given" | null;
  /** `"report"`: a topic's error stands in its place, and the next topic is placed. */
  errors?: "fail" | "report" | null;
  rackAware?: boolean | null;
  requireRacks?: boolean | null;
  fixedStartIndex?: number | null;
}

/** @deprecated Use `PlacementWarning`. */
export type Warning = Omit<PlacementWarning, "code"> & { code: string };

/**
 * The answer of `placeFlat`: that of `place`, with what grows with the partitions in lists of 32-bit integers, and without
 * the load, which is a count over these.
 */
export interface FlatPlacement extends Omit<Placement, "topics" | "load"> {
  /** In the order of the request. */
  topics: (FlatTopic | FailedTopic)[];
}

export interface FlatTopic extends Omit<PlacedTopic, "replicas" | "specs"> {
  /**
   * Broker ids, row by row: `replicationFactor` of them for each partition, the preferred leader first. Partition
   * `startPartition + i` begins at `i * replicationFactor`.
   */
  replicas: Int32Array;
  /**
   * Row by row three numbers for each run of partitions that were placed together, ascending: the id of the first
   * partition, how many partitions, and the place of their brokers in `eligible` of the placement, which names the pod.
   */
  specs: Int32Array;
}

/** Why a call did nothing. Branch on `code`; show `message` to a person. */
export class PlacementError extends Error implements Readonly<ErrorDetails> {
  constructor(details: ErrorDetails);
  readonly code: ErrorCode;
  readonly kafkaCode?: number;
  readonly field?: string;
  readonly value?: string;
  readonly topic?: string;
  readonly pods?: string[];
  readonly broker?: number;
  readonly brokers?: number;
  readonly column?: number;
  readonly limit?: number;
  readonly line?: number;
  readonly partition?: number;
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly startPartition?: number;
  readonly unfenced?: number;
  /** The error as a plain object, the same from every engine. */
  toJSON(): ErrorDetails;
}

/** Where the .wasm is: bytes, a compiled module, or what can be fetched. */
export type WasmSource = BufferSource | WebAssembly.Module | URL | Request | Response | string;

/**
 * Makes the package ready; needed in browsers and workers, harmless elsewhere. It loads once, however often it is called.
 * `podstripe/slim` must be told where the .wasm is.
 */
export function init(source?: WasmSource | Promise<WasmSource>): Promise<void>;
export default init;

/** The same at once, from bytes or a compiled module. */
export function initSync(source?: BufferSource | WebAssembly.Module): void;

/** What runs the calls. */
export interface Engine {
  name: "wasm" | "native";
  /** Why `podstripe-node` runs WebAssembly: the error with which its native addon did not load. Otherwise null. */
  reason: Error | null;
}

/** What runs the calls, and why if it is not what was installed for it. */
export function engine(): Engine;

/** Places topics with Kafka's placement algorithm, extended with pods and canary partitions (KIP-1095). */
export function place(request: PlaceRequest): Placement;

/** The same as JSON text: the same bytes from every engine. */
export function placeJson(request: PlaceRequest): string;

/** The same with each topic's replicas and specs in one Int32Array each, for many partitions. */
export function placeFlat(request: PlaceRequest): FlatPlacement;

/** Reads brokers from text: a table or JSON, with racks and pods from maps in JSON text. */
export function readBrokers(
  text: string,
  options?: { racks?: string | null; pods?: string | null } | null,
): BrokersText;

/** Reads the output of `kcat -L -J`. */
export function readMetadata(text: string): Metadata;

/** A snapshot that also has the quorum, disk capacities or throttles. */
export interface SnapshotV2 extends Omit<Snapshot, "podstripeSnapshot"> {
  podstripeSnapshot: 2;
}

/** What a client for Kafka said of a running cluster, or a snapshot to write anew. All of it may be missing. */
export interface SnapshotRequest {
  snapshot?: string | null;
  /** Whether to replace the names of topics, groups and log directories. */
  redact?: boolean | null;
  clusterId?: string | null;
  brokers?: PlaceRequest["brokers"] | null;
  /** The newest `metadata.version` that a broker supports: it tells the release. */
  metadataVersion?: Wide | null;
  topics?: object | null;
  /** The names of all topics, those that the user may not describe too. */
  topicNames?: readonly string[] | null;
  /** By topic and name. */
  configs?: Readonly<Record<string, Readonly<Record<string, string | { value?: string | null } | null>>>> | null;
  reassignments?:
    readonly { topic: string; partition: number; adding?: readonly number[]; removing?: readonly number[] }[] | null;
  logDirs?: object | null;
  /** The same without replicas, to learn which brokers are cordoned. */
  emptyLogDirs?: object | null;
  groups?: readonly GroupLike[] | null;
  unknown?: readonly UnknownFact[] | null;
  /** The release, for brokers without a `metadata.version`. */
  kafkaVersion?: string | null;
  /** The metadata partition of a DescribeQuorum response. */
  quorum?: object | null;
  /** Capacities, in the form that a snapshot stores. */
  disks?: object | null;
  /** Broker throttles, in the form that a snapshot stores. */
  throttles?: object | null;
}

/** A group, as requests take it. */
export interface GroupLike {
  id: string;
  topics: readonly string[];
  type?: Group["type"] | null;
  /** Of classic groups: whether their members set `client.rack`. */
  clientRack?: boolean | null;
}

/**
 * A running cluster as one JSON text (`Snapshot`). Wherever a request takes brokers, topics, log directories, groups or a
 * release of Kafka as text, it takes this one whole.
 */
export function snapshot(request: SnapshotRequest): string;

/** What the functions below need of a placement, of `place` or `placeFlat`; a kept one will do. */
export interface PlacementLike {
  topics: readonly {
    name: string;
    /** 0 if it is not given. */
    startPartition?: number | null | undefined;
    /** How many ids of `replicas` are a partition's: needed where they are one list. */
    replicationFactor?: number | null | undefined;
    /** A list for each partition, or one list of all ids, row by row. */
    replicas?: readonly (readonly number[])[] | readonly number[] | Int32Array | undefined;
    error?: ErrorDetails | undefined;
  }[];
}

/** All placed topics as a plan for `kafka-reassign-partitions`, byte for byte as that tool prints one. */
export function toReassignmentJson(placement: PlacementLike | PlanLike): string;

/** One topic as the `--replica-assignment` argument of `kafka-topics`. It need not be named if it is the only one. */
export function toReplicaAssignment(placement: PlacementLike | PlanLike, topic?: string | null): string;

/** Partitions and their replicas, as a reassignment plan lists them. */
export interface PlanLike {
  partitions: readonly { topic: string; partition: number; replicas: readonly number[] }[];
}

export interface KafkajsCreateTopics {
  topics: {
    topic: string;
    numPartitions: -1;
    replicationFactor: -1;
    replicaAssignment: { partition: number; replicas: number[] }[];
  }[];
}
export interface KafkajsCreatePartitions {
  topicPartitions: { topic: string; count: number; assignments: number[][] }[];
}
export interface KafkajsReassignments {
  topics: { topic: string; partitionAssignment: { partition: number; replicas: number[] }[] }[];
}
export interface PlatformaticCreateTopics {
  topics: {
    topic: string;
    partitions: -1;
    replicas: -1;
    assignments: { partition: number; brokers: number[] }[];
  }[];
}
export interface PlatformaticCreatePartitions {
  topics: { name: string; count: number; assignments: { brokerIds: number[] }[] }[];
}
export type PlatformaticReassignments = {
  name: string;
  partitions: { partitionIndex: number; replicas: number[] }[];
}[];

/**
 * What a Kafka client's call takes to create, grow or move topics with these replicas. `createTopics` of
 * `@platformatic/kafka` takes it from release 2.11 on, which needs Node 22; to move topics, it is the third argument of
 * that client's low-level `alterPartitionReassignmentsV1`.
 *
 * Python's clients (`confluent-kafka`, `kafka-python`, `aiokafka`) are there too, as JSON; a client that takes no
 * replicas is refused, with what to use instead.
 */
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "kafkajs",
  call: "createTopics",
): KafkajsCreateTopics;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "kafkajs",
  call: "createPartitions",
): KafkajsCreatePartitions;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "kafkajs",
  call: "alterPartitionReassignments",
): KafkajsReassignments;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "@platformatic/kafka",
  call: "createTopics",
): PlatformaticCreateTopics;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "@platformatic/kafka",
  call: "createPartitions",
): PlatformaticCreatePartitions;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "@platformatic/kafka",
  call: "alterPartitionReassignments",
): PlatformaticReassignments;
export function toClientCall(placement: PlacementLike | PlanLike, client: string, call: string): unknown;

/** Which of the two plans in an output of `kafka-reassign-partitions --generate` is meant. */
export type Half = "current" | "proposed";

export interface ParseOptions {
  /** What the text is, where it is not to be looked at to find out. */
  format?: ReadableFormat | null;
  half?: Half | null;
  /** The topics to read: all if it is not given. */
  topics?: readonly string[] | null;
  /** Whether Kafka's own topics are read, such as `__consumer_offsets`: true if it is not given. */
  internalTopics?: boolean | null;
}

/** Reads a text of any kind: what Kafka's tools print, kcat, plans, Cruise Control's and topicctl's JSON. */
export function parse(text: string, options?: ParseOptions | null): Document;

/** Reads a text of any kind and writes it as another. `topic` names the topic where one of the two holds one alone. */
export function convert(
  text: string,
  to: WritableFormat,
  options?: (ParseOptions & { topic?: string | null }) | null,
): string;

/**
 * Topics as they stand: any text that shows them, `parse`'s topics, what a Kafka client gives, a plan, or a placement.
 * @remarks A plan is a `PlanLike`, a placement a `PlacementLike` as `place` or `placeFlat` answers it, which spares an object for
 * each partition.
 */
export type CurrentLike = string | object;

export interface GenerateRequest extends Omit<PlaceRequest, "topics" | "errors" | "brokers" | "bestOf"> {
  /** The brokers, or any text that shows them. */
  brokers: PlaceRequest["brokers"] | string;
  current: CurrentLike;
  /** Names, or the text of a topics-to-move file; all topics if it is not given. */
  topicsToMove?: readonly string[] | string | null;
  /** Ids, or text as `--broker-list` takes it; all available brokers if it is not given. */
  brokerIds?: readonly number[] | string | null;
  /** @deprecated Use `brokerIds`. */
  brokerList?: readonly number[] | string | null;
  /** The text of kafka-log-dirs: the current assignment then shows where each replica lies. */
  logDirs?: LogDirsLike | null;
  /** In place of the one that each topic has. */
  replicationFactor?: number | null;
  /** The release whose controller runs the plan; the newest that is known if it is not given. */
  kafkaVersion?: string | null;
}

/** What `kafka-reassign-partitions --generate` proposes, with pods and canary partitions. */
export function generate(request: GenerateRequest): Generated;

/** The same, byte for byte as that tool prints it. */
export function generateText(request: GenerateRequest): string;

/** Two assignments, or an assignment and a plan, side by side; each as text in any format or as plain data. */
export function diff(
  before: CurrentLike,
  after: CurrentLike,
  options?: {
    half?: Half | null;
    /** To judge whether the second side can be reached. */
    brokers?: BrokersLike | null;
    kafkaVersion?: string | null;
  } | null,
): Diff;

export interface ValidateRequest {
  plan: string | PlanLike;
  half?: Half | null;
  /** For topics whose own setting is not shown; 1 if it is not given. */
  minInsyncReplicas?: number | null;
  /** The release whose controller runs the plan, such as `"4.2"`; the newest that is known if it is not given. */
  kafkaVersion?: string | null;
  brokers?: PlaceRequest["brokers"] | string | null;
  current?: CurrentLike | null;
  canary?: PlaceRequest["canary"];
  rules?: PlaceRequest["rules"];
  rackAware?: boolean | null;
}

/** A plan held against brokers, rules and topics as they stand; what is not given is not looked at. */
export function validate(request: ValidateRequest): Validation;

// --- Reports -------------------------------------------------------------------------------------------------------

/** A whole number of 64 bits in: a safe integer, a bigint, or decimal text. */
export type Wide = number | bigint | string;

/** Brokers as objects, or any text that shows them. */
export type BrokersLike = PlaceRequest["brokers"] | string;

/** Which rules hold, and whether racks count. */
export interface RulesOptions {
  canary?: Canary | null;
  rules?: readonly Rule[] | null;
  rackAware?: boolean | null;
}

/** What a check found, and how much of each severity. */
export interface Verdict {
  /** `"fine"` if nothing but `info` was found. */
  verdict: "fine" | "findings";
  counts: Counts;
  findings: Finding[];
}

/** What every plan with the fewest moves takes. */
export interface BalanceLeadersRequest extends RulesOptions {
  brokers: BrokersLike;
  current: CurrentLike;
  /** The release whose controller runs the plan; the newest that is known if it is not given. */
  kafkaVersion?: string | null;
  /** The topics to change: all but Kafka's internal ones if it is not given. */
  topics?: readonly string[] | null;
  excludeTopics?: readonly string[] | null;
  internalTopics?: boolean | null;
}

/** What a plan takes that may move replicas. */
export interface ReassignRequest extends BalanceLeadersRequest {
  /** The most new replicas in all, and on one broker. */
  maxMoves?: number | null;
  maxMovesPerBroker?: number | null;
  /** The most bytes to copy, by the sizes in `logDirs`. */
  maxBytes?: Wide | null;
  /** The text of kafka-log-dirs. Brokers are filled with the smallest replicas first. */
  logDirs?: LogDirsLike | null;
  /** Whether to plan for the partitions that can reach the goal if others cannot. */
  partial?: boolean | null;
  /** Whether unknown racks are an error. */
  requireRacks?: boolean | null;
}

/** Brokers by their pod, by their rack, or one by one. */
export type NamedBrokers =
  | { pod: string; rack?: null; brokerIds?: null }
  | { rack: string; pod?: null; brokerIds?: null }
  | { brokerIds: readonly number[] | string; pod?: null; rack?: null };

/** Brings every partition under the rules. Replicas that may stay do, in their order. */
export function isolate(request: ReassignRequest): Reassigned;
/** Takes all replicas from some brokers. */
export function drain(request: ReassignRequest & NamedBrokers): Reassigned;
/** Gives some brokers, new ones say, as many replicas as the others have. */
export function fill(request: ReassignRequest & NamedBrokers): Reassigned;
/** Replaces duplicates and replicas on unregistered brokers, and uses as many racks as there are. */
export function fix(request: ReassignRequest): Reassigned;
/** Adds or removes replicas. */
export function changeReplicationFactor(request: ReassignRequest & { replicationFactor: number }): Reassigned;
/** Lets brokers be preferred leaders equally often, by the order of replicas alone. */
export function balanceLeaders(request: BalanceLeadersRequest): Reassigned;

export interface BatchesRequest extends ValidateRequest {
  current: CurrentLike;
  /** The text of kafka-log-dirs; `maxBytes` needs it. */
  logDirs?: LogDirsLike | null;
  /** Bytes a second. */
  throttle?: Wide | null;
  maxPartitions?: number | null;
  /** How many replicas a broker may receive in a batch, and how many it may send. */
  maxMovesPerBroker?: number | null;
  maxBytes?: Wide | null;
  /** Whether the partitions that a rule confines to a pod come first or last. */
  isolated?: "first" | "last" | null;
}

/** A plan in parts that run one after the other. */
export function batches(request: BatchesRequest): Batches;

/** The plan that undoes another one, from the topics as they stand before it. */
export function rollback(request: {
  current: CurrentLike;
  plan: string | PlanLike;
  half?: Half | null;
}): Results["rollback"];

export interface ElectRequest extends RulesOptions {
  current: CurrentLike;
  /** A plan that is executed before the election. */
  plan?: string | PlanLike | null;
  half?: Half | null;
  brokers?: BrokersLike | null;
  kafkaVersion?: string | null;
}

/** The partitions that another broker than the preferred leader leads: what kafka-leader-election takes. */
export function elect(request: ElectRequest): Results["elect"];

export interface AuditRequest extends RulesOptions {
  brokers: BrokersLike;
  current: CurrentLike;
  /** For topics whose own setting is not shown; 1 if it is not given. */
  minInsyncReplicas?: number | null;
  /** How many replicas every partition should have. */
  replicationFactor?: number | null;
  /** The release whose controller completes reassignments; the newest that is known if it is not given. */
  kafkaVersion?: string | null;
  /** Whether a listing without partitions is accepted: the output of a filter that found none. */
  allowEmpty?: boolean | null;
}

/** Topics as they stand, held against brokers and rules. */
export function audit(request: AuditRequest): Audit;

/** Other intervals and sizes of the canary pod to compare. */
export interface WhatIfChoices {
  intervals?: readonly number[] | null;
  podSizes?: readonly number[] | null;
}

export interface PreflightRequest extends RulesOptions {
  brokers: BrokersLike;
  /** Topics that are to be made; `current` gives those that are there. */
  topics?: readonly { name: string; partitions: number; replicationFactor: number }[] | null;
  current?: CurrentLike | null;
  /** Replication factors to ask about besides those of the topics; 3 if there is none at all. */
  replicationFactors?: readonly number[] | null;
  /** Whether `__consumer_offsets` and `__transaction_state` are looked at where no topic of that name is given. */
  internalTopics?: boolean | null;
  whatIf?: WhatIfChoices | null;
}

/** What will go wrong at topic creation, or while a canary build is deployed, before it does. */
export function preflight(request: PreflightRequest): Preflight;

/** A canary rule, its pod, and how topics get there: with the fewest moves, if nothing else is said. */
export interface Choice {
  interval: number;
  /** The pod is made of so many brokers, spread over racks. If it is not given, brokers declare it. */
  podSize?: number | null;
  replicationFactor?: number | null;
  /** Places all topics anew from this seed. */
  seed?: Wide | null;
  /** How many seeds to try from that one on; the most even placement counts. */
  bestOf?: number | null;
  spread?: Spread | null;
  /** A plan to look at as it is. */
  plan?: PlanLike | null;
}

/** Canary intervals, pod sizes and plans compared on one cluster: what each would reach, and what it takes. */
export function compare(request: {
  current: CurrentLike;
  choices: readonly Choice[];
  /** Those that `current` shows, if they are not given; so with `logDirs`. */
  brokers?: BrokersLike | null;
  logDirs?: LogDirsLike | null;
  pod?: string | null;
  rackAware?: boolean | null;
  internalTopics?: boolean | null;
  minInsyncReplicas?: number | null;
  kafkaVersion?: string | null;
}): Comparison;

export interface BlastRadiusRequest extends RulesOptions {
  current: CurrentLike;
  brokers?: BrokersLike | null;
  /** The set: one of these three, or none if only the comparison is wanted. */
  pod?: string | null;
  rack?: string | null;
  brokerIds?: readonly number[] | string | null;
  minInsyncReplicas?: number | null;
  /** The text of kafka-log-dirs. */
  logDirs?: LogDirsLike | null;
  /** What to compare; intervals 2 to 100 and multiples of the replication factor if it is not given. */
  whatIf?: WhatIfChoices | null;
  /** Whether to list the condition of every partition: what a picture is drawn from. */
  listPartitions?: boolean | null;
  /** Groups whose coordinators to name; the listing needs `__consumer_offsets`. */
  groupIds?: readonly string[] | null;
}

/** Which partitions a pod, a rack or any set of brokers can hurt. */
export function blastRadius(request: BlastRadiusRequest): BlastRadius;

export interface RolloutSafeguards {
  /** The voters of the KRaft quorum, or `[]` for ZooKeeper. Defaults to those of a snapshot among the inputs. */
  voters?: readonly number[] | string | null;
  /** Also schedules restarts that are unsafe even on a healthy cluster, as with a replication factor of 1. */
  allowDowntime?: boolean | null;
}

export interface RolloutRequest extends RulesOptions, RolloutSafeguards {
  brokers: BrokersLike;
  current: CurrentLike;
  minInsyncReplicas?: number | null;
  /** `"exact"`: every partition keeps its minimum in sync. `"strict"`: no two brokers of a step share a partition. */
  rule?: "exact" | "strict" | null;
  /** How many more than the minimum stay in sync. */
  margin?: number | null;
  /** How many brokers may be down together. */
  atOnce?: number | null;
  /** The first pods, in their order. */
  podOrder?: readonly string[] | null;
  /** The active controller's broker, which comes last. */
  controller?: number | null;
}

/** The order of a deployment: the canary pod first, and which brokers can be down together. */
export function rollout(request: RolloutRequest): Rollout;

export interface ExplainRequest extends Omit<PlaceRequest, "bestOf"> {
  /** How many seeds to place with, for the distribution of leaders: 100 if it is not given, 0 for none. */
  resonance?: { seeds?: number | null } | null;
}

/** The placement of `place`, with the reason for every replica. */
export function explain(request: ExplainRequest): Explanation;

/** A partition's log on its leader: offsets and bytes. */
export interface LogState {
  logStart?: Wide | null;
  localLogStart?: Wide | null;
  logEnd: Wide;
  /** The highest tiered offset; -1 if the leader knows of none. */
  highestRemote?: Wide | null;
  /** What the leader has on its own disks. */
  localBytes?: Wide | null;
  /** Base offset and bytes of each local segment. */
  segments?: readonly (readonly [base: Wide, size: Wide])[] | null;
}

export interface ImpactRequest extends RulesOptions {
  brokers: BrokersLike;
  current: CurrentLike;
  plan: string | PlanLike;
  half?: Half | null;
  logs?:
    | readonly (Omit<LogState, "logEnd"> & {
        topic: string;
        partition: number;
        logEnd?: Wide | null;
        /** Bytes a second. */
        writeRate?: Wide | null;
        remote?: boolean | null;
        compact?: boolean | null;
      })[]
    | null;
  /** The text of kafka-log-dirs. */
  logDirs?: LogDirsLike | null;
  groups?: readonly GroupLike[] | string | null;
  /** What else happens that bumps the epochs of groups. */
  otherChanges?: {
    partitionsAdded?: readonly string[] | null;
    topicsCreated?: readonly string[] | null;
    topicsDeleted?: readonly string[] | null;
    /** Whether `group.version` is raised to the first release with hashes (4.1). */
    groupVersionRaised?: boolean | null;
  } | null;
  /** The brokers whose exposure is wanted; those of the canary pod if it is not given. */
  exposedBrokers?: readonly number[] | string | null;
  minInsyncReplicas?: number | null;
  /** Bytes a second, as `kafka-reassign-partitions --throttle`. */
  throttle?: Wide | null;
  /** Bytes a second of copies inside a broker, as `--replica-alter-log-dirs-throttle`. */
  directoryThrottle?: Wide | null;
  /** `follower.fetch.last.tiered.offset.enable` (KIP-1023). */
  lastTieredEnabled?: boolean | null;
  /** Free bytes of brokers by id. */
  usableBytes?: Readonly<Record<string, Wide>> | null;
  /** The release whose controller runs the plan; the newest that is known if it is not given. */
  kafkaVersion?: string | null;
  /** The plan is given to `kafka-reassign-partitions --cancel`. */
  cancel?: boolean | null;
}

/** What a plan costs: bytes, time, leaders, consumer groups, strays (KIP-1101, KIP-550, KIP-1023). */
export function impact(request: ImpactRequest): Impact;

/** A log on a broker's disk: as kafka-log-dirs, as the API, or as a directory listing shows it. */
export type LogOnDisk = { size: Wide; isFuture?: boolean | null } & (
  | { partition: string; topicId?: string | null }
  | { topic: string; partition: number; topicId?: string | null }
  | { dir: string; topicId?: string | null }
);

/** The answer of one broker to a client's DescribeLogDirs, as `@platformatic/kafka` gives it. */
export interface DescribedLogDirs {
  broker: number;
  results: readonly {
    logDir: string;
    errorCode?: number | null;
    topics: readonly {
      name: string;
      partitions: readonly { partitionIndex: number; partitionSize: Wide; isFutureKey?: boolean | null }[];
    }[];
  }[];
}

/** The text of kafka-log-dirs, `parse`'s `logDirs`, or what is on the disks. */
export type LogDirsLike =
  | string
  | ParsedLogDirs
  | readonly {
      broker: number;
      logDirs: readonly { logDir: string; error?: string | null; logs?: readonly LogOnDisk[] | null }[];
    }[]
  | readonly DescribedLogDirs[];

export interface StraysRequest {
  /** What the controller knows. */
  current: CurrentLike;
  logDirs: LogDirsLike;
  /** Whether `current` has every topic, so that what it lacks is stray: true if it is not given. */
  containsAllReplicas?: boolean | null;
  /** Whether `current` may be empty, which calls everything stray. */
  allowEmptyMetadata?: boolean | null;
}

/** Replicas on disks that the controller does not know (KIP-550). */
export function findStrays(request: StraysRequest): Strays;

/** Kafka's topic hash (KIP-1101, Kafka 4.1 and later). */
export function topicHash(request: {
  topicId: string;
  name: string;
  /** The rack of each replica, of each partition; `null` for none. */
  partitionRacks: readonly (readonly (string | null)[])[];
}): Hash;

/** The hashes of topics as they stand, and of groups that subscribe to them. */
export function topicHashes(request: {
  brokers: BrokersLike;
  current: CurrentLike;
  groups?: readonly GroupLike[] | string | null;
}): TopicHashes;

/** Kafka's group hash over topics' hashes. */
export function groupHash(request: {
  topicHashes: Readonly<Record<string, Wide>>;
  missingTopics?: readonly string[] | null;
}): Hash;

/** Where an empty or returning follower starts to fetch (KIP-1023). Flags that are not given are false. */
export function followerStart(request: {
  remoteLogEnabled?: boolean | null;
  lastTieredEnabled?: boolean | null;
  compact?: boolean | null;
  /** 0 if it is not given: the follower is empty. */
  followerLogEnd?: Wide | null;
  leader: LogState & { localBytes: Wide };
}): Results["followerStart"];

/** How long moves take at least under throttles, in bytes a second. */
export function copyTime(request: {
  moves: readonly { leader: number; dest: number; bytes: Wide; writeRate?: Wide | null }[];
  leaderRate?: Wide | null;
  followerRate?: Wide | null;
}): CopyTime;

/** Whose records and readers are meant: those of clients that run a new build first, or of all others. */
export type Traffic = "canary" | "other";

/** The key hash of the Java client and kafkajs, of librdkafka, or of `@platformatic/kafka`. */
export type KeyHash = "murmur2" | "crc32" | "murmur2-unsigned";

/** What a producer sends to a topic. */
export interface Producer {
  /** How many partitions the topic has. */
  partitions: number;
  canary?: Canary | null;
  /** `"other"` if it is not given. */
  traffic?: Traffic | null;
  /** For so many bytes, records without a key stay with a partition: `batch.size`, 16384 if it is not given. */
  batchSize?: number | null;
  /** Defaults to `"murmur2"`. With `preserveKeys`, a plug-in defaults to its client's hash. */
  hash?: KeyHash | null;
  /** Whether a key keeps its stock partition, unless that belongs to the other traffic. Defaults to false. */
  preserveKeys?: boolean | null;
}

/** Says for each record which partition it goes to. */
export interface Partitioner {
  /**
   * The partition of the next record. Without a key, its `size` in bytes counts, and one of the `available` partitions,
   * those with a leader, is picked by a `random` number from 0 to 2147483647, which is drawn if it is not given.
   */
  partition(
    key: string | Uint8Array | null | undefined,
    options?: { size?: number; available?: readonly number[] | Int32Array; random?: number },
  ): number;
}

/** A producer's partitioner for one topic: Kafka's own, within the partitions of its traffic. Once the topic has more partitions, make another. */
export function partitioner(
  producer: Producer & {
    /** Errors name it. */
    topic?: string | null;
  },
): Partitioner;

/**
 * What kafkajs takes: `kafka.producer({ createPartitioner: createPartitioner({ canary: { interval: 10 }, traffic: "canary" }) })`.
 */
export function createPartitioner(
  producer: Omit<Producer, "partitions">,
): () => (record: {
  topic: string;
  partitionMetadata: { partitionId: number; leader: number }[];
  message: { key?: string | Uint8Array | null; value: string | Uint8Array | null; partition?: number | null };
}) => number;

/**
 * What `@platformatic/kafka` takes as `partitioner`. The producer must know its topics by then: `await producer.metadata({ topics })`.
 */
export function canaryPartitioner(
  producer: Omit<Producer, "partitions">,
): (
  message: { topic: string; value?: unknown },
  key: Uint8Array | undefined,
  context: { metadata: { topics: Map<string, { partitions: { leader: number }[] }> } | undefined },
) => number;

/** The partitions of many records at once. `null` stands for a record without a key. */
export function partitionFor(
  request: Producer & {
    keys: readonly (string | Uint8Array | readonly number[] | null)[];
    /** The bytes of each record: they count for records without a key. */
    sizes?: readonly number[] | Int32Array | null;
    /** Numbers from 0 to 2147483647: the next one picks, whenever a partition has got its batch. */
    random?: readonly number[] | Int32Array | null;
    /** The partitions that have a leader. */
    available?: readonly number[] | Int32Array | null;
  },
): KeyPartitions;

/** How many keys change their partition when a topic grows. */
export function keyGrowth(request: { partitions: number; totalPartitions: number; canary?: Canary | null }): KeyGrowth;

/** A member of a consumer group. */
export interface Member {
  id: string;
  instanceId?: string | null;
  clientId?: string | null;
  /** What it is subscribed to: all topics if it is not given. */
  topics?: readonly string[] | null;
  /** The partitions that it holds now, by topic. */
  partitions?: Readonly<Record<string, readonly number[]>> | null;
  /** Whether it is a canary, whatever its ids are. */
  canary?: boolean | null;
  /** The group's generation in which it was given its partitions. Then those are passed over that it no longer holds. */
  generation?: number | null;
}

/** The assignment of a group as its coordinator makes it, canary members kept to canary partitions. */
export function assignPartitions(request: {
  /** The members, or what `kafka-consumer-groups --describe --members --verbose` prints of a group. */
  members: readonly Member[] | string;
  topics?: readonly { name: string; partitions: number; topicId?: string | null }[] | null;
  /** All topics that a cluster has, in place of `topics`. */
  current?: CurrentLike | null;
  /** `"uniform"` if it is not given, as in Kafka. */
  assignor?: "uniform" | "range" | null;
  canary?: Canary | null;
  /** What the client ids of canary members begin with. */
  canaryClientIds?: readonly string[] | null;
  canaryInstanceIds?: readonly string[] | null;
}): Assigned;
