// The state of the page: a cluster, a list of changes, and what is being looked at. Links and files store exactly this.
import * as v from "valibot";
import { Change } from "./changes.js";
import { Design } from "./design.js";
import { Count, Exempt, Ids, TextField, orNull } from "./fields.js";
import { SAMPLES, SAMPLE_NAMES } from "./samples.js";

const Input = v.object({
  /** What podstripe has read from the input, in a format that it reads again. */
  text: TextField,
  /** The format of the original, and the notes about it. Without this, `text` is still the original, as up to version 7. */
  read: v.optional(v.object({ what: v.string(), notes: v.array(v.object({ code: v.string(), message: v.string() })) })),
  /** The name of its file, if it had one. */
  name: v.optional(v.string(), ""),
  /** The parts that this input and the later ones list completely. What only earlier inputs have of them is gone. */
  replaces: v.optional(v.array(v.picklist(["topics", "brokers"])), []),
});
export type Input = v.InferOutput<typeof Input>;

/** The rule that a link of versions 1 to 6 gave its cluster. Without `brokers`, the cluster says who is in the pod. */
const assumed = orNull(v.object({ pod: v.string(), interval: v.number(), exempt: Exempt, brokers: orNull(Ids) }));

const Simulated = [
  v.object({ kind: v.literal("sample"), name: v.picklist(SAMPLE_NAMES), assumed }),
  v.object({ kind: v.literal("design"), design: Design, assumed }),
] as const;

const Loaded = v.object({
  kind: v.literal("loaded"),
  /** Oldest first. */
  inputs: v.optional(v.array(Input), []),
  /** For the topics that do not show their own. */
  minIsr: orNull(v.number()),
  /** The size of each log directory, for the brokers that do not show theirs. */
  diskBytes: orNull(Count),
  assumed,
});
export type Loaded = v.InferOutput<typeof Loaded>;

const Source = v.variant("kind", [...Simulated, Loaded]);
/** Where the cluster comes from. */
export type Source = v.InferOutput<typeof Source>;

const View = v.object({
  time: v.optional(v.picklist(["today", "after"]), "after"),
  picture: v.optional(v.picklist(["brokers", "partitions"]), "brokers"),
  /** The topic of the picture. If the cluster has none of that name, the page chooses. */
  topic: v.optional(v.string(), ""),
  /** The brokers whose failure is shown. */
  failed: v.optional(Ids, []),
});
export type View = v.InferOutput<typeof View>;

const Pace = v.object({
  /** Bytes per second. */
  throttle: v.optional(v.nullable(Count), 50_000_000),
  /** The most new replicas that a broker receives at once. */
  perBroker: v.optional(v.nullable(Count), 5),
});
export type Pace = v.InferOutput<typeof Pace>;

const Changes = v.optional(v.array(Change), []);

export const State = v.object({
  cluster: Source,
  changes: Changes,
  view: v.optional(View, {}),
  pace: v.optional(Pace, {}),
  /** The changes that are kept for comparison. A loaded cluster is not stored twice: null stands for the current one. */
  pinned: orNull(v.object({ cluster: orNull(v.variant("kind", Simulated)), changes: Changes })),
});
export type State = v.InferOutput<typeof State>;

/** What a worker needs to plan. */
export type Scenario = Pick<State, "cluster" | "changes">;

export const FIRST: State = v.parse(State, {
  cluster: { kind: "sample", name: "12-brokers" },
  changes: SAMPLES["12-brokers"].changes,
  view: { picture: "partitions" },
});

export const NOTHING_LOADED: Loaded = v.parse(Loaded, { kind: "loaded" });

export const designOf = (source: Exclude<Source, Loaded>): Design =>
  source.kind === "design" ? source.design : SAMPLES[source.name].design;

export const isEmpty = (source: Source): boolean => source.kind === "loaded" && source.inputs.length === 0;

/** Returns whether the state may have data of a real cluster. Changes keep its names after the inputs are removed. */
export function isPrivate({ cluster, changes, view, pinned }: State): boolean {
  const all = [...changes, ...(pinned?.changes ?? [])];
  if (cluster.kind !== "loaded") return all.some((change) => change.kind === "plan" && change.text !== "");
  return cluster.inputs.length > 0 || all.length > 0 || view.topic !== "" || cluster.assumed !== null;
}

/** Without changes, there is no After. */
export const timeOf = ({ changes, view }: Pick<State, "changes" | "view">): View["time"] =>
  changes.length === 0 ? "today" : view.time;
