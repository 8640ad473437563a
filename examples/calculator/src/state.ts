// What the page shows is made of this alone: it is what a link carries, and what export writes.
import type { Broker } from "podstripe";
import { fieldsOf, linkOf } from "./sharing/link.js";

/** The rule, and the brokers that are taken for dead: each mode has its own. */
export interface Judged {
  pod: string;
  /** Every so many partitions go to the pod; 0: none do. */
  interval: number;
  /** For the topics that do not show their own. In a pasted cluster, 0 means unknown. */
  minIsr: number;
  broken: number[];
}

/** A cluster and a topic that are made up. */
export interface Setting extends Judged {
  brokers: Broker[];
  topic: string;
  partitions: number;
  replicationFactor: number;
  /** Decimal text: a seed of Java's has 64 bits. */
  seed: string;
  spread: "controller" | "grouped";
}

/** What a tool printed. A long text is a file, which workers are handed without a copy, and which no link carries. */
export type Text = string | File;

/** A cluster of which something was pasted. */
export interface Cluster extends Judged {
  texts: Text[];
  /** The brokers in the canary pod; null: as the texts say. */
  canary: number[] | null;
  /** The topic that is drawn; "": the worst. */
  topic: string;
  /** Whether it is drawn as it stands, as the pasted plan leaves it, or while or after the one with the fewest moves runs. */
  as: "current" | "planned" | "running" | "isolated";
  plan: PlanOptions;
  exempt: { topics: string[]; prefixes: string[]; internal: boolean };
  /** The highest exposure that a recommendation may have, in percent. Absent for podstripe's default. */
  maxExposure?: number;
  /** The second step, "pod", is the form of the task. */
  step: (typeof STEPS)[number];
  /** Absent until the user chooses one. The steps are then those of isolating. */
  task?: Task;
}

export const TASKS = ["create", "grow", "isolate", "drain", "rebalance"] as const;

/** What the user wants to do, with the fields of every task's form. */
export interface Task {
  kind: (typeof TASKS)[number];
  newTopics: NewTopic[];
  /** The topic to grow, and the number of partitions to add. */
  topic: string;
  partitions: number;
  balance: boolean;
  /** Decimal text, or "" for a seed that follows from the topics' names. */
  seed: string;
  /** The brokers to drain. */
  brokers: number[];
  /** The most replicas that a rebalance moves, or 0 for no limit. */
  maxMoves: number;
}

export interface NewTopic {
  name: string;
  partitions: number;
  replicationFactor: number;
  /** One `name=value` per line. */
  configs: string;
}

export const NEW_TOPIC: NewTopic = { name: "new-topic", partitions: 12, replicationFactor: 3, configs: "" };

export const TASK: Task = {
  ...{ kind: "isolate", newTopics: [NEW_TOPIC], topic: "", partitions: 1 },
  ...{ balance: true, seed: "", brokers: [], maxMoves: 0 },
};

export const taskOf = ({ task }: Cluster): Task => task ?? TASK;

export const STEPS = ["load", "pod", "review", "export"] as const;
const VIEWS: readonly Cluster["as"][] = ["current", "planned", "running", "isolated"];

/** What is asked of the plan with the fewest moves. */
export interface PlanOptions {
  /** Bytes a second, as decimal text; "": as fast as brokers copy. */
  throttle: string;
  /** The most new replicas that a broker receives in a batch; 0: everything at once. */
  perBroker: number;
  /** Whether to plan for the partitions that can keep the rule where others cannot. */
  partial: boolean;
  internalTopics: boolean;
}

export interface State {
  /** Which of the two the whole page is about. */
  mode: "design" | "cluster";
  design: Setting;
  cluster: Cluster;
  /** What was put aside to compare with. */
  pinned: Setting | null;
}

const RULE: Judged = { pod: "canary", interval: 10, minIsr: 2, broken: [] };

/** KIP-1095's example: six brokers in two pods, every tenth partition a canary. */
export const EXAMPLE: Setting = {
  ...RULE,
  brokers: [1, 2, 3, 4, 5, 6].map((id) => ({ id, pod: id <= 3 ? "stable" : "canary" })),
  topic: "orders",
  partitions: 20,
  replicationFactor: 3,
  seed: "42",
  spread: "controller",
};

/** Nothing was pasted yet. */
export const EMPTY: Cluster = {
  ...{ ...RULE, minIsr: 0, texts: [], canary: null, topic: "", as: "current" },
  plan: { throttle: "", perBroker: 5, partial: false, internalTopics: false },
  exempt: { topics: [], prefixes: [], internal: false },
  step: "load",
};

/** The values of the fields that older links and exports omit. */
const OMITTED: Cluster = { ...EMPTY, minIsr: 2, plan: { ...EMPTY.plan, perBroker: 0 }, step: "review" };

export const FIRST: State = { mode: "design", design: EXAMPLE, cluster: EMPTY, pinned: null };

/** Characters of pasted text that a link still carries. */
const MOST_LINKED = 20_000;

/** Reads a link's fragment. A mode that the link does not carry is taken from `base`. */
export function stateOf(fragment: string, base = FIRST): { state: State; fault?: string } {
  const example = { ...FIRST, cluster: base.cluster };
  if (fragment.length < 2) return { state: example };
  try {
    return { state: checked(fieldsOf(fragment), base) };
  } catch (fault) {
    return { state: example, fault: `Cannot read this link: ${message(fault)}. Showing the example instead.` };
  }
}

