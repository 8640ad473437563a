// Derives the types of `podstripe/worker` from those of `podstripe`.
import type * as sync from "podstripe";

/** Accepted among a call's options or in its request, or as an extra last argument. */
export interface CallOptions {
  /** Cancels the call, which then rejects with the signal's reason. Other calls and all clusters are unaffected. */
  signal?: AbortSignal | null | undefined;
}

/** Accepts a cluster of the worker wherever an ordinary one is accepted. */
type Input<T> = T | (sync.Cluster extends T ? Cluster : never);
type Options<T> = T extends readonly unknown[]
  ? never
  : T extends object
    ? { [K in keyof T]: Input<T[K]> } & CallOptions
    : never;
type Arguments<A extends unknown[]> = { [K in keyof A]: Input<A[K]> | Options<A[K]> };

/** A function of `podstripe` that returns a promise and can be cancelled. */
export type Promised<F> = F extends (...values: infer A) => infer R
  ? (...values: [...Arguments<A>, call?: CallOptions]) => Promise<R extends sync.Cluster ? Cluster : R>
  : never;

/** The same for a function with up to three overloads, of which `Promised` would keep only the last. */
type PromisedOverloads<F> = F extends {
  (...values: infer A): infer R;
  (...values: infer B): infer S;
  (...values: infer C): infer T;
}
  ? Promised<(...values: A) => R> & Promised<(...values: B) => S> & Promised<(...values: C) => T>
  : never;

type Summary = "summary" | "brokers" | "rules" | "notes";
type Lists = "topics" | "partitions" | "replicas";
type Methods = { [Name in keyof Omit<sync.Cluster, Summary | Lists>]: PromisedOverloads<sync.Cluster[Name]> };

/** A cluster that stays in the worker. It needs no freeing. */
export interface Cluster extends Pick<sync.Cluster, Summary>, Methods {
  /** The topics, which are copied from the worker on first use. */
  readonly topics: Promise<sync.Cluster["topics"]>;
  /** The table of partitions, which is copied from the worker on first use. */
  readonly partitions: Promise<sync.Cluster["partitions"]>;
  /** The table of replicas, which is copied from the worker on first use. */
  readonly replicas: Promise<sync.Cluster["replicas"]>;
}

type Placed = Exclude<sync.PlanInput, string>;

interface ClientCalls {
  kafkajs: {
    createTopics: sync.KafkajsCreateTopics;
    createPartitions: sync.KafkajsCreatePartitions;
    alterPartitionReassignments: sync.KafkajsReassignments;
  };
  "@platformatic/kafka": {
    createTopics: sync.PlatformaticCreateTopics;
    createPartitions: sync.PlatformaticCreatePartitions;
    alterPartitionReassignments: sync.PlatformaticReassignments;
  };
}

/** The functions with overloads, of which `Promised` would keep only the last. */
interface Overloaded {
  load: (<Decoded>(
    input: sync.Unchecked<Decoded>,
    options?: Options<sync.Short<sync.LoadOptions>> | null,
    call?: CallOptions,
  ) => Promise<Cluster>) &
    PromisedOverloads<typeof sync.load>;
  toReassignmentJson: Promised<(placement: Placed, options?: sync.ExportOptions | null) => string>;
  toClientCall: (<Client extends keyof ClientCalls, Name extends keyof ClientCalls[Client]>(
    placement: Placed,
    client: Client,
    name: Name,
    options?: (sync.ExportOptions & CallOptions) | null,
  ) => Promise<ClientCalls[Client][Name]>) &
    Promised<typeof sync.toClientCall>;
}

/** The worker's function with this name. */
export type FunctionOf<Name extends keyof typeof sync> = Name extends keyof Overloaded
  ? Overloaded[Name]
  : Promised<(typeof sync)[Name]>;
