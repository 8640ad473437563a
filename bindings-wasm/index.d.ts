/**
 * Start with {@link load}. It parses a snapshot or the output of Kafka's tools, and returns a {@link Cluster}, whose
 * methods are all that most programs need. In a browser, call {@link init} first.
 *
 * | To | Use |
 * |---|---|
 * | choose the pod | {@link Cluster.recommend}, {@link Cluster.adopt} |
 * | place topics | {@link Cluster.place}, {@link Cluster.addPartitions} |
 * | check a cluster | {@link Cluster.audit}, {@link Cluster.blastRadius} |
 * | plan moves | {@link Cluster.isolate}, {@link Cluster.drain}, {@link Cluster.rebalance} |
 * | review a plan | {@link Cluster.validate}, {@link Cluster.after} |
 * | ask "what if" | {@link Cluster.addBrokers}, {@link Cluster.takeDown} |
 * | export a result | {@link toReassignmentJson}, {@link toClientCall} |
 *
 * @packageDocumentation
 */

// The request and result types are generated.
import type {
  AddPartitionsOptions,
  ApplyStepRequest,
  AssignPartitionsRequest,
  AuditRequest,
  BalanceLeadersRequest,
  BatchesRequest,
  BlastRadiusRequest,
  CanRestartRequest,
  CompareOptions,
  CompareRequest,
  ConvertOptions,
  CopyTimeRequest,
  DeployStepRequest,
  DiffOptions,
  DrainTargets,
  ElectRequest,
  ExplainRequest,
  FollowerStartRequest,
  GenerateRequest,
  GenerateTextRequest,
  GroupHashRequest,
  ImpactRequest,
  KeyGrowthRequest,
  ListOption,
  LoadOptions,
  MergeRequest,
  ParseOptions,
  PartitionForRequest,
  PlaceRequest,
  PreflightRequest,
  ProbeStepRequest,
  ProbeVerdictRequest,
  Producer,
  PublishStepRequest,
  CreateStepRequest,
  LeaseStepRequest,
  ReassignRequest,
  RecommendRequest,
  RollbackRequest,
  RolloutRequest,
  SavePlanRequest,
  SnapshotRequest,
  StraysRequest,
  TopicHashesRequest,
  TopicHashRequest,
  ValidateRequest,
} from "./requests.js";
import type {
  ApplyStep,
  Assigned,
  Audit,
  Batches,
  BlastRadius,
  Broker,
  BrokersText,
  ClusterSummary,
  Comparison,
  CopyTime,
  Counts,
  DeployStep,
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
  IsolationRule,
  KeyGrowth,
  KeyPartitions,
  Merged,
  Metadata,
  ParsedLogDirs,
  PartitionRow,
  PlacedTopic,
  Placement,
  Preflight,
  ProbeStep,
  ProbeVerdict,
  PublishStep,
  CreateStep,
  LeaseStep,
  Reassigned,
  Recommendation,
  RecommendedChoice,
  ReplicaRow,
  RestartCheck,
  Results,
  Rollout,
  Snapshot,
  Spread,
  Strays,
  TopicHashes,
  TopicState,
  Validation,
  WritableFormat,
} from "./results.js";

export type * from "./requests.js";
export type * from "./results.js";

/**
 * A topic to place, or to add partitions to: exactly one of `partitions` and `totalPartitions`.
 * @group Start here
 */
export interface Topic {
  name: string;
  /** The number of new partitions. */
  partitions?: number | null;
  /** The final partition count, including existing ones. */
  totalPartitions?: number | null;
  replicationFactor: number;
  /** The id of the first new partition: the current partition count. */
  startPartition?: number | null;
  /** The configs of a new topic. A list is joined by commas. */
  configs?: Readonly<Record<string, string | number | bigint | boolean | readonly string[]>> | null;
  /** The expected size of one copy of the whole topic. */
  expectedBytes?: Wide | null;
  /** The brokers of each new partition, in place of the placer's choice. They are checked like any placement. */
  replicaAssignment?: ReplicaAssignment | null;
}

/** Replica lists, preferred leader first: in partition order, by partition, or as Kafka's text `1:2,2:3`. */
export type ReplicaAssignment =
  | readonly (readonly number[])[]
  | readonly { partition: number; replicas: readonly number[] }[]
  | Readonly<Record<number, readonly number[]>>
  | ReadonlyMap<number, readonly number[]>
  | string;

/** A topic whose replication factor comes from the cluster, from its own lists or from `defaultReplicationFactor`. */
export interface TopicWithDefaults extends Omit<Topic, "replicationFactor"> {
  replicationFactor?: number | null;
}

/**
 * Topics as they should be: the text or bytes of a file in YAML or JSON, or a decoded Strimzi resource, list of resources,
 * topicctl config or `{topics}`. A file with `pathInFolder` was found in a folder, and is skipped if it has no topics.
 */
export type TopicsFile =
  | string
  | Uint8Array
  | { kind: string }
  | { meta: object }
  | { topics: readonly object[] }
  | { pathInFolder: string; text?: string | null };

/** The topics to place. */
export type NewTopics = readonly (Topic | TopicWithDefaults | TopicsFile)[] | TopicsFile;

/** Topics that stay entirely out of a rule's pod. */
export interface Exemptions {
  topics?: readonly string[] | null;
  prefixes?: readonly string[] | null;
  /** Whether Kafka's internal topics are exempt. Defaults to false. */
  internal?: boolean | null;
}

/**
 * Every `interval`th partition of each topic goes to the pod, all others stay out of it.
 * @group Start here
 */
export interface Canary {
  /** Defaults to `canary-broker`. */
  pod?: string | null;
  /** Partition i is a canary if i mod interval = interval - 1. An interval of 0 disables the rule. */
  interval: number;
  exempt?: Exemptions | null;
}

/**
 * An isolation rule: exactly one of `interval`, `ranges` and `partitions`.
 * @group Start here
 */
export interface Rule {
  pod: string;
  interval?: number | null;
  /** Partition id ranges. The end is exclusive. */
  ranges?: Iterable<readonly [first: number, end: number]> | null;
  partitions?: readonly number[] | Int32Array | Uint32Array | null;
  exempt?: Exemptions | null;
}

/** A seed of `java.util.Random`, of which 48 bits are used: a safe integer, a bigint, or decimal text. */
export type Seed = number | bigint | string;

