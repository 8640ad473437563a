// How many partitions a rule confines to the canary pod, whether they are there yet or not.
import { blastRadius, type BlastRadiusRequest } from "podstripe";

export interface Isolated {
  part: number;
  whole: number;
}

export function isolatedOf(request: BlastRadiusRequest): Isolated {
  const { partitions } = blastRadius({ ...request, whatIf: { intervals: [], podSizes: [] }, listPartitions: true });
  const pods = partitions.flatMap((topic) => topic.pods);
  return { part: pods.filter((pod) => pod !== null).length, whole: pods.length };
}
