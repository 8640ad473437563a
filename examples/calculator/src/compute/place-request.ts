// The request that places a design's topics. Both workers use it, so it imports no module of podstripe.
import type { Broker, Canary, PlaceRequest } from "podstripe";
import { topicsOf, type Design } from "../state/design.js";

export const placeRequestOf = (design: Design, brokers: readonly Broker[], canary: Canary | null): PlaceRequest => ({
  brokers,
  topics: topicsOf(design).map(({ name, partitions, replicationFactor }) => ({ name, partitions, replicationFactor })),
  canary,
  seed: design.seed,
  spread: design.spread,
  // A design may have no racks.
  requireRacks: false,
});

/** Returns the brokers with exactly `members` in the pod. The others keep any other pod that they have. */
export function withMembers(brokers: readonly Broker[], pod: string, members: readonly number[]): Broker[] {
  const chosen = new Set(members);
  const rest = pod === "stable" ? "other" : "stable";
  return brokers.map((broker) => {
    const own = broker.pod && broker.pod !== pod ? broker.pod : rest;
    return { ...broker, pod: chosen.has(broker.id) ? pod : own };
  });
}
