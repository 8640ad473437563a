// Converts the state of versions 1 to 6, which was either a design with one topic or a loaded cluster with one task.
import * as v from "valibot";
import { NewTopic, newChange, type Change } from "./changes.js";
import { Brokers } from "./design.js";
import { Exempt, Ids, TextField, checked, orNull } from "./fields.js";
import { SAMPLES, type SampleName } from "./samples.js";
import { State, type Source } from "./state.js";

const text = (fallback: string) => v.nullish(v.string(), fallback);
const number = (fallback: number) => v.nullish(v.number(), fallback);
const flag = (fallback: boolean) => v.nullish(v.boolean(), fallback);
const rule = { pod: text("canary"), interval: number(10), minIsr: number(2), broken: v.nullish(Ids, []) };

const OldDesign = v.object({
  ...rule,
  brokers: v.nullish(Brokers, SAMPLES["kip-1095"].design.brokers),
  topic: text("orders"),
  partitions: number(20),
  replicationFactor: number(3),
  seed: text("42"),
  spread: v.nullish(v.picklist(["controller", "grouped"]), "controller"),
});
type OldDesign = v.InferOutput<typeof OldDesign>;

const OldTask = v.object({
  kind: v.nullish(v.picklist(["create", "grow", "isolate", "drain", "rebalance"]), "isolate"),
  newTopics: v.nullish(v.array(NewTopic), [{}]),
  topic: text(""),
  partitions: number(1),
  balance: flag(true),
  seed: text(""),
  brokers: v.nullish(Ids, []),
  maxMoves: number(0),
});

const OldCluster = v.object({
  ...rule,
  texts: v.nullish(v.array(TextField), []),
  canary: orNull(Ids),
  topic: text(""),
  as: v.nullish(v.picklist(["current", "planned", "running", "isolated"]), "current"),
  plan: v.nullish(
    v.object({ throttle: text(""), perBroker: number(0), partial: flag(false), internalTopics: flag(false) }),
    {},
  ),
  exempt: v.nullish(Exempt, {}),
  maxExposure: orNull(v.number()),
  step: v.nullish(v.picklist(["load", "pod", "review", "export"]), "review"),
  task: orNull(OldTask),
});
type OldCluster = v.InferOutput<typeof OldCluster>;

const OldState = v.object({
  mode: v.picklist(["design", "cluster"]),
  design: v.nullish(OldDesign, {}),
  cluster: v.nullish(OldCluster, {}),
  pinned: orNull(OldDesign),
});

/** The inputs that stood for the samples. */
const OLD_SAMPLES = new Map<unknown, SampleName>([
  ["podstripe sample 1", "18-brokers"],
  ["podstripe sample 1 with a rule", "18-brokers-ruled"],
]);

/** Throws if the fields are not those of an older version. */
export function migrated(fields: Record<string, unknown>): State {
  const { mode, design, cluster, pinned } = checked(OldState, "mode" in fields ? fields : ofVersion1(fields));
  if (mode === "cluster") return checked(State, ofCluster(cluster));
  return checked(State, {
    cluster: ofDesign(design),
    view: { picture: "partitions", failed: design.broken },
    pinned: pinned && { cluster: ofDesign(pinned) },
  });
}

/** Version 1 had one design, and up to three texts about its brokers. */
function ofVersion1(fields: Record<string, unknown>): unknown {
  const names = Object.keys(fields);
  const inputs = ["current", "text", "sizes"];
  if (!names.some((name) => name in OldDesign.entries || name === "pinned" || inputs.includes(name))) {
    const found = names.length > 0 ? ` (found ${names.slice(0, 3).join(", ")})` : "";
    throw new Error(`it has none of the calculator's fields${found}`);
  }
  const design = checked(OldDesign, fields);
  const texts = inputs.map((name) => fields[name]).filter((own) => own !== undefined && own !== "");
  if (texts.length === 0) return { mode: "design", design, pinned: fields["pinned"] };
  // Brokers other than the example's were those of the texts.
  const brokers = JSON.stringify(design.brokers);
  if (brokers !== JSON.stringify(SAMPLES["kip-1095"].design.brokers)) texts.unshift(brokers);
  const { pod, interval, minIsr, broken } = design;
  return { mode: "cluster", cluster: { texts, pod, interval, minIsr, broken } };
}

function ofDesign(old: OldDesign): Source {
  const { brokers, topic, partitions, replicationFactor, pod, interval, minIsr, seed, spread } = old;
  const topics = [{ name: topic, count: 1, partitions, replicationFactor, bytes: null }];
  const design = { brokers, diskBytes: null, topics, minIsr, rule: { pod, interval }, seed, spread };
  return { kind: "design", design, assumed: null };
}

function ofCluster(old: OldCluster): unknown {
  const { texts, pod, interval, exempt, canary: brokers, plan } = old;
  const sample = OLD_SAMPLES.get(texts[0]);
  const change = changeOf(old);
  // A canary change carries the selected pod. For any other task, the cluster was assumed to have it.
  const isInChange = change?.kind === "canary" && brokers !== null;
  const assumed = isInChange || interval === 0 ? null : { pod, interval, exempt, brokers };
  const loaded = { kind: "loaded", inputs: texts.map((own) => ({ text: own })), minIsr: old.minIsr || null };
  const showsToday = old.as === "current" && old.broken.length > 0;
  return {
    cluster: { ...(sample ? { kind: "sample", name: sample } : loaded), assumed },
    changes: change ? [change] : [],
    view: {
      time: showsToday ? "today" : "after",
      picture: old.topic === "" ? "brokers" : "partitions",
      topic: old.topic,
      failed: old.broken,
    },
    pace: { throttle: plan.throttle === "" ? null : Number(plan.throttle), perBroker: plan.perBroker || null },
  };
}

function changeOf(old: OldCluster): Change | undefined {
  const { partial, internalTopics } = old.plan;
  if (old.as === "planned") return newChange("plan", { text: null });
  if (!old.task && old.step === "load" && old.canary === null) return undefined;
  const { kind, newTopics, topic, partitions, balance, seed, brokers, maxMoves } = old.task ?? checked(OldTask, {});
  switch (kind) {
    case "create":
      return newChange("create", { topics: newTopics, balance, seed });
    case "grow":
      return newChange("grow", { topic, partitions, balance, seed });
    case "drain":
      return newChange("retire", { brokers, partial });
    case "rebalance":
      return newChange("rebalance", { maxMoves: maxMoves || null, partial, internalTopics });
    case "isolate":
      return old.interval === 0 ? undefined : canaryOf(old);
  }
}

function canaryOf({ canary, pod, interval, exempt, maxExposure, plan }: OldCluster): Change {
  const options = { way: "pod", maxExposure, partial: plan.partial, internalTopics: plan.internalTopics } as const;
  if (canary === null) return newChange("canary", options);
  // An empty pod was a designed rule that had yet to get its brokers.
  return newChange("canary", { ...options, pod, interval, ...(canary.length > 0 && { brokers: canary, exempt }) });
}