/** Returns whether pasted input is short enough for a link. */
export const fitsLink = (texts: readonly Text[]): boolean =>
  texts.reduce((sum, text) => sum + (typeof text === "string" ? text.length : Infinity), 0) <= MOST_LINKED;

/** Returns the part of the state that is on screen. Links and exports carry nothing else. */
export const visible = ({ mode, design, pinned, cluster }: State): Partial<State> =>
  mode === "design" ? { mode, design, pinned } : { mode, cluster };

/** Returns the fragment of a link. Of input that is too long, it omits the names too. */
export function fragmentOf(state: State): string {
  const { cluster } = state;
  const task = cluster.task && { ...TASK, kind: cluster.task.kind };
  const short = fitsLink(cluster.texts) ? cluster : { ...cluster, texts: [], topic: "", exempt: EMPTY.exempt, task };
  return linkOf(visible({ ...state, cluster: short }));
}

/** Checks the types of a state from a link or a file. podstripe checks the values. */
export function checked(value: unknown, base = FIRST): State {
  const given = objectOf(value, "the state");
  const names = Object.keys(given);
  if (!names.some((name) => name in FIRST || name in EXAMPLE)) {
    throw new Error(
      `it has none of the calculator's fields${names.length > 0 ? ` (found ${names.slice(0, 3).join(", ")})` : ""}`,
    );
  }
  if (!("mode" in given)) return ofVersionBefore(given);
  const { mode, pinned } = given;
  if (mode !== "design" && mode !== "cluster") throw new Error(`invalid value for mode: ${JSON.stringify(mode)}`);
  const cluster = mode === "cluster" || "cluster" in given ? clusterOf(given["cluster"] ?? {}) : base.cluster;
  if (mode === "cluster" && !("design" in given)) return { ...base, mode, cluster };
  return { mode, design: settingOf(given["design"] ?? {}), cluster, pinned: pinned ? settingOf(pinned) : null };
}

/** Links once had one setting, and up to three texts that were held against its brokers. */
function ofVersionBefore(given: Record<string, unknown>): State {
  const { pinned } = given;
  const design = settingOf(given);
  const texts = ["current", "text", "sizes"]
    .map((name) => given[name])
    .filter((text) => text !== undefined && text !== "");
  const { pod, interval, minIsr, broken } = design;
  // Brokers that are not the example's were those of the texts.
  if (texts.length > 0 && given["brokers"] !== undefined && !isSame(design.brokers, EXAMPLE.brokers)) {
    texts.unshift(JSON.stringify(design.brokers));
  }
  return {
    mode: texts.length > 0 ? "cluster" : "design",
    design,
    cluster: texts.length > 0 ? { ...OMITTED, texts: textsOf(texts), pod, interval, minIsr, broken } : EMPTY,
    pinned: pinned ? settingOf(pinned) : null,
  };
}

function settingOf(value: unknown): Setting {
  const setting = likeOf(value, EXAMPLE);
  for (const broker of setting.brokers as unknown[]) objectOf(broker, "a broker");
  return setting;
}

function clusterOf(value: unknown): Cluster {
  const { canary, maxExposure, task, ...given } = objectOf(value, "cluster");
  if (canary !== undefined && canary !== null && !Array.isArray(canary)) {
    throw new Error(`invalid value for canary: ${JSON.stringify(canary)}`);
  }
  const cluster = likeOf(given, OMITTED);
  if (!STEPS.includes(cluster.step)) throw new Error(`invalid value for step: ${JSON.stringify(cluster.step)}`);
  if (!VIEWS.includes(cluster.as)) throw new Error(`invalid value for as: ${JSON.stringify(cluster.as)}`);
  const { topics, prefixes, internal } = likeOf(cluster.exempt, EMPTY.exempt);
  return {
    ...cluster,
    ...{ canary: canary ?? null, texts: textsOf(cluster.texts), plan: likeOf(cluster.plan, OMITTED.plan) },
    ...(maxExposure !== undefined && likeOf({ maxExposure }, { maxExposure: 0 })),
    exempt: { topics: textsOf(topics), prefixes: textsOf(prefixes), internal },
    ...(task !== undefined && { task: checkedTask(task) }),
  };
}

function checkedTask(value: unknown): Task {
  const task = likeOf(value, TASK);
  if (!TASKS.includes(task.kind)) throw new Error(`invalid value for task: ${JSON.stringify(task.kind)}`);
  return { ...task, newTopics: task.newTopics.map((topic) => likeOf(topic, NEW_TOPIC)) };
}

function textsOf(texts: readonly unknown[]): string[] {
  for (const text of texts)
    if (typeof text !== "string") throw new Error(`an input is ${JSON.stringify(text)}, not a string`);
  return texts as string[];
}

/** The fields that an example has, each of the same kind of value. */
function likeOf<T extends object>(value: unknown, example: T): T {
  const given = objectOf(value, "a configuration");
  const like: Record<string, unknown> = {};
  for (const [name, other] of Object.entries(example)) {
    const own = given[name] ?? other;
    if (typeof own !== typeof other || Array.isArray(own) !== Array.isArray(other)) {
      throw new Error(`invalid value for ${name}: ${JSON.stringify(own)}`);
    }
    like[name] = own;
  }
  return like as T;
}

function objectOf(value: unknown, name: string): Record<string, unknown> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new Error(`${name} is ${JSON.stringify(value)}, not an object`);
  }
  return value as Record<string, unknown>;
}

const isSame = (left: unknown, right: unknown): boolean => JSON.stringify(left) === JSON.stringify(right);

export const message = (fault: unknown): string => (fault instanceof Error ? fault.message : String(fault));
