// What the page shows is made of this alone: it is what a link carries, and what export writes.
import type { Broker } from "podstripe";
import { fieldsOf, linkOf } from "./link.js";

/** The rule, and the brokers that are taken for dead: each mode has its own. */
export interface Judged {
  pod: string;
  /** Every so many partitions go to the pod; 0: none do. */
  interval: number;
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
  /** The topic that is drawn; "": the first. */
  topic: string;
  /** Whether it is drawn as it stands, as the pasted plan leaves it, or while or after the one with the fewest moves runs. */
  as: "current" | "planned" | "running" | "isolated";
  plan: PlanOptions;
}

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
  ...{ ...RULE, texts: [], canary: null, topic: "", as: "current" },
  plan: { throttle: "", perBroker: 0, partial: false, internalTopics: false },
};

export const FIRST: State = { mode: "design", design: EXAMPLE, cluster: EMPTY, pinned: null };

/** Characters of pasted text that a link still carries. */
const MOST_LINKED = 20_000;

/** The state of a link's fragment: the example where it says nothing, and a sentence where it cannot be read. */
export function stateOf(fragment: string): { state: State; fault?: string } {
  if (fragment.length < 2) return { state: FIRST };
  try {
    return { state: checked(fieldsOf(fragment)) };
  } catch (fault) {
    return { state: FIRST, fault: `Cannot read this link: ${message(fault)}. Showing the example instead.` };
  }
}

/** The state without what is too long for an address. */
export function linked(state: State): State {
  const texts = state.cluster.texts.filter((text) => typeof text === "string");
  const isShort = texts.reduce((sum, text) => sum + text.length, 0) <= MOST_LINKED;
  return { ...state, cluster: { ...state.cluster, texts: isShort ? texts : [] } };
}

/** Whether a link brings back all of it. */
export const isLinked = (state: State): boolean => linked(state).cluster.texts.length === state.cluster.texts.length;

/** The fragment of a link. */
export function fragmentOf(state: State): string {
  const { cluster, ...others } = linked(state);
  const { plan, ...rest } = cluster;
  // Few ask anything of a plan, and all want short links.
  return linkOf({ ...others, cluster: isSame(plan, EMPTY.plan) ? rest : cluster });
}

/** A state from elsewhere, with the kinds of values that it must have; what they mean is for podstripe to judge. */
export function checked(value: unknown): State {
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
  const cluster = clusterOf(given["cluster"] ?? {});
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
    cluster: { ...EMPTY, texts: textsOf(texts), ...(texts.length > 0 ? { pod, interval, minIsr, broken } : {}) },
    pinned: pinned ? settingOf(pinned) : null,
  };
}

function settingOf(value: unknown): Setting {
  const setting = likeOf(value, EXAMPLE);
  for (const broker of setting.brokers as unknown[]) objectOf(broker, "a broker");
  return setting;
}

function clusterOf(value: unknown): Cluster {
  const { canary, ...given } = objectOf(value, "cluster");
  if (canary !== undefined && canary !== null && !Array.isArray(canary)) {
    throw new Error(`invalid value for canary: ${JSON.stringify(canary)}`);
  }
  const cluster = likeOf(given, EMPTY);
  return { ...cluster, canary: canary ?? null, texts: textsOf(cluster.texts), plan: likeOf(cluster.plan, EMPTY.plan) };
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