/** A broker as described by a Kafka client. */
export type DescribedBroker = {
  host?: string | undefined;
  port?: number | undefined;
  rack?: string | null | undefined;
  pod?: string | null | undefined;
} & ({ nodeId: number } | { brokerId: number });

/** A `Cluster`, or the result of a client's `describeCluster()` or `metadata()`. */
export interface DescribedCluster {
  brokers:
    | readonly Broker[]
    | readonly DescribedBroker[]
    | ReadonlyMap<
        number,
        { host: string; port: number; rack?: string | null | undefined; pod?: string | null | undefined }
      >;
}

/** @deprecated Use `Finding`. */
export type Warning = Omit<Finding, "code" | "severity"> & { code: string };

/**
 * The result of `placeFlat`. Per-partition data is stored in 32-bit integer arrays. The load is omitted; it can be
 * counted from them.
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
   * Three numbers for each run of partitions placed together, in ascending order: the first partition id, the partition
   * count, and an index into the placement's `eligible`, which gives the brokers and pod.
   */
  specs: Int32Array;
}

/**
 * A failed call. Match on `code`; show `message` to the user.
 * @group Start here
 */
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
  /** Returns the error as a plain object, identical across engines. */
  toJSON(): ErrorDetails;
}

/** The .wasm as bytes, a compiled module, or a resource to fetch. */
export type WasmSource = BufferSource | WebAssembly.Module | URL | Request | Response | string;

/**
 * Initializes the package. Required in browsers and workers, harmless elsewhere. Repeated calls load it only once.
 * `podstripe/slim` requires `source`.
 * @group Start here
 */
export function init(source?: WasmSource | Promise<WasmSource>): Promise<void>;
export default init;

/**
 * Initializes synchronously from bytes or a compiled module.
 * @group Engine
 */
export function initSync(source?: BufferSource | WebAssembly.Module): void;

/** The engine that runs calls. */
export interface Engine {
  name: "wasm" | "native";
  /** The native addon's load error if `podstripe-node` fell back to WebAssembly, otherwise null. */
  reason: Error | null;
}

/**
 * Returns the active engine and the reason for any fallback.
 * @group Engine
 */
export function engine(): Engine;

/** A snapshot, a tool's output or a web console's response: text, its bytes in UTF-8, or decoded JSON. */
export type ClusterInput = string | Uint8Array | object;

/** Accepts only `unknown`, which is the type of `await response.json()` in Node. */
export type Unchecked<Decoded> = unknown extends Decoded ? Decoded : never;

/**
 * Loads a cluster from decoded JSON whose type is `unknown`.
 * @group Start here
 */
export function load<Decoded>(input: Unchecked<Decoded>, options?: Short<LoadOptions> | null): Cluster;
/**
 * Loads a cluster from inputs in any format, oldest first. `options` add pods and rules, or replace a part.
 *
 * Pass several inputs as a list, as in `load([brokers, ...pages])`. An item may itself be a list of inputs. After the
 * first argument, a last object that is not a snapshot holds the options. `canary` or `rules`, here or in a later call,
 * replace all rules of the cluster.
 * @group Start here
 */
export function load(
  inputs: ClusterInput | readonly ClusterInput[] | null,
  options?: Short<LoadOptions> | null,
): Cluster;
export function load(
  ...values:
    | [ClusterInput, ...(string | Uint8Array | readonly unknown[] | Cluster)[]]
    | [ClusterInput, ...(string | Uint8Array | readonly unknown[] | Cluster)[], options: Short<LoadOptions>]
): Cluster;
export function load(inputs: ClusterInput | readonly ClusterInput[] | null, options?: LoadOptions | null): Cluster;

/** Options in which one id, name, topic, rule or group can stand for a list. Ids may also be a set. */
export type Short<Options> = {
  [Name in keyof Options]: Options[Name] | (Name extends ListOption ? ItemOf<Options[Name]> : never);
};

/** The short forms of a list. */
export type ItemOf<List> = List extends readonly (infer Item)[]
  ? Item | (Item extends number ? ReadonlySet<Item> : never)
  : never;

/** One broker id or several. A string is comma-separated, as in Kafka's tools. */
export type BrokerIds = number | readonly number[] | ReadonlySet<number> | string;

/** The options of a method that was given broker ids as its first argument. */
export type OptionsAfterIds<Request> = Short<Omit<OptionsOf<Request>, "brokerIds" | "pod" | "rack">>;

/** The options of a method: the request of the function of the same name, without the cluster and the plan. */
export type OptionsOf<Request> = Omit<Request, "brokers" | "current" | "logDirs" | "groups" | "voters" | "plan">;

/**
 * A plan as text in any format, as data, or in the result of a planner. Prefer the whole result, or its JSON, because
 * its `plan` field lacks the goal.
 */
export type PlanInput = string | PlanLike | PlacementLike | { plan: PlanLike } | { proposed: PlacementLike | PlanLike };

/** What the brokers of {@link Cluster.addBrokers} have, unless they state their own. */
export interface NewBrokerOptions {
  /** Their rack. By default, each joins the rack where its pod has the fewest brokers. */
  rack?: string | null | undefined;
  /** Their pod. Defaults to the pod without a rule. */
  pod?: string | null | undefined;
  /** The disk size of each, such as `"4TB"`. Defaults to the mean of the known ones. */
  diskBytes?: number | bigint | string | null | undefined;
}

/**
 * A cluster that has been parsed. It never changes, and needs no freeing.
 *
 * Every function accepts it in place of brokers, topics or a rule. They also accept a copy from `structuredClone`,
 * `postMessage` or JSON, which has no methods: `load` restores them. The exceptions are `podstripe/place`, and
 * `podstripe/blast-radius` in a browser, which reject a cluster.
 *
 * Only the most recently used clusters stay parsed. Any other is parsed again on its next use. A cluster may be kept
 * in the state of Vue or React.
 * @group Start here
 */
export interface Cluster {
  // The last signature of a method is the one that `Parameters` sees, so it has no short forms.

