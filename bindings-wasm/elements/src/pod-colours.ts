// The colour of each pod. The canary pod has that of canary partitions in the diagram.
import type { Broker } from "podstripe";

/** These are distinct on light and dark backgrounds, also with red-green colour blindness. */
const OTHERS = ["#8a8f98", "#d98200", "#2a9d8f", "#a463f2", "#c2415b", "#7a9c1f", "#9c6b4e"];

export const NO_POD = "no pod";

export interface PodColours {
  domain: string[];
  range: string[];
}

export function podColours(brokers: readonly Broker[], canary: string): PodColours {
  const pods = new Set(brokers.map(({ pod }) => pod ?? NO_POD));
  const domain = [...pods].sort((left, right) => Number(right === canary) - Number(left === canary));
  let next = 0;
  const range = domain.map((pod) => (pod === canary ? "var(--accent)" : (OTHERS[next++ % OTHERS.length] ?? "gray")));
  return { domain, range };
}
