// The plan with the fewest moves that brings topics under the rule.
import { PlacementError, isolate } from "podstripe";
import type { Broker, Reassigned, TopicState } from "podstripe";
import { memo } from "../../../bindings-wasm/elements/src/memo.js";
import type { PlanOptions } from "./state.js";
import type { Subject } from "./subject.js";

export type Fewest = Pick<Reassigned, "plan" | "rollback" | "findings" | "remaining"> & {
  summary?: Reassigned["summary"];
  /** Whether replicas of one partition may come to share a rack, as nobody said in which the brokers are. */
  withoutRacks: boolean;
};

export const fewestMoves = (
  { brokers, topics, canary: { pod, interval }, sizes }: Subject,
  { partial, internalTopics }: PlanOptions,
): Fewest => made(brokers, topics, pod, interval, sizes, partial, internalTopics);

const NOTHING: Reassigned["plan"] = { version: 1, partitions: [] };

/** The picture, the costs and the commands are about the same one. */
const made = memo(
  (
    brokers: Broker[],
    current: TopicState[],
    pod: string,
    interval: number,
    sizes: string,
    partial: boolean,
    internalTopics: boolean,
  ): Fewest => {
    // Without a rule nothing has to move.
    if (interval === 0) return { plan: NOTHING, rollback: NOTHING, findings: [], remaining: 0, withoutRacks: false };
    const canary = { pod, interval };
    const request = { brokers, current, canary, logDirs: sizes === "" ? null : sizes, partial, internalTopics };
    try {
      return { ...isolate({ ...request, requireRacks: true }), withoutRacks: false };
    } catch (fault) {
      if (!(fault instanceof PlacementError) || !fault.code.startsWith("RACKS_")) throw fault;
      return { ...isolate(request), withoutRacks: true };
    }
  },
);
