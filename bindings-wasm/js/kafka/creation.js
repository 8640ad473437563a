// @ts-check
// Sends the requests of `createStep`, one topic at a time, because a request fails as a whole in some clients.
import { setTimeout as sleep } from "node:timers/promises";
import {
  ClusterError,
  INVALID_PARTITIONS,
  QUOTA_EXCEEDED,
  REQUEST_TIMED_OUT,
  TOPIC_EXISTS,
  kafkaError,
} from "./error.js";

/** The pauses, in milliseconds, before each check of whether a broker has caught up with the controller. */
const PAUSES = [100, 200, 400, 800, 1600];
/** The shortest pause for a quota, and the longest wait for one request, as in `podstripe apply`. */
const [MIN_PAUSE, MAX_WAIT] = [100, 900_000];

/** @typedef {import("podstripe").CreateStep["topics"][number]} TopicStep */
/** @typedef {import("./index.js").TopicOutcome} Outcome */

export class Creator {
  /**
   * The outcomes of topics that the controller already has, although the broker that was read did not show them.
   *
   * @type {Outcome[]}
   */
  #taken = [];
  /** How long a quota has delayed the requests, in milliseconds. */
  throttledMillis = 0;

  /**
   * @param {import("./client.js").Client} client
   * @param {() => Promise<import("podstripe").CreateStep>} plan reads the cluster, and returns what is left to do
   * @param {((message: string) => void) | null | undefined} warn
   */
  constructor(client, plan, warn) {
    this.warn = warn;
    this.client = client;
    this.plan = plan;
  }

  /**
   * @param {readonly TopicStep[]} steps
   * @param {AbortSignal | null | undefined} signal
   */
  async perform(steps, signal) {
    /** @type {Outcome[]} */
    const outcomes = [];
    let stop;
    for (const step of steps) {
      if (signal?.aborted) stop = "the call was cancelled";
      const outcome = await this.#performTopic(step, stop, signal);
      // Each further request would probably wait for its time limit too.
      if (outcome.status === "unknown") stop = `the cluster did not respond for topic ${step.name}`;
      outcomes.push(outcome);
    }
    const changed = steps.findLast((_, at) => ["created", "grown"].includes(outcomes[at].status));
    if (changed) await poll(() => this.#isShown(changed));
    if (this.#taken.length > 0) await poll(() => this.#compareTaken());
    return outcomes;
  }

  /**
   * @param {TopicStep} step
   * @param {string | undefined} stop the reason for sending no more requests
   * @param {AbortSignal | null | undefined} signal
   * @returns {Promise<Outcome>}
   */
  async #performTopic({ name, actions, error }, stop, signal) {
    if (error !== undefined) return { name, status: "failed", error };
    if (actions.length === 0) return { name, status: "unchanged" };
    if (stop !== undefined) return { name, status: "failed", error: `not attempted, because ${stop}` };
    for (const action of actions) {
      try {
        await this.client.perform(action, this.#waiter(name, signal));
      } catch (cause) {
        const { kafkaCode, message } = cause instanceof ClusterError ? cause : { message: "the call was cancelled" };
        const rest = action === actions[0] ? "" : `; only ${action.partition} partitions are known to exist`;
        /** @type {Outcome} */
        const outcome = {
          name,
          status: kafkaCode && kafkaCode !== REQUEST_TIMED_OUT ? "failed" : "unknown",
          error: message + rest,
        };
        if (kafkaCode === TOPIC_EXISTS || kafkaCode === INVALID_PARTITIONS) this.#taken.push(outcome);
        return outcome;
      }
    }
    return { name, status: actions[0].kind === "createTopic" ? "created" : "grown" };
  }

  /**
   * Returns the function with which one request waits for the quota.
   *
   * @param {string} name
   * @param {AbortSignal | null | undefined} signal
   */
  #waiter(name, signal) {
    let waited = 0;
    return async (/** @type {number} */ millis) => {
      const pause = Math.max(millis, MIN_PAUSE);
      if (waited + pause > MAX_WAIT) throw kafkaError(millis > 0 ? QUOTA_EXCEEDED : REQUEST_TIMED_OUT);
      if (waited === 0) this.warn?.(`topic ${name} waits for the cluster's controller_mutation_rate quota`);
      await sleep(pause, undefined, { signal: signal ?? undefined });
      waited += pause;
      this.throttledMillis += pause;
    };
  }

  /**
   * Returns whether a broker shows a topic's new partitions. It then has all earlier changes too.
   *
   * @param {TopicStep} step
   */
  async #isShown({ name, actions }) {
    const count = (actions[0].partition ?? 0) + actions.reduce((sum, it) => sum + (it.assignment?.length ?? 0), 0);
    const [{ partitions }] = await this.client.describe([name]);
    return partitions.length >= count;
  }

  /** Reports a taken topic as unchanged if it is the placement's own, as after a retry. Returns whether all are shown. */
  async #compareTaken() {
    const steps = new Map((await this.plan()).topics.map((step) => [step.name, step]));
    this.#taken = this.#taken.filter((outcome) => {
      const step = steps.get(outcome.name);
      if (step?.actions.length === 0 && step.error === undefined) {
        outcome.status = "unchanged";
        delete outcome.error;
      }
      return step?.actions.length;
    });
    return this.#taken.length === 0;
  }
}

/**
 * Repeats a check for a few seconds. All requests are over by then, so an error only ends the wait.
 *
 * @param {() => Promise<boolean>} isDone
 */
async function poll(isDone) {
  for (const pause of PAUSES) {
    await sleep(pause);
    if (await isDone().catch(() => true)) return;
  }
}
