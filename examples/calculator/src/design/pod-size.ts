import type { Broker } from "podstripe";

/** So many brokers for a pod, evenly over the racks; those that are in it come first. */
export function membersOf(brokers: readonly Broker[], pod: string, size: number): number[] {
  const taken = new Map<string, number>();
  return [...brokers]
    .sort((left, right) => Number(right.pod === pod) - Number(left.pod === pod))
    .map(({ id, rack }) => {
      const place = taken.get(rack ?? "") ?? 0;
      taken.set(rack ?? "", place + 1);
      return { id, place };
    })
    .sort((left, right) => left.place - right.place)
    .slice(0, size)
    .map(({ id }) => id);
}
