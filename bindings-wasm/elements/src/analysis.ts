// Asks podstripe for the blast radius of the selected pod or the failed brokers.
import type { Broker, Settings, TopicConditions } from "podstripe";
import { defaultEngine } from "./engine.js";
import { reachOf } from "./reach.js";
import { isolatedPodOf, type Assignment } from "./rows.js";
import { ofPod, outagesOf, withoutBroken } from "./sentence.js";
import type { Properties } from "./view.js";

export interface Subject {
  current: Assignment;
  brokers: readonly Broker[];
  settings: Settings | undefined;
}

export interface Analysis {
  /** Describes the failure, or else the pod. Empty if there is neither. */
  sentence: string;
  topics: readonly TopicConditions[];
}

/** Returns the pod that the summary describes, or "" if there is none. */
export function podOf({ current, brokers, settings }: Subject, selected: string): string {
  const isolated = isolatedPodOf(current);
  return selected || (settings?.rules[0]?.pod ?? brokers.find((broker) => broker.pod === isolated)?.pod ?? "");
}

export async function analyse(subject: Subject, properties: Properties): Promise<Analysis> {
  const { current, brokers, settings } = subject;
  const { interval, exempt, minIsr, broken } = properties;
  const engine = properties.engine ?? defaultEngine;
  const pod = podOf(subject, properties.pod);
  const rules = interval === 0 && settings?.rules.length ? { rules: settings.rules } : undefined;
  const answer = await engine.blastRadius({
    brokers: brokers.length > 0 ? brokers : null,
    current,
    brokerIds: broken.length > 0 ? broken : null,
    minInsyncReplicas: minIsr ?? settings?.minInsyncReplicas ?? null,
    rackAware: settings?.rackAware ?? null,
    ...(rules ?? (pod === "" ? {} : { canary: { pod, interval, exempt } })),
    whatIf: { intervals: [], podSizes: [] },
    listPartitions: true,
  });
  const reach = reachOf(answer);
  const hosted = reach.pods.find(({ name }) => name === pod)?.hosted;
  // A rule may name an unknown pod, but a selection may not: the error lists the pods and suggests the nearest.
  if (pod !== "" && !hosted) await engine.blastRadius({ brokers, current, pod });
  const topics = answer.partitions;
  if (reach.broken) return { topics, sentence: withoutBroken(broken, reach.broken, outagesOf(topics)) };
  return { topics, sentence: hosted ? ofPod(pod, hosted, outagesOf(topics)) : "" };
}
