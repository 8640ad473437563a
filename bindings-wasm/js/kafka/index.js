// @ts-check
// The entry `podstripe/kafka`. It fetches facts and sends requests, and the core interprets and decides.
import * as core from "../node.js";
import { Creator } from "./creation.js";
import { ClusterError } from "./error.js";
import { Kafkajs } from "./kafkajs.js";
import { Platformatic } from "./platformatic.js";
import { Reader } from "./reader.js";
import { CREATE_PARTS, PARTS } from "./reads.js";
import { limited } from "./request.js";

export { ClusterError };

/** @type {typeof import("podstripe")} */
const podstripe = /** @type {any} */ (core);

/**
 * The consumer that was last given with each admin client.
 *
 * @type {WeakMap<object, object>}
 */
const consumers = new WeakMap();

/**
 * @param {any} admin
 * @param {import("./index.js").ConnectionOptions} options
 * @returns {import("./client.js").Client}
 */
function clientOf(admin, { consumer, signal, timeout }) {
  const Client = [Platformatic, Kafkajs].find((client) => client.accepts(admin));
  if (!Client)
    throw new TypeError("admin: expected an Admin of @platformatic/kafka 2, or the result of kafkajs's admin()");
  const client = new Client(admin, consumer ?? consumers.get(admin), limited(signal, timeout));
  if (consumer) consumers.set(admin, consumer);
  return client;
}

/** @param {object} options the options that remain after the known ones */
function rejectUnknown(options) {
  const [name] = Object.keys(options);
  if (name !== undefined) throw new TypeError(`${name}: there is no such option`);
}

/**
 * @param {unknown} admin
 * @param {import("./index.js").ReadOptions & import("podstripe").LoadOptions} options
 * @param {(loadOptions: import("podstripe").LoadOptions) => void} [check]
 */
async function snapshotOf(admin, { consumer, signal, timeout, parts, allConfigs, ...given }, check) {
  check?.(given);
  const wanted = parts ?? PARTS;
  if (!Array.isArray(wanted) || wanted.some((part) => !PARTS.includes(part))) {
    throw new TypeError(`parts: expected a list of ${PARTS.join(", ")}`);
  }
  const reader = new Reader(clientOf(admin, { consumer, signal, timeout }), given);
  return { given, snapshot: podstripe.snapshot(await reader.read(wanted, allConfigs === true)) };
}

/** @type {typeof import("./index.js").read} */
export async function read(admin, options) {
  return (await snapshotOf(admin, options ?? {}, rejectUnknown)).snapshot;
}

/** @type {typeof import("./index.js").load} */
export async function load(admin, options) {
  const { snapshot, given } = await snapshotOf(admin, { ...options, allConfigs: options?.allConfigs ?? true });
  return podstripe.load(snapshot, given);
}

/** @type {typeof import("./index.js").create} */
export async function create(admin, placement, options) {
  const { consumer, signal, timeout, ignoreClusterRule, warn, throwErrors, ...others } = options ?? {};
  rejectUnknown(others);
  if (warn && typeof warn !== "function") throw new TypeError("warn: expected a function");
  const client = clientOf(admin, { consumer, signal, timeout });
  const plan = async (allConfigs = false) => {
    const now = podstripe.snapshot(await new Reader(client, {}).read(CREATE_PARTS, allConfigs));
    return podstripe.createStep({
      placement,
      brokers: now,
      current: now,
      ignoreClusterRule: ignoreClusterRule ?? null,
    });
  };
  let step = await plan();
  // A topic of a file that someone else has created is compared in all its configs.
  if (step.topics.some(({ error }) => error !== undefined)) step = await plan(true);
  const [reason] = step.findings;
  if (step.status === "rejected" && step.topics.length === 0 && reason) {
    // An unknown rule may be a connection fault, and its message says how to read it.
    const override = reason.code === "RULE_CONFLICT" ? " To create the topics anyway, pass ignoreClusterRule." : "";
    throw new ClusterError(reason.code, `Nothing was created: ${reason.message}.${override}`, {
      findings: step.findings,
    });
  }
  signal?.throwIfAborted();
  const creator = new Creator(client, () => plan(true), warn);
  const topics = await creator.perform(step.topics, signal);
  const failed = topics.filter(({ error }) => error !== undefined);
  const { throttledMillis } = creator;
  const ok = failed.length === 0;
  const result = { ok, topics, findings: step.findings, ...(throttledMillis > 0 && { throttledMillis }) };
  if (ok || throwErrors === false) return result;
  const rest = failed.length > 1 ? `, and so did ${failed.length - 1} more` : "";
  throw new ClusterError("CREATION_FAILED", `Topic ${failed[0].name} failed${rest}: ${failed[0].error}`, { result });
}
