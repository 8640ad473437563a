// How many partitions a rule confines to the canary pod, whether they are there yet or not.
import type { BlastRadiusRequest, Cluster, OptionsOf } from "podstripe";

export interface Isolated {
  part: number;
  whole: number;
}

export function isolatedIn({ model, settings }: { model: Cluster; settings: OptionsOf<BlastRadiusRequest> }): Isolated {
  const { partitions } = model.blastRadius({
    ...settings,
    whatIf: { intervals: [], podSizes: [] },
    listPartitions: true,
  });
  const pods = partitions.flatMap((topic) => topic.pods);
  return { part: pods.filter((pod) => pod !== null).length, whole: pods.length };
}
