// Clusters to start from, and the steps in which the page explains what pods are for.
import type { Broker } from "podstripe";
import { clusterOf, withPods } from "../cluster.js";
import { EXAMPLE, type Setting } from "../state.js";

export interface Preset {
  name: string;
  setting: Setting;
}

const zones = (racks: string[], perRack: number, canaries: number): Broker[] => {
  const brokers = clusterOf(racks.length, perRack).map((broker) => ({
    ...broker,
    rack: racks[Math.floor(broker.id / perRack)] ?? null,
  }));
  return withPods(brokers, { perRack: canaries }, EXAMPLE.pod);
};

export const PRESETS: readonly Preset[] = [
  { name: "KIP-1095's example", setting: EXAMPLE },
  {
    name: "3 zones of 10 brokers",
    setting: { ...EXAMPLE, brokers: zones(["zone-a", "zone-b", "zone-c"], 10, 1), partitions: 120, interval: 20 },
  },
  {
    name: "Stretched over 2 data centres",
    setting: {
      ...{ ...EXAMPLE, brokers: zones(["dc-1", "dc-2"], 6, 2), partitions: 60 },
      ...{ replicationFactor: 4, minIsr: 3 },
    },
  },
  {
    name: "1 zone for development",
    setting: {
      ...{ ...EXAMPLE, brokers: withPods(clusterOf(0, 3), { perRack: 1 }, EXAMPLE.pod), partitions: 12 },
      ...{ replicationFactor: 1, minIsr: 1, interval: 6 },
    },
  },
];

export interface Step extends Preset {
  words: string;
}

/** KIP-1095's example, without pods, with pods, and with its rule. */
export const STEPS: readonly Step[] = [
  {
    name: "Without pods",
    words:
      "A topic's replicas are spread over all brokers. A bad build on one broker affects partitions across the " +
      "topic. Here broker 4 is down; click a broker in the diagram to fail or restore it.",
    setting: { ...EXAMPLE, brokers: EXAMPLE.brokers.map(({ id }) => ({ id })), interval: 0, broken: [4] },
  },
  {
    name: "With a canary pod",
    words:
      "A pod is a set of brokers that are deployed together. Brokers 4, 5 and 6 form the canary pod, which is deployed " +
      "first. This alone isolates nothing, because nearly every partition has a replica there.",
    setting: { ...EXAMPLE, interval: 0 },
  },
  {
    name: "With canary partitions",
    words:
      "With an interval of 10, every 10th partition is a canary partition: all its replicas are in the canary pod, and " +
      "no other partition has one there. A bad build affects only the canary partitions.",
    setting: EXAMPLE,
  },
];

/** Whether a setting is one of these, whatever was broken since. */
export function isSetting(own: Setting, other: Setting): boolean {
  const keyOf = (setting: Setting): string =>
    JSON.stringify(Object.keys(EXAMPLE).map((name) => (name === "broken" ? null : setting[name as keyof Setting])));
  return keyOf(own) === keyOf(other);
}
