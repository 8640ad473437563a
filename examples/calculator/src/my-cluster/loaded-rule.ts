// The rule that the input has, and how the page's selection relates to it.
import type { Inventory } from "../analysis/inventory.js";
import { membersOf } from "../cluster.js";
import { EMPTY, type Cluster } from "../state.js";
import { keyOf } from "./exemptions.js";

type Selection = Pick<Cluster, "pod" | "interval" | "exempt" | "canary">;

/** Returns the selection that equals the input's rule. The page can express only a single canary rule. */
function loadedSelection({ rules: [rule, other] }: Inventory): Selection | undefined {
  if (!rule?.interval || other) return undefined;
  return { pod: rule.pod, interval: rule.interval, exempt: rule.exempt ?? EMPTY.exempt, canary: null };
}

/** Returns the change that puts the input's rules in force, or undefined if it has none. */
export function loadedRule(inventory: Inventory): Partial<Selection> | undefined {
  const [first] = inventory.rules;
  return loadedSelection(inventory) ?? (first && { pod: first.pod, canary: null });
}

/** Returns whether the selection is the input's rule, on the input's pod. Other rules apply until brokers are selected. */
export function followsRule(cluster: Cluster, inventory: Inventory): boolean {
  const loaded = loadedSelection(inventory);
  if (!loaded) return inventory.rules.length > 0 && cluster.canary === null;
  const key = (own: Selection): string =>
    JSON.stringify([own.pod, own.interval, keyOf(own.exempt), membersOf(inventory.brokers, own)]);
  return key(loaded) === key(cluster);
}

/** Returns where the rule of every task comes from. */
export function ruleSource(cluster: Cluster, inventory: Inventory): "none" | "loaded" | "selected" {
  if (inventory.rules.length > 0) return followsRule(cluster, inventory) ? "loaded" : "selected";
  const hasPod = cluster.canary !== null || membersOf(inventory.brokers, cluster).length > 0;
  return hasPod && cluster.interval !== 0 ? "selected" : "none";
}

/** Returns whether the input's rules apply, and are more than the fields of the rule can express. */
export const hasFixedRules = (cluster: Cluster, inventory: Inventory): boolean =>
  !loadedSelection(inventory) && followsRule(cluster, inventory);

/** Inputs with the same pods and rules have the same key. */
export const settingsKey = ({ rules, brokers }: Inventory): string =>
  JSON.stringify([rules, brokers.flatMap(({ id, pod }) => (pod ? [id, pod] : []))]);
