// A colour for each pod, the same in every chart: the canary pod's is that of canary partitions in the picture.
import type { Broker } from "podstripe";

/** Told apart on light and on dark ground, by those too who see no red or no green. */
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
