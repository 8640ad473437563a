// The headlines that compare a cluster before and after several plans, or describe a failure.
import type { LeaderCanary, Overview, OverviewFigure, Share } from "podstripe";
import { figureOf } from "./totals.js";
import { plainCounted as counted } from "./words.js";

/** The partitions that a bad build on the canary can reach. `before` is absent if it is the same time, or unknown. */
export interface Exposed {
  before?: Share;
  now: Share;
  /** The size of the pod, if `before` is for the same brokers without a pod. */
  newPodSize?: number;
}

const differs = ({ before, now }: Exposed): boolean => before !== undefined && before.percent !== now.percent;

export function exposureHeadline(exposed: Exposed): string {
  const { before, now, newPodSize } = exposed;
  if (now.part === 0) return "The canary pod tests nothing, because it holds no partition.";
  const reach = `can reach ${now.percent}% of the partitions`;
  if (!differs(exposed)) return `A bad build on the canary brokers ${reach}.`;
  if (newPodSize !== undefined) {
    const today = `A bad build on ${counted(newPodSize, "broker")} can reach ${before?.percent}% of partitions today`;
    return `${today}, and ${now.percent}% with a canary pod.`;
  }
  return `With this canary pod, a bad build ${reach}, instead of ${before?.percent}% today.`;
}

export function exposureFigure(exposed: Exposed): OverviewFigure {
  const { before, now } = exposed;
  const figure = figureOf("exposure", `${now.percent}%`, `${now.part} of ${counted(now.whole, "partition")}`);
  return { ...figure, before: differs(exposed) ? `${before?.percent}%` : null };
}

/** A leader canary limits only what its broker leads, so its figure must not pass for the exposure of a pod. */
export const leaderCanaryFigure = ({ led, usuallyLed, hosted }: LeaderCanary): OverviewFigure => ({
  ...exposureFigure({ before: usuallyLed, now: led }),
  label: "led by the canary",
  detail: `it holds replicas of ${hosted.percent}%`,
});

export const leaderCanaryHeadline = ({ broker, led, usuallyLed, hosted }: LeaderCanary): string =>
  `A bad build on broker ${broker} leads ${led.percent}% of the partitions, instead of ${usuallyLed.percent}%. ` +
  `It still holds replicas of ${hosted.percent}%.`;

/**
 * Says whether anything goes offline or stops writing. `event` is a clause such as "rack a fails", and `overview` is
 * that of its blast radius.
 */
export function failureHeadline(event: string, { figures = [] }: Overview): string {
  const valueOf = (label: string): string | null => figures.find((it) => it.label === label)?.value ?? null;
  return `If ${event}, ${offlineClause(valueOf("offline"))}, and ${writesClause(valueOf("writes stopped"))}.`;
}

function offlineClause(value: string | null): string {
  if (value === null) return "it is unknown what goes offline";
  if (value === "0") return "nothing goes offline";
  return value === "1" ? "1 partition goes offline" : `${value} partitions go offline`;
}

function writesClause(value: string | null): string {
  if (value === null) return "it is unknown whether writes stop";
  if (value === "0") return "no writes stop";
  return `writes stop for ${value.replace("≥", "at least")} ${/^\D*1$/.test(value) ? "partition" : "partitions"}`;
}
