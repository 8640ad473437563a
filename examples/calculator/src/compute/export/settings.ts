// The files that give the command a cluster's pods and rule.
import { PlacementError, type Cluster } from "podstripe";
import { rackOption } from "../steps/step.js";

/** The files that `podstripe recommend --write` creates, by name. */
export type Settings = Record<"pods.json" | "podstripe.toml", string>;

/** Returns undefined if the cluster has no rule, or rules that the settings cannot express. */
export function settingsOf(cluster: Cluster): Settings | undefined {
  if (cluster.rules.length !== 1) return undefined;
  try {
    // Without topics, this describes the current pod and plans nothing.
    const options = { current: [], ...rackOption(cluster) };
    const { current } = cluster.recommend(options);
    if (!current) return undefined;
    return { "pods.json": current.podsJson, "podstripe.toml": current.settingsToml + otherSettingsOf(cluster) };
  } catch (fault) {
    if (fault instanceof PlacementError && fault.code !== "INTERNAL_ERROR") return undefined;
    throw fault;
  }
}

/** Returns the settings besides the rule. The exported file takes the place of the user's own, so it must keep them. */
function otherSettingsOf({ summary: { settings } }: Cluster): string {
  const { minInsyncReplicas, retiring, demoted } = settings ?? {};
  return Object.entries({ "min-insync-replicas": minInsyncReplicas, retiring, demoted })
    .map(([name, value]) => (value ? `${name} = ${JSON.stringify(value)}\n` : ""))
    .join("");
}
