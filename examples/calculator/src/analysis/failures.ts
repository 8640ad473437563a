// What the failure of the canary pod or of a rack does, before and after a plan. Runs in a worker.
import type { Plan, Radius, Share } from "podstripe";
import { afterPlan, type Subject } from "./subject.js";

export interface Change {
  before: number;
  after: number;
}

/** Numbers of partitions. */
export type Failure = Record<"offline" | "belowMinIsr", Change>;

export interface Failures {
  /** Null if no broker is in the canary pod. */
  pod: Failure | null;
  /** The highest figures among the racks, or null if no rack is known. */
  rack: Failure | null;
  /** The partitions with a replica in the canary pod, or null if it has no broker. */
  exposed: Record<keyof Change, Share> | null;
}

type Kind = "pod" | "rack";

/** The figures are those of the blast radius table, in the views of the current assignment and of the result. */
export function failuresOf(subject: Subject, plan: Plan): Failures {
  const [before, after] = [radii(subject), radii(afterPlan(subject, plan))];
  const failure = (kind: Kind): Failure | null => {
    const change = (name: keyof Failure): Change => ({
      before: Math.max(...before[kind].map((radius) => radius[name].part)),
      after: Math.max(...after[kind].map((radius) => radius[name].part)),
    });
    return before[kind].length === 0 ? null : { offline: change("offline"), belowMinIsr: change("belowMinIsr") };
  };
  const [[today], [planned]] = [before.pod, after.pod];
  const exposed = today && planned ? { before: today.hosted, after: planned.hosted } : null;
  return { pod: failure("pod"), rack: failure("rack"), exposed };
}

function radii({ model, settings, canary }: Subject): Record<Kind, Radius[]> {
  const { pods, racks } = model.blastRadius({ ...settings, whatIf: { intervals: [], podSizes: [] } });
  return {
    pod: pods.filter(({ name }) => name === canary.pod),
    rack: racks.filter(({ name }) => name !== null),
  };
}
