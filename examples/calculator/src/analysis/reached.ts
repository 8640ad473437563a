// What follows from a placement: what each set of brokers can hurt, and what to look out for.
import { blastRadius, preflight } from "podstripe";
import type { BlastRadius, BlastRadiusRequest, CurrentLike, FlatPlacement } from "podstripe";
import { reachOf as reachIn, type Reach } from "podstripe-elements/data";
import { pick, type Checked } from "./checked.js";
import { ruleOf } from "./request.js";
import type { Setting } from "../state.js";

export type { Reach };

export interface Reached extends Reach, Pick<BlastRadius, "whatIf" | "partitions"> {
  preflight: Checked;
}

export function reached({ setting, placement }: { setting: Setting; placement: FlatPlacement }): Reached {
  const { brokers, topic, partitions, replicationFactor, interval } = setting;
  const reach = reachOf(setting, placement, {
    intervals: [...new Set(interval > 1 ? [...INTERVALS, interval] : INTERVALS)].sort((left, right) => left - right),
    podSizes: podSizes(brokers.length, brokers.filter(({ pod }) => pod === setting.pod).length),
  });
  const topics = [{ name: topic, partitions, replicationFactor }];
  return { ...reach, preflight: pick(preflight({ brokers, ...ruleOf(setting), topics, internalTopics: false })) };
}

/** What brokers can hurt of any topics, and what other intervals and pod sizes would make of it. */
export function reachOf(
  setting: Setting,
  current: CurrentLike,
  whatIf: NonNullable<BlastRadiusRequest["whatIf"]> = { intervals: [], podSizes: [] },
): Omit<Reached, "preflight"> {
  const { brokers, broken: brokerIds, minIsr } = setting;
  const radius = blastRadius({
    brokers,
    ...ruleOf(setting),
    current,
    brokerIds: brokerIds.length > 0 ? brokerIds : null,
    minInsyncReplicas: minIsr,
    whatIf,
    listPartitions: true,
  });
  return { ...reachIn(radius), partitions: radius.partitions, whatIf: radius.whatIf };
}

/** The intervals to compare. */
const INTERVALS = [2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30, 50];
/** How many pod sizes are compared. */
const MOST_SIZES = 8;

/** Pod sizes to compare, evenly from one broker to half of them, and the one that is. */
function podSizes(brokers: number, own: number): number[] {
  const most = Math.max(1, Math.floor(brokers / 2));
  const steps = Math.min(most, MOST_SIZES);
  const sizes = Array.from({ length: steps }, (_, at) => Math.max(1, Math.round(((at + 1) * most) / steps)));
  return [...new Set([...sizes, own])].filter((size) => size > 0 && size < brokers).sort((left, right) => left - right);
}
