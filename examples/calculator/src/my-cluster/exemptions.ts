// Which exemptions a recommendation uses.
import type { Cluster } from "../state.js";

type Exempt = Cluster["exempt"];

/** Returns undefined, for podstripe's defaults, until the user has selected a pod or exempted a topic. */
export function ownExemptions({ canary, exempt }: Cluster): Exempt | undefined {
  const hasAny = exempt.internal || exempt.topics.length + exempt.prefixes.length > 0;
  return canary !== null || hasAny ? exempt : undefined;
}

/** Equal exemptions have the same key. */
export const keyOf = ({ topics, prefixes, internal }: Exempt): string =>
  JSON.stringify([[...topics].sort(), [...prefixes].sort(), internal]);