  /** What the inputs hold. */
  readonly summary: ClusterSummary;
  /** The brokers with their racks and pods. */
  readonly brokers: ClusterSummary["brokers"];
  /** The topics with their partitions, or `null` if no input lists them. */
  readonly topics: readonly TopicState[] | null;
  /** A row for each partition, built on first use. It is `null` if no input lists the topics. */
  readonly partitions: readonly PartitionRow[] | null;
  /** A row for each replica, built on first use. It is `null` if no input lists the topics. */
  readonly replicas: readonly ReplicaRow[] | null;
  /** The isolation rules. A canary rule is one with an interval. */
  readonly rules: readonly IsolationRule[];
  /** Notes about the inputs. */
  readonly notes: ClusterSummary["notes"];
  /** Returns the cluster as it is once a plan has completed. Replica sizes and free space move with the replicas. */
  after(plan: PlanInput): Cluster;
  /** Returns the cluster as a snapshot, with its pods, rules and settings. `redact` replaces names, for sharing. */
  toJson(options?: { redact?: boolean | null } | null): string;
  /** Returns the cluster with the pods, rule and exemptions of a choice of `recommend`. No replica moves. */
  adopt(choice: RecommendedChoice): Cluster;
  /**
   * Returns the cluster with more brokers, whose disks are empty. No replica moves: `fill` plans that.
   * @param brokers The number of new brokers, which get the next free ids. Or else a list of ids or brokers.
   */
  addBrokers(
    brokers: number | readonly number[] | Exclude<BrokersLike, string | Cluster>,
    options?: NewBrokerOptions | null,
  ): Cluster;
  /**
   * Returns the cluster as it is once some brokers, a rack or a pod have failed, and Kafka has elected leaders. The
   * brokers are fenced, leave every ISR that has another member, and report no sizes.
   */
  takeDown(brokerIds: BrokerIds): Cluster;
  takeDown(options: { brokerIds: BrokerIds } | { rack: string } | { pod: string }): Cluster;
  /** Places topics under the cluster's rules. */
  place(topics: NewTopics | TopicWithDefaults, options?: Short<Omit<OptionsOf<PlaceRequest>, "topics">>): Placement;
  place(topics: NewTopics, options?: Omit<OptionsOf<PlaceRequest>, "topics">): Placement;
  /** Places more partitions of an existing topic: `partitions` of them, or up to `totalPartitions`. */
  addPartitions(topic: string, options?: Short<AddPartitionsOptions>): Placement;
  addPartitions(topic: string, partitions?: number | null, options?: Short<AddPartitionsOptions>): Placement;
  addPartitions(topic: string, partitions?: number | null, options?: AddPartitionsOptions): Placement;
  /** Places topics as `place` does, and explains each replica's location. */
  explain(
    topics: NewTopics | TopicWithDefaults,
    options?: Short<Omit<OptionsOf<ExplainRequest>, "topics">>,
  ): Explanation;
  explain(topics: NewTopics, options?: Omit<OptionsOf<ExplainRequest>, "topics">): Explanation;
  /** Compares this cluster with another, or with a plan. A note says if their rules differ. */
  diff(after: CurrentLike, options?: OptionsOf<DiffOptions>): Diff;
  /** Checks the topics against the brokers and rules. */
  audit(options?: Short<OptionsOf<AuditRequest>>): Audit;
  audit(options?: OptionsOf<AuditRequest>): Audit;
  /** Recommends the brokers of the canary pod and the interval, with alternatives, or else a leader canary. */
  recommend(options?: Short<OptionsOf<RecommendRequest>>): Recommendation;
  recommend(options?: OptionsOf<RecommendRequest>): Recommendation;
  /** Predicts problems during topic creation or a canary deployment. */
  preflight(options?: Short<OptionsOf<PreflightRequest>>): Preflight;
  preflight(options?: OptionsOf<PreflightRequest>): Preflight;
  /** Finds the partitions exposed to a pod, rack or set of brokers. */
  blastRadius(brokerIds?: BrokerIds, options?: OptionsAfterIds<BlastRadiusRequest>): BlastRadius;
  blastRadius(options?: Short<OptionsOf<BlastRadiusRequest>>): BlastRadius;
  blastRadius(options?: OptionsOf<BlastRadiusRequest>): BlastRadius;
  /** Orders brokers for a deployment: canary pod first, in groups that can restart together. */
  rollout(options?: Short<OptionsOf<RolloutRequest>>): Rollout;
  rollout(options?: OptionsOf<RolloutRequest>): Rollout;
  /** Returns whether a broker may be stopped now. Read `allowed`, and `reason` if it is false. */
  canRestart(broker: number, options?: Omit<OptionsOf<CanRestartRequest>, "broker">): RestartCheck;
  /** Compares the exposure and cost of canary intervals, pod sizes and plans. */
  compare(choices: readonly Choice[], options?: OptionsOf<CompareOptions>): Comparison;
  /** Finds replicas on disk that are unknown to the controller (KIP-550). */
  findStrays(options?: OptionsOf<StraysRequest>): Strays;
  /** Computes the current hashes of topics and their subscribed groups. */
  topicHashes(): TopicHashes;
  /** Plans the fewest moves that make every partition satisfy the rules. */
  isolate(options?: Short<OptionsOf<ReassignRequest>>): Reassigned;
  isolate(options?: OptionsOf<ReassignRequest>): Reassigned;
  /** Plans to move all replicas off the given brokers. */
  drain(brokerIds: BrokerIds, options?: OptionsAfterIds<ReassignRequest & DrainTargets>): Reassigned;
  drain(options: Short<OptionsOf<ReassignRequest> & NamedBrokers & DrainTargets>): Reassigned;
  drain(options: OptionsOf<ReassignRequest> & NamedBrokers & DrainTargets): Reassigned;
  /** Plans to move replicas onto the given brokers, such as new ones, until they match the others. */
  fill(brokerIds: BrokerIds, options?: OptionsAfterIds<ReassignRequest>): Reassigned;
  fill(options: Short<OptionsOf<ReassignRequest> & NamedBrokers>): Reassigned;
  fill(options: OptionsOf<ReassignRequest> & NamedBrokers): Reassigned;
  /** Plans to replace duplicate replicas and those on unregistered brokers, and to maximize rack spread. */
  fix(options?: Short<OptionsOf<ReassignRequest>>): Reassigned;
  fix(options?: OptionsOf<ReassignRequest>): Reassigned;
  /** Plans to add or remove replicas. */
  changeReplicationFactor(
    replicationFactor: number,
    options?: Short<OptionsOf<ReassignRequest>> & FactorOptions,
  ): Reassigned;
  changeReplicationFactor(replicationFactor: number, options?: OptionsOf<ReassignRequest> & FactorOptions): Reassigned;
  /** Plans to even out bytes and topics within each pod, within `maxMoves` and `maxBytes`. */
  rebalance(options?: Short<OptionsOf<ReassignRequest>>): Reassigned;
  rebalance(options?: OptionsOf<ReassignRequest>): Reassigned;
  /** Plans to balance preferred leaders by reordering replicas only. */
  balanceLeaders(brokerIds?: BrokerIds, options?: OptionsAfterIds<BalanceLeadersRequest>): Reassigned;
  balanceLeaders(options?: Short<OptionsOf<BalanceLeadersRequest>>): Reassigned;
  balanceLeaders(options?: OptionsOf<BalanceLeadersRequest>): Reassigned;
  /** Proposes a plan like `kafka-reassign-partitions --generate`, with pods and canary partitions. */
  generate(options?: Short<OptionsOf<GenerateRequest>>): Generated;
  generate(options?: OptionsOf<GenerateRequest>): Generated;
  /** Returns the result of `generate` exactly as Kafka's tool prints it. */
  generateText(options?: Short<OptionsOf<GenerateTextRequest>>): string;
  generateText(options?: OptionsOf<GenerateTextRequest>): string;
  /** Checks a plan from any tool against the cluster. */
  validate(plan: PlanInput, options?: Short<OptionsOf<ValidateRequest>>): Validation;
  validate(plan: PlanInput, options?: OptionsOf<ValidateRequest>): Validation;
  /** Estimates a plan's cost: bytes, time, leaders, consumer groups and strays. */
  impact(plan: PlanInput, options?: Short<OptionsOf<ImpactRequest>>): Impact;
  impact(plan: PlanInput, options?: OptionsOf<ImpactRequest>): Impact;
  /** Splits a plan into sequential batches. */
  batches(plan: PlanInput, options?: Short<OptionsOf<BatchesRequest>>): Batches;
  batches(plan: PlanInput, options?: OptionsOf<BatchesRequest>): Batches;
  /** Returns the rollback plan. */
  rollback(plan: PlanInput, options?: { half?: Half | null }): Results["rollback"];
  /** Lists partitions not led by their preferred leader. To give options without a plan, pass `null` first. */
  elect(plan?: PlanInput | null, options?: Short<OptionsOf<ElectRequest>>): Results["elect"];
  elect(plan?: PlanInput | null, options?: OptionsOf<ElectRequest>): Results["elect"];
  /** Returns a plan with its starting state as JSON, so that `applyStep` can detect that it is stale. */
  savePlan(plan: PlanInput, options?: ExportOptions | null): string;
  /** Returns the records that publish or withdraw the cluster's pods and rules. */
  publishStep(options?: Short<OptionsOf<PublishStepRequest>>): PublishStep;
  /** Returns the requests that create a placement, or why it is rejected. */
  createStep(placement: PlanInput, options?: Omit<OptionsOf<CreateStepRequest>, "placement">): CreateStep;
}

