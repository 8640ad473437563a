// What the reader and `create` need from a client. Results have the field names of Kafka's protocol.
import type { ClusterAction, GroupLike } from "podstripe";
import type { RuleLog } from "./rule-log.js";

/** Runs a request under the call's signal and time limit. */
export type Run = (<Result>(request: () => Promise<Result>) => Promise<Result>) & { timeout: number };

export interface DescribedBroker {
  brokerId: number;
  host: string;
  port: number;
  /** Absent if the client does not show racks. */
  rack?: string | null;
  /** Absent if only live brokers are listed. */
  isFenced?: boolean;
}

export interface DescribedCluster {
  clusterId: string | null;
  brokers: DescribedBroker[];
  /** The bytes of each broker's tag 0, which KIP-1095 proposes for its pod. */
  tags?: Map<number, number[]>;
}

export interface DescribedTopic {
  name: string;
  errorCode?: number;
  topicId?: string;
  partitions: any[];
}

export interface Resource {
  resourceType: number;
  resourceName: string;
  /** Null for all configs. */
  configurationKeys: readonly string[] | null;
}

export interface DescribedConfigs extends Omit<Resource, "configurationKeys"> {
  errorCode: number;
  configs: { name: string; value: string | null; isSensitive: boolean; configSource: number }[];
}

export interface LogDir {
  topics: { name: string; partitions: unknown[] }[];
}

/** A client lacks the optional methods if it cannot make their requests. */
export interface Client {
  readonly name: string;
  cluster(): Promise<DescribedCluster>;
  /** Returns the broker's newest `metadata.version` and the quorum, as far as they are shown. */
  controllers?(): Promise<{ metadataVersion?: number; quorum?: object }>;
  /** Returns all topics that the user may describe. */
  topics(): Promise<DescribedTopic[]>;
  /** Describes these topics without creating them. A topic that is missing or hidden has an error code. */
  describe(names: string[]): Promise<DescribedTopic[]>;
  /** Adds the eligible leader replicas to the partitions that are not fully in sync. */
  addEligible?(topics: DescribedTopic[]): Promise<void>;
  configs(resources: Resource[], broker?: number): Promise<DescribedConfigs[]>;
  reassignments(): Promise<{ topic: string; partition: number; adding: number[]; removing: number[] }[]>;
  /** Returns a broker's log directories, with all logs or with those of one topic's first partition. */
  logDirs?(broker: number, topic?: string): Promise<LogDir[]>;
  /** Returns the groups that have members. `lacks` is called with the reason for any that is left out. */
  groups(brokers: number[], lacks: (why: string) => void): Promise<GroupLike[]>;
  /** Reads the first partition of a topic to its end. */
  records(topic: DescribedTopic): Promise<RuleLog>;
  /** Creates or grows one topic. While a quota delays that, it calls `wait`, which may end the attempt by throwing. */
  perform(action: ClusterAction, wait: (millis: number) => Promise<void>): Promise<void>;
}
