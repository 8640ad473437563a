// The one sentence that answers.
import type { Share } from "podstripe";
import { ofPod, withoutBroken, type Outages } from "podstripe-elements/data";
import type { Placed } from "../analysis/placed.js";
import type { Reach } from "../analysis/reached.js";
import type { Judged } from "../state.js";

/** What is known of replicas and brokers; what follows may be of a moment before. */
export interface Known {
  setting: Judged;
  /** What the placer says of it, where it was placed. */
  placed?: Placed | undefined;
  reached?: (Reach & { setting: Judged }) | undefined;
  outages?: Outages;
}

/** How much the sentence speaks of. */
export function share({ setting, placed, reached }: Known): Share | undefined {
  if (setting.broken.length > 0) return reached?.broken?.offline;
  const exposure = placed?.topics[0].exposure.find(({ pod }) => pod === setting.pod);
  return exposure?.exposed ?? reached?.pods.find(({ name }) => name === setting.pod)?.hosted;
}

/** Undefined as long as it is not known. */
export function sentence(known: Known): string | undefined {
  const { setting, reached, outages } = known;
  if (setting.broken.length > 0) {
    const radius = reached?.setting.broken === setting.broken ? reached.broken : undefined;
    return radius ? withoutBroken(setting.broken, radius, outages) : undefined;
  }
  const reach = share(known);
  if (!reach) {
    return (
      reached &&
      `No broker is in pod ${setting.pod}. Select the canary brokers to see which partitions a bad build affects.`
    );
  }
  return ofPod(setting.pod, reach, outages);
}