/**
 * Places topics with Kafka's placement algorithm, extended with pods and canary partitions (KIP-1095).
 *
 * The request's names may be in camelCase or snake_case. A count of -1 asks for the default, and is an error if none
 * is given. One call accepts at most 100,000 brokers, 10,000,000 new partitions and 50,000,000 new replicas.
 * @group Placers
 */
export function place(request: PlaceRequest): Placement;

/**
 * Returns the placement as JSON, byte-identical across engines. For a request with only brokers and rules, neither
 * this JSON nor the result of `podstripe/worker` has a verdict; pass it to `validate` for one.
 * @group Placers
 */
export function placeJson(request: PlaceRequest): string;

/**
 * Returns the placement with each topic's replicas and specs as Int32Arrays, for large topics. The result has no
 * verdict; pass it to `validate` for one.
 * @group Placers
 */
export function placeFlat(request: PlaceRequest): FlatPlacement;

/**
 * Reads brokers from text: a table or JSON, with racks and pods from maps in JSON text.
 * @group Files
 */
export function readBrokers(
  text: string,
  options?: { racks?: string | null; pods?: string | null } | null,
): BrokersText;

/**
 * Reads the output of `kcat -L -J`.
 * @group Files
 */
export function readMetadata(text: string): Metadata;

/** A snapshot that also has the quorum, disk capacities or throttles. */
export interface SnapshotV2 extends Omit<Snapshot, "podstripeSnapshot"> {
  podstripeSnapshot: 2;
}

/** A snapshot that also has rules or settings. */
export interface SnapshotV3 extends Omit<Snapshot, "podstripeSnapshot"> {
  podstripeSnapshot: 3;
}

/** A group in a request. */
export interface GroupLike {
  id: string;
  topics: readonly string[];
  type?: Group["type"] | null;
  /** Whether a classic group's members set `client.rack`. */
  clientRack?: boolean | null;
}

/**
 * Serializes a cluster as JSON (`Snapshot`). Requests accept it wherever they take brokers, topics, log directories,
 * groups or a Kafka version as text.
 *
 * To include the published pods and rules, read the rule topic to its end and pass it as `ruleLog`. If that read
 * fails, pass the reason as `ruleProblem`. {@link load} also accepts the log as an input.
 * @group Files
 */
export function snapshot(request: SnapshotRequest): string;

/** The fields needed to export a result of `place` or `placeFlat`, including a stored one. */
export interface PlacementLike {
  topics: readonly {
    name: string;
    /** Defaults to 0. */
    startPartition?: number | null | undefined;
    /** The number of replicas per partition. Required if `replicas` is flat. */
    replicationFactor?: number | null | undefined;
    /** A list for each partition, or one list of all ids, row by row. */
    replicas?: readonly (readonly number[])[] | readonly number[] | Int32Array | undefined;
    error?: ErrorDetails | undefined;
  }[];
}

/** The options of the functions that export a result. */
export interface ExportOptions {
  /** Whether to export a result although it has an error, or although the format leaves out its configs. */
  allowErrors?: boolean | null | undefined;
}

