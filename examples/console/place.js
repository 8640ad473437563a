// @ts-check

/**
 * Places the topic of the form. The page previews with this function, and the server creates with it.
 *
 * @param {Pick<import("podstripe/create").Cluster, "place">} cluster
 * @param {Record<string, unknown>} form
 */
export function placeTopic(cluster, { name, partitions, replicationFactor, policy, seed }) {
  const counts = { partitions: Number(partitions), replicationFactor: Number(replicationFactor) };
  if (counts.partitions > 1000) throw new RangeError("This console creates at most 1000 partitions.");
  const topic = { name: String(name ?? ""), ...counts, configs: { "cleanup.policy": String(policy) } };
  return cluster.place([topic], { balance: true, seed: String(seed) });
}
