// @ts-check
// Reads the subscriptions of classic groups, which both clients return as bytes.

/** The probe's own groups start with this. */
const PROBE_TOPIC = "__podstripe_probe";

/** @param {{ groupId: string, protocolType: string, groupState?: string }} group */
export const mayConsume = ({ groupId, protocolType, groupState = "" }) =>
  protocolType === "consumer" && !["Empty", "Dead"].includes(groupState) && !groupId.startsWith(PROBE_TOPIC);

/**
 * Returns a classic group, or nothing if it has no members or does not show their topics.
 *
 * @param {string} id
 * @param {string} state
 * @param {{ memberMetadata: Buffer }[]} members
 * @param {(why: string) => void} lacks
 * @returns {import("podstripe").GroupLike[]}
 */
export function classicGroup(id, state, members, lacks) {
  if (members.length === 0) return [];
  try {
    const all = members.map(({ memberMetadata }) => subscriptionOf(memberMetadata));
    const topics = [...new Set(all.flatMap((it) => it.topics))];
    return [{ id, type: "classic", topics, clientRack: all.some(({ hasRack }) => hasRack) }];
  } catch {
    // Kafka leaves the subscriptions out while the group rebalances.
    lacks(`${id} does not show its topics in state ${state}`);
    return [];
  }
}

/**
 * Decodes a `ConsumerProtocolSubscription`.
 *
 * @param {Buffer} bytes
 */
function subscriptionOf(bytes) {
  let at = 0;
  /** @param {number} length */
  const take = (length) => {
    if (at + length > bytes.length) throw new RangeError("the subscription is truncated");
    return bytes.subarray(at, (at += Math.max(0, length)));
  };
  const [int16, int32] = [() => take(2).readInt16BE(), () => take(4).readInt32BE()];
  const text = () => take(int16()).toString();
  /** @type {<Item>(item: () => Item) => Item[]} */
  const list = (item) => Array.from({ length: Math.min(int32(), bytes.length) }, item);
  const [version, topics] = [int16(), list(text)];
  if (version < 3) return { topics, hasRack: false };
  // The user data, the owned partitions and the generation come before the rack.
  take(int32());
  list(() => [text(), list(int32)]);
  int32();
  return { topics, hasRack: text() !== "" };
}