/**
 * Returns all placed topics as a `kafka-reassign-partitions` plan, byte-identical to the tool's own. A planner's plan
 * also keeps its `podstripeOrigin`. Every export throws `EXPORT_REFUSED` for a result that has an error.
 * @group Start here
 */
export function toReassignmentJson(placement: PlacementLike | PlanLike, options?: ExportOptions | null): string;
/** Returns the plan of a planner's result. */
export function toReassignmentJson(
  result: { plan: PlanLike } | { proposed: PlacementLike | PlanLike },
  options?: ExportOptions | null,
): string;

/**
 * Returns a topic's `kafka-topics --replica-assignment` argument. `topic` is optional if there is only one.
 * @group Start here
 */
export function toReplicaAssignment(
  placement: PlacementLike | PlanLike,
  topic?: string | null,
  options?: ExportOptions | null,
): string;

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
 * Returns the Kafka client arguments to create, grow or reassign topics with these replicas. For `@platformatic/kafka`,
 * `createTopics` requires 2.11 or later (Node 22); to reassign, pass the result as the third argument of the low-level
 * `alterPartitionReassignmentsV1`.
 *
 * Python clients (`confluent-kafka`, `kafka-python`, `aiokafka`) are supported as JSON. Clients that cannot assign
 * replicas are rejected with a suggested alternative.
 *
 * A topics file can both create and grow topics, and each call then gets its own part. Skip a call that has no topics,
 * because some clients reject an empty list. A topic grows if its `startPartition` is above 0.
 * `@platformatic/kafka` takes one set of configs for each call.
 * @group Start here
 */
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "kafkajs",
  call: "createTopics",
  options?: ExportOptions | null,
): KafkajsCreateTopics;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "kafkajs",
  call: "createPartitions",
  options?: ExportOptions | null,
): KafkajsCreatePartitions;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "kafkajs",
  call: "alterPartitionReassignments",
  options?: ExportOptions | null,
): KafkajsReassignments;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "@platformatic/kafka",
  call: "createTopics",
  options?: ExportOptions | null,
): PlatformaticCreateTopics;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "@platformatic/kafka",
  call: "createPartitions",
  options?: ExportOptions | null,
): PlatformaticCreatePartitions;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: "@platformatic/kafka",
  call: "alterPartitionReassignments",
  options?: ExportOptions | null,
): PlatformaticReassignments;
export function toClientCall(
  result: { plan: PlanLike } | { proposed: PlacementLike | PlanLike },
  client: "kafkajs",
  call: "alterPartitionReassignments",
  options?: ExportOptions | null,
): KafkajsReassignments;
export function toClientCall(
  result: { plan: PlanLike } | { proposed: PlacementLike | PlanLike },
  client: "@platformatic/kafka",
  call: "alterPartitionReassignments",
  options?: ExportOptions | null,
): PlatformaticReassignments;
export function toClientCall(
  placement: PlacementLike | PlanLike,
  client: string,
  call: string,
  options?: ExportOptions | null,
): unknown;

/** Selects one of the two plans in `kafka-reassign-partitions --generate` output. */
export type Half = "current" | "proposed";

/**
 * Parses any supported input: Kafka tool or kcat output, plans, and Cruise Control or topicctl JSON.
 * @group Files
 */
export function parse(text: string, options?: ParseOptions | null): Document;

/**
 * Converts input to another format. `topic` names the topic if either format holds only one.
 * @group Files
 */
export function convert(text: string, to: WritableFormat, options?: ConvertOptions | null): string;

/**
 * The current topics: text in any format, topics from `parse` or a Kafka client, a plan, or a placement.
 * @remarks A plan is a `PlanLike`. A placement is a `PlacementLike` from `place` or `placeFlat`, which avoids an object
 * per partition.
 */
export type CurrentLike = string | object;

/**
 * Proposes a plan like `kafka-reassign-partitions --generate`, with pods and canary partitions.
 * @group Placers
 */
export function generate(request: GenerateRequest): Generated;

/**
 * Returns the result of `generate` exactly as Kafka's tool prints it.
 * @group Placers
 */
export function generateText(request: GenerateTextRequest): string;

/**
 * Compares two assignments, or an assignment and a plan, given as text in any format or as plain data.
 * @group Plans
 */
export function diff(before: CurrentLike, after: CurrentLike, options?: DiffOptions | null): Diff;

/**
 * Checks a plan against brokers, rules and current topics. Omitted inputs are not checked.
 * @group Plans
 */
export function validate(request: ValidateRequest): Validation;

// --- Reports -------------------------------------------------------------------------------------------------------

/**
 * A 64-bit integer input: a safe integer, a bigint, or a decimal string. A throttle, byte limit or expected size may
 * have a unit, as in `"50MB/s"` or `"1.5GiB"`: B, kB or KB, MB, GB, TB, KiB, MiB, GiB or TiB.
 */
export type Wide = number | bigint | string;

/** Brokers as objects or as text in any format. */
export type BrokersLike = PlaceRequest["brokers"] | string;

/** The findings of a check, with counts by severity. */
export interface Verdict {
  /** `"fine"` if nothing but `info` was found. */
  verdict: "fine" | "findings";
  counts: Counts;
  findings: Finding[];
}

/** Brokers selected by pod, rack or id. */
export type NamedBrokers =
  | { pod: string; rack?: null; brokerIds?: null }
  | { rack: string; pod?: null; brokerIds?: null }
  | { brokerIds: readonly number[] | string; pod?: null; rack?: null };

/**
 * Makes every partition satisfy the rules. Compliant replicas stay, in order.
 * @group Planners
 */
export function isolate(request: ReassignRequest): Reassigned;
/**
 * Moves all replicas off the given brokers.
 * @group Planners
 */
export function drain(request: ReassignRequest & NamedBrokers & DrainTargets): Reassigned;
/**
 * Moves replicas onto the given brokers, such as new ones, until they match the others.
 * @group Planners
 */
export function fill(request: ReassignRequest & NamedBrokers): Reassigned;
/**
 * Replaces duplicate replicas and those on unregistered brokers, and maximizes rack spread.
 * @group Planners
 */
export function fix(request: ReassignRequest): Reassigned;
/** The options that only `changeReplicationFactor` has. */
export interface FactorOptions {
  /** Whether to lower the replication factor of topics that are not named in `topics`. */
  allowFewerReplicas?: boolean | null;
}
/**
 * Adds or removes replicas.
 * @group Planners
 */
