/**
 * Reads a live cluster and creates topics through your admin client of `@platformatic/kafka` or kafkajs.
 *
 * @module podstripe/kafka
 */
import type { Cluster, Finding, FlatPlacement, LoadOptions, Placement } from "podstripe";

/** An `Admin` of `@platformatic/kafka`, or the result of kafkajs's `admin()`. It stays open. */
export interface AdminClient {
  createTopics(...options: never[]): unknown;
}

/** A part of a cluster that can be read on its own. */
export type Part = "brokers" | "topics" | "logDirs" | "groups";

/** The options of every call. */
export interface ConnectionOptions {
  /**
   * A consumer of the same library, which reads the published rule. `@platformatic/kafka` needs none. With kafkajs, use
   * one that does nothing else, in a group of its own. No offset is committed. Defaults to the last one that was given
   * with this admin client.
   */
  consumer?: object | null | undefined;
  /**
   * Cancels the call. The clients stay open. kafkajs keeps retrying a cancelled request, and reconnects for it if you
   * disconnect at once.
   */
  signal?: AbortSignal | null | undefined;
  /** The time limit of each request in milliseconds. Defaults to 15,000. The facts of a slower broker are unknown. */
  timeout?: number | null | undefined;
}

/** The options of {@link read}. */
export interface ReadOptions extends ConnectionOptions {
  /** The parts to read. Defaults to all. The published rule is read with brokers or topics. */
  parts?: readonly Part[] | null | undefined;
  /**
   * Whether to read every config of each topic, to compare it with a topics file, or only those that reports use.
   * Defaults to true for `load`, and to false for `read`.
   */
  allConfigs?: boolean | null | undefined;
}

/** The options of {@link create}. */
export interface CreateOptions extends ConnectionOptions {
  /** Whether to go on although the cluster's rule is unknown, or is not that of the placement. */
  ignoreClusterRule?: boolean | null | undefined;
  /** Receives a message when a topic begins to wait for a quota. */
  warn?: ((message: string) => void) | null | undefined;
  /** With `false`, `create` returns its result although a topic has failed. Check `ok` then. */
  throwErrors?: boolean | null | undefined;
}

/** What happened to one topic. */
export interface TopicOutcome {
  name: string;
  /**
   * `unchanged` if the cluster already had these partitions. After `failed`, the partitions do not exist, and after
   * `unknown` they may. In both cases it is safe to call `create` again. The configs of an existing topic are compared
   * only if it comes from a topics file and has other replicas than planned.
   */
  status: "created" | "grown" | "unchanged" | "failed" | "unknown";
  /** The cause of `failed` or `unknown`. */
  error?: string;
}

/** The result of {@link create}. */
export interface Creation {
  /** Whether every topic now has its partitions. */
  ok: boolean;
  /** The topics, in the order of the placement. */
  topics: TopicOutcome[];
  /** The findings of `validate`, and any about the rule that `ignoreClusterRule` has let pass. */
  findings: Finding[];
  /** How long the cluster's `controller_mutation_rate` quota has delayed the call, if at all. */
  throttledMillis?: number;
}

/** A request to the cluster has failed, or `create` has not created every partition. */
export class ClusterError extends Error {
  private constructor();
  /**
   * For a rejected placement, the code of its first finding. Otherwise `CREATION_FAILED`, `KAFKA_ERROR`, `NO_RESPONSE` or
   * `UNSUPPORTED_CLIENT`.
   */
  readonly code: string;
  /** The number of Kafka's error, if a broker has sent one. */
  readonly kafkaCode: number | undefined;
  /** The findings of a rejected placement. */
  readonly findings: Finding[];
  /** With `CREATION_FAILED`, what happened to each topic. */
  readonly result: Creation | undefined;
}

/**
 * Returns a snapshot of the cluster as JSON. It marks as unknown what the client or the user may not read.
 * It changes nothing, and never creates a topic, even if the client and the brokers would.
 *
 * If the brokers or topics cannot be read at all, it throws a {@link ClusterError} whose `cause` is the client's error.
 * kafkajs logs an error for each topic whose configs are denied, and for the names that detect hidden topics.
 */
export function read(admin: AdminClient, options?: ReadOptions | null): Promise<string>;

/** Reads the cluster as {@link read} does, and loads it. It also takes the options of podstripe's `load`, such as `pods`. */
export function load(admin: AdminClient, options?: (ReadOptions & LoadOptions) | null): Promise<Cluster>;

/**
 * Creates or grows the topics of a placement, with their configs. One topic's failure does not stop the others,
 * but the promise then rejects with a {@link ClusterError} that has the `result`.
 * Each topic waits up to 15 minutes for a quota. It takes no lease, so it also works during a deployment.
 *
 * It reads the cluster again, and checks the placement as `validate` does. It changes nothing if the placement is for another
 * cluster, may break the published rule, overfills a disk, or was made without racks.
 * Once the first request is sent, cancelling makes the remaining topics fail in the same way.
 */
export function create(
  admin: AdminClient,
  placement: Placement | FlatPlacement,
  options?: CreateOptions | null,
): Promise<Creation>;
