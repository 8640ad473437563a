// What a source says of a replica: bits, as a picture may have millions of replicas.
import type { PartitionState } from "podstripe";

export const LEADER = 1;
/** The first replica, where nothing says who leads, unless it is known to be out of sync. */
export const PREFERRED = 64;
export const IN_ISR = 2;
export const NOT_IN_ISR = 4;
export const ADDING = 8;
export const REMOVING = 16;
/** Confluent's observers never join the ISR, so that it is no fault that they are not in it. */
export const OBSERVER = 32;

export function replicaOf({ leader, isr, adding, removing, observers, replicas }: PartitionState, id: number): number {
  const isObserver = observers?.includes(id);
  const mayLead = leader === undefined && id === replicas[0] && isr?.includes(id) !== false;
  return (
    (id === leader ? LEADER : mayLead ? PREFERRED : 0) |
    (isr?.includes(id) ? IN_ISR : isr && !isObserver ? NOT_IN_ISR : 0) |
    (adding?.includes(id) ? ADDING : 0) |
    (removing?.includes(id) ? REMOVING : 0) |
    (isObserver ? OBSERVER : 0)
  );
}

/** "is the leader, in the ISR, being removed". */
export function wordsOf(replica: number, isFirst: boolean): string {
  const role =
    replica & LEADER
      ? "the leader"
      : replica & PREFERRED
        ? "the preferred leader"
        : replica & OBSERVER
          ? "an observer"
          : "a follower";
  return [
    `is ${role}`,
    isFirst && !(replica & (LEADER | PREFERRED)) && "the preferred leader",
    replica & IN_ISR && "in the ISR",
    replica & NOT_IN_ISR && "not in the ISR",
    replica & ADDING && "being added",
    replica & REMOVING && "being removed",
  ]
    .filter(Boolean)
    .join(", ");
}