export function changeReplicationFactor(
  request: ReassignRequest & { replicationFactor: number } & FactorOptions,
): Reassigned;
/**
 * Balances preferred leaders by reordering replicas only.
 * @group Planners
 */
export function balanceLeaders(request: BalanceLeadersRequest): Reassigned;
/**
 * Evens out bytes and topics within each pod, within `maxMoves` and `maxBytes`.
 * @group Planners
 */
export function rebalance(request: ReassignRequest): Reassigned;

/**
 * Splits a plan into sequential batches.
 * @group Plans
 */
export function batches(request: BatchesRequest): Batches;

/**
 * Returns the rollback plan. `current` is the assignment before `plan` runs.
 * @group Plans
 */
export function rollback(request: RollbackRequest): Results["rollback"];

/**
 * Lists partitions not led by their preferred leader, as input for kafka-leader-election.
 * @group Plans
 */
export function elect(request: ElectRequest): Results["elect"];

/**
 * Checks the current topics against brokers and rules.
 * @group Reports
 */
export function audit(request: AuditRequest): Audit;

/** Other intervals and sizes of the canary pod to compare. */
export interface WhatIfChoices {
  intervals?: readonly number[] | null;
  podSizes?: readonly number[] | null;
}

/**
 * Recommends the brokers of the canary pod and the interval, with alternatives, or else a leader canary.
 * @group Reports
 */
export function recommend(request: RecommendRequest): Recommendation;

/**
 * Predicts problems during topic creation or a canary deployment.
 * @group Reports
 */
export function preflight(request: PreflightRequest): Preflight;

/** A canary rule, its pod, and a reassignment method, which defaults to the fewest moves. */
export interface Choice {
  interval: number;
  /** The number of brokers in the pod, spread across racks. Defaults to the declared pod. */
  podSize?: number | null;
  replicationFactor?: number | null;
  /** Places all topics from scratch with this seed. */
  seed?: Wide | null;
  /** The number of consecutive seeds to try. The most balanced placement is used. */
  bestOf?: number | null;
  spread?: Spread | null;
  /** A plan to evaluate unchanged. */
  plan?: PlanLike | null;
}

/**
 * Compares the exposure and cost of canary intervals, pod sizes and plans on one cluster.
 * @group Reports
 */
export function compare(request: CompareRequest): Comparison;

/**
 * Finds the partitions exposed to a pod, rack or set of brokers.
 * @group Reports
 */
export function blastRadius(request: BlastRadiusRequest): BlastRadius;

/**
 * Orders brokers for a deployment: canary pod first, in groups that can restart together.
 * @group Reports
 */
export function rollout(request: RolloutRequest): Rollout;

/**
 * Returns whether a broker may be stopped now, by the rules of {@link rollout}. It may not while another broker is down
 * or catching up, while a deployment is unfinished, or if a fact is missing.
 * @group Reports
 */
export function canRestart(request: CanRestartRequest): RestartCheck;

/**
 * Merges several inputs into one cluster, field by field. Inputs that agree give the same result in any order.
 * @group Files
 */
export function merge(request: MergeRequest): Merged;

/**
 * Returns a plan with its starting state as JSON, so that `applyStep` can detect that it is stale.
 * @group Plans
 */
export function savePlan(request: SavePlanRequest): string;

/** An action that Kafka rejected. */
export interface ActionFailure {
  broker?: number | null;
  topic?: string | null;
  partition?: number | null;
  error: string;
}

/**
 * Returns the next actions for applying a plan, or the reason to wait or stop. It performs no I/O. A driver repeats:
 *
 * 1. Build a {@link snapshot}. List the reassignments before and after the topics, and give both lists. Then read the
 *    log directories. Give only the throttle rates that are set on a broker itself, not inherited defaults. If the
 *    last step has `nextTopics`, the snapshot needs only those topics and the ones being reassigned.
 * 2. Call this function with the snapshot, the time and the stored `journal`. Also pass `topicOverrides`: the names of
 *    each topic's configs whose source is `DYNAMIC_TOPIC_CONFIG`. The first call also has `first`, the `plan` and an
 *    empty `inspections`. While its result has `inspecting`, add the answers and repeat that call.
 * 3. If the `status` is `confirm`, ask the user, and store the `rollback`. If the cluster has a rule topic, hold the
 *    lease with {@link leaseStep}, and write the `records`.
 * 4. Store the `journal`. Stop unless the `status` is `confirm`, `running` or `waiting`.
 * 5. Perform the `actions` in order, and skip the rest if a config cannot be set. Pass the rejected ones to the next
 *    call as `failures`. Wait about a second.
 * @group Your own driver
 */
export function applyStep(request: ApplyStepRequest): ApplyStep;

/** A command that the driver has started. */
export interface CommandState {
  /** Absent for the check command. */
  broker?: number | null;
  /** Absent while the command runs. */
  exitCode?: number | null;
}

/** One attempt to write a record to a broker and read it back. */
export interface ProbeSample {
  broker: number;
  /** When the attempt started. */
  atMillis: Wide;
  outcome: "ok" | "error" | "timeout" | "lost" | "altered" | "skipped";
  /** How long it took, in whole milliseconds. A sample without it counts for errors only. */
  latencyMillis?: number | null;
  /** What went wrong, or why a feature was skipped. */
  detail?: string | null;
  /** The feature that it tests. Without one, it is a plain record. */
  feature?: "gzip" | "snappy" | "lz4" | "zstd" | "largeRecord" | "transaction" | "group" | null;
}

/** The offsets that a driver has read in one round. An offset that is missing or negative is unknown. */
export interface OffsetReading {
  /** When the round began. */
  atMillis: Wide;
  topics: readonly TopicOffsets[];
  /** The `survey` of the step's `watching`. */
  survey?: boolean | null;
  /** What the driver is not permitted to read. This becomes a warning. */
  problem?: string | null;
}

/** The offsets of some or all partitions of a topic. */
export interface TopicOffsets {
  topic: string;
  partitions: readonly PartitionOffsets[];
  groups?: readonly GroupOffsets[] | null;
}

