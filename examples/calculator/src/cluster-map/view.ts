// Connects the cluster's picture to the task: which figures it shows, and what selecting a broker does.
import { html, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { memo } from "podstripe-elements/data";
import type { Inventory } from "../analysis/inventory.js";
import { brokersOf, membersOf } from "../cluster.js";
import type { Host } from "../mode.js";
import type { Queries } from "../my-cluster/queries.js";
import { taskOf, type Cluster } from "../state.js";
import { createsPartitions } from "../tasks/task.js";
import { chartOf } from "./bars.js";
import "./cluster-map.js";
import type { Picked } from "./cluster-map.js";

const chart = memo(chartOf);

/** A broker that holds replicas but is not listed is down. */
const drawnBrokers = memo(({ brokers, unlistedBrokers }: Inventory, canary: number[] | null, pod: string): Broker[] => {
  const missing = unlistedBrokers.filter((id) => !brokers.some((broker) => broker.id === id));
  const all = [...brokersOf(brokers, { canary, pod }), ...missing.map((id) => ({ id, fenced: true }))];
  return all.sort((left, right) => left.id - right.id);
});

/** `step` is the step on screen. The first one shows no plan. */
export function clusterMap(host: Host, asks: Queries, inventory: Inventory, step: Cluster["step"]): TemplateResult {
  const { cluster } = host.asked;
  const task = taskOf(cluster);
  const kind = step === "load" ? undefined : task.kind;
  const purpose = step === "pod" && (kind === "drain" || kind === "isolate") ? kind : undefined;
  const { pod } = cluster;
  const brokers = drawnBrokers(inventory, cluster.canary, pod);
  const query = createsPartitions(task) ? asks.created : asks.effect;
  const hasPlan = kind !== undefined && !query.fault && !host.isIncomplete;
  const effect = hasPlan && asks.effect.answer?.summary ? asks.effect.answer : asks.usage.answer;
  const isEmpty = inventory.listsTopics && inventory.partitions === 0;

  const pick = ({ detail: { purpose: chosen, id } }: CustomEvent<Picked>): void => {
    // Outside its form, a task starts from the selection that the picture shows.
    const shown =
      chosen === "isolate" ? membersOf(brokers, { pod, canary: null }) : kind === "drain" ? task.brokers : [];
    const ids = shown.includes(id) ? shown.filter((other) => other !== id) : [...shown, id];
    ids.sort((left, right) => left - right);
    host.change({
      ...(!purpose && { step: "pod", as: "current", broken: [] }),
      ...(chosen === "isolate" && { canary: ids }),
      task: { ...task, kind: chosen, ...(chosen === "drain" && { brokers: ids }) },
    });
  };
  return html`<cluster-map
    class="card ${hasPlan && query.isStale ? "old" : ""}"
    role="region"
    aria-label="Cluster"
    .chart=${chart(brokers, effect, hasPlan ? asks.created.answer?.load : undefined, isEmpty)}
    .pod=${pod}
    .purpose=${purpose}
    .drained=${kind === "drain" ? task.brokers : undefined}
    @picked=${pick}
  ></cluster-map>`;
}