/** The offsets that a partition's leader has reported. */
export interface PartitionOffsets {
  partition: number;
  leader: number;
  /** The high watermark. */
  end?: Wide | null;
  /** The last stable offset. */
  stable?: Wide | null;
}

/** The committed offsets of a group, in the order of the topic's `partitions`. */
export interface GroupOffsets {
  group: string;
  offsets: readonly Wide[];
}

/** The answers to one step's `inspecting`. A number that is missing or negative is unknown. */
export interface Inspection {
  /** When the round began. */
  atMillis: Wide;
  /** The brokers that answered every request. */
  brokers: readonly InspectedBroker[];
}

/** The answers of one broker. */
export interface InspectedBroker {
  broker: number;
  /** All its configs, if they were read. One that is unset or sensitive has an empty value. */
  configs?: Readonly<Record<string, string>> | null;
  /** Whether the driver is not permitted to read them. */
  isDenied?: boolean | null;
  /** Whether these are the first sizes that a broker of `restarting` reported after it had been unreachable. */
  hasReturned?: boolean | null;
  replicas?: readonly InspectedReplica[] | null;
  /** If it is denied, the configs that this broker describes for `inheritingTopics`, except the topics' own. */
  topicDefaults?: Readonly<Record<string, string>> | null;
}

/** One replica, as its own broker reports it. */
export interface InspectedReplica {
  topic: string;
  partition: number;
  /** The log start offset. */
  start?: Wide | null;
  bytes?: Wide | null;
  /** The offset of the record that a leader found for `sinceMillis`, if there is one. */
  recordOffset?: Wide | null;
  /** That record's timestamp. */
  recordMillis?: Wide | null;
}

/** The limits of the probe's verdict. */
export interface ProbeThresholds {
  /** The successful samples that a broker needs to pass. Defaults to 20. */
  minSamples?: number | null;
  /** The share of failed samples that is tolerated. Defaults to 1. */
  maxErrorPercent?: number | null;
  /** The number of different seconds in which a bad broker has errors. Defaults to 5. */
  errorSeconds?: number | null;
  /** How long a broker's latency is ignored, from its first timed sample. Defaults to 20. */
  warmUpSeconds?: number | null;
  /** The length of the windows in which latency is compared. Defaults to 10. */
  windowSeconds?: number | null;
  /** The number of consecutive slow windows of a bad broker. Defaults to 3. */
  slowWindows?: number | null;
  /** How much higher the latency of a slow window is than the old build's, relatively. Defaults to 100. */
  slowdownPercent?: number | null;
  /** How much higher it is in absolute terms. Defaults to 20. */
  slowdownMillis?: number | null;
  /** The median latency above which no broker passes. Defaults to 1,000. */
  maxLatencyMillis?: number | null;
  /** How long the applications' traffic is measured before the first restart. Defaults to 30. */
  baselineSeconds?: number | null;
}

/**
 * Compares each broker that has a new build with those that have the old one, over the same period.
 *
 * It judges the `samples` of your own client, and your readings of the applications' `offsets`. Readings up to
 * `deployedMillis` are the baseline.
 *
 * Only `podstripe-node` has this call. The WebAssembly of `podstripe` throws.
 * @group Your own driver
 */
export function probeVerdict(request: ProbeVerdictRequest): ProbeVerdict;

/**
 * Returns the next step of comparing the canary brokers with the others. The verdict is in `evidence`.
 *
 * A driver performs the `actions` in each step's `probing`, and samples its `targets`. It passes the last
 * `historySeconds` of `samples` and the step's `memory` to the next call. Three options add further work:
 *
 * - With `testsFeatures`, test the brokers in `features`, and name the `feature` in those samples.
 * - With `watchesTraffic`, read the partitions and groups in `watching`, and pass the new `offsets`.
 * - With `inspectsBrokers`, answer `inspecting`, and pass the answers as `inspections`. A follower answers ListOffsets
 *   only for the replica id -2. If a broker denies its configs, ask it for those of `inheritingTopics`, and return the
 *   inherited ones as `topicDefaults`. Pass `topicOverrides` as for {@link applyStep}. The snapshots need the topic
 *   configs `cleanup.policy`, `retention.ms`, `retention.bytes`, `segment.bytes`, `remote.storage.enable` and
 *   `confluent.tier.enable`.
 *
 * Only `podstripe-node` has this call. The WebAssembly of `podstripe` throws.
 * @group Your own driver
 */
export function probeStep(request: ProbeStepRequest): ProbeStep;

/** The host that a broker advertises. */
export interface BrokerHost {
  broker: number;
  host: string;
}

/**
 * Returns the next actions of a canary deployment, or the reason to wait or stop. Store the journal before acting.
 *
 * A driver follows the loop of {@link applyStep}, without a plan. It reports the commands that it has started in
 * `commands`, and should also pass `hosts`, `unreachable` and `leaderEpochs`. With `hasProbe`, `watchesTraffic` or
 * `inspectsBrokers`, it also does the work that {@link probeStep} describes.
 *
 * If the driver cannot read the cluster, it passes a snapshot without brokers whose `unknown` says why, so that an undo
 * can still run.
 *
 * Only `podstripe-node` has this call. The WebAssembly of `podstripe` throws.
 * @group Your own driver
 */
export function deployStep(request: DeployStepRequest): DeployStep;

/**
 * Places topics as `place` does and explains each replica's location.
 * @group Placers
 */
export function explain(request: ExplainRequest): Explanation;

/** A partition's log on its leader: offsets and bytes. */
export interface LogState {
  logStart?: Wide | null;
  localLogStart?: Wide | null;
  logEnd: Wide;
  /** The highest tiered offset; -1 if the leader knows of none. */
  highestRemote?: Wide | null;
  /** The bytes on the leader's local disks. */
  localBytes?: Wide | null;
  /** Base offset and bytes of each local segment. */
  segments?: readonly (readonly [base: Wide, size: Wide])[] | null;
}

/**
 * Estimates a plan's cost: bytes, time, leaders, consumer groups, strays (KIP-1101, KIP-550, KIP-1023).
 * @group Plans
 */
export function impact(request: ImpactRequest): Impact;

/** A log on a broker's disk, from kafka-log-dirs, the API, or a directory listing. */
export type LogOnDisk = { size: Wide; isFuture?: boolean | null } & (
  | { partition: string; topicId?: string | null }
  | { topic: string; partition: number; topicId?: string | null }
  | { dir: string; topicId?: string | null }
);

/** One broker's DescribeLogDirs response from `@platformatic/kafka`. */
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

/** The output of kafka-log-dirs, `logDirs` from `parse`, or a disk listing. */
export type LogDirsLike =
  | string
  | ParsedLogDirs
  | readonly {
      broker: number;
      logDirs: readonly { logDir: string; error?: string | null; logs?: readonly LogOnDisk[] | null }[];
    }[]
  | readonly DescribedLogDirs[];

/**
 * Finds replicas on disk that are unknown to the controller (KIP-550).
 * @group Reports
 */
export function findStrays(request: StraysRequest): Strays;

/**
 * Computes Kafka's topic hash (KIP-1101, Kafka 4.1 and later).
 * @group Hashes and copies
 */
export function topicHash(request: TopicHashRequest): Hash;

/**
 * Computes the current hashes of topics and their subscribed groups.
 * @group Hashes and copies
 */
export function topicHashes(request: TopicHashesRequest): TopicHashes;

/**
 * Computes Kafka's group hash from topic hashes.
 * @group Hashes and copies
 */
export function groupHash(request: GroupHashRequest): Hash;

/**
 * Computes the start offset of an empty or returning follower (KIP-1023). Flags default to false.
 * @group Hashes and copies
 */
export function followerStart(request: FollowerStartRequest): Results["followerStart"];

/**
 * Estimates the minimum copy time. Rates are in bytes per second.
 * @group Hashes and copies
 */
export function copyTime(request: CopyTimeRequest): CopyTime;

/** The traffic class: clients that run a new build first, or all others. */
export type Traffic = "canary" | "other";

/** The key hash of the Java client and kafkajs, of librdkafka, or of `@platformatic/kafka`. */
export type KeyHash = "murmur2" | "crc32" | "murmur2-unsigned";

/** Chooses a partition for each record. */
export interface Partitioner {
  /**
   * Returns the next record's partition. For keyless records, `size` bytes count towards the batch, and `random` (0 to
   * 2147483647, generated by default) picks one of the `available` partitions, those with a leader. Without
   * `size`, each record ends its batch.
   */
  partition(
    key: string | Uint8Array | null | undefined,
    options?: { size?: number; available?: readonly number[] | Int32Array; random?: number },
  ): number;
}

/**
 * Creates a partitioner for one topic, using Kafka's algorithm within the traffic's partitions. Recreate it when the topic grows.
 * `preserveKeys` is required if the rule splits the topic.
 * @group Canary clients
 */
export function partitioner(
  producer: Producer & {
    /** The topic name, used in errors. Required if the rule exempts topics by name or prefix. */
    topic?: string | null;
  },
): Partitioner;

/**
 * Creates a kafkajs partitioner: `kafka.producer({ createPartitioner: createPartitioner({ canary: { interval: 10 },
 * preserveKeys: true }) })`.
 *
 * `preserveKeys` is required with an interval above 1. Choose true for a new topic, or to keep the keys of an existing one.
 * Choose false if podstripe 0.7 or earlier already wrote to the topic without the option.
 * @group Canary clients
 */
export function createPartitioner(
  producer: Omit<Producer, "partitions"> | ClusterProducer,
): () => (record: {
  topic: string;
  partitionMetadata: { partitionId: number; leader: number }[];
  message: { key?: string | Uint8Array | null; value: string | Uint8Array | null; partition?: number | null };
}) => number;

/**
 * Creates a `partitioner` for `@platformatic/kafka`. Load the topics first: `await producer.metadata({ topics })`.
 *
 * `preserveKeys` is required as for `createPartitioner`. It also selects the default `hash`, so give one of them at any interval.
 * @group Canary clients
 */
export function canaryPartitioner(
  producer: Omit<Producer, "partitions"> | ClusterProducer,
): (
  message: { topic: string; value?: unknown },
  key: Uint8Array | undefined,
  context: { metadata: { topics: Map<string, { partitions: { leader: number }[] }> } | undefined },
) => number;

/** The options of a plug-in, with a cluster in place of its rule. */
export type ClusterProducer = Omit<Producer, "partitions" | "canary"> & { canary: Cluster };

/**
 * Returns the partition for each key. Use `null` for a keyless record. Keys require `preserveKeys` if the rule splits the topic.
 * @group Canary clients
 */
export function partitionFor(request: PartitionForRequest): KeyPartitions;

/**
 * Computes how many keys change partition when a topic grows. The figures with the rule are those of `preserveKeys: false`.
 * @group Canary clients
 */
export function keyGrowth(request: KeyGrowthRequest): KeyGrowth;

/** A member of a consumer group. */
export interface Member {
  id: string;
  instanceId?: string | null;
  clientId?: string | null;
  /** The subscribed topics. Defaults to all. */
  topics?: readonly string[] | null;
  /** The currently owned partitions, by topic. */
  partitions?: Readonly<Record<string, readonly number[]>> | null;
  /** Whether it is a canary, regardless of its ids. */
  canary?: boolean | null;
  /** The group generation of its assignment, used to ignore partitions it no longer owns. */
  generation?: number | null;
}

/**
 * Assigns partitions as Kafka's assignors do, restricting canary members to canary partitions. The default, range assignment,
 * gives partition i of joined topics to one member.
 * @group Canary clients
 */
export function assignPartitions(request: AssignPartitionsRequest): Assigned;

/**
 * Returns the records that publish or withdraw a cluster's pods and rules, and how they change what it has.
 *
 * A driver performs the `creation` or the `moves`, sets the `topicConfigs`, and then writes the `records` while it
 * holds the lease.
 * @group Your own driver
 */
export function publishStep(request: PublishStepRequest): PublishStep;

/**
 * Returns the requests that create a placement on a cluster, or why it is rejected. `podstripe/kafka` sends them.
 * @group Your own driver
 */
export function createStep(request: CreateStepRequest): CreateStep;

/**
 * Returns what a run must do next to take, keep or release the lease of a cluster.
 *
 * Write each step's `records` once. The status `held` allows one change to the cluster. While the log's `end` is 0,
 * only a run that publishes may take the lease.
 * @group Your own driver
 */
export function leaseStep(request: LeaseStepRequest): LeaseStep;
