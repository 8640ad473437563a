// Connects <podstripe-plan> to the task: which result it shows, and what selecting a broker does.
import { html, nothing, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { memo } from "podstripe-elements/data";
import "podstripe-elements/plan";
import type { BrokerDetail, PlanResult } from "podstripe-elements/plan";
import type { Inventory } from "../analysis/inventory.js";
import { brokersOf, membersOf } from "../cluster.js";
import type { Host } from "../mode.js";
import { taskOf, type Cluster } from "../state.js";
import { createsPartitions } from "../tasks/task.js";
import type { Queries } from "./queries.js";

/** The tasks that take brokers. */
const PURPOSES = {
  drain: { label: "to drain", hint: "Select the brokers to drain.", action: "Drain it" },
  isolate: { label: "in the canary pod", hint: "Select brokers for the canary pod.", action: "Put it in the pod" },
};
type Purpose = keyof typeof PURPOSES;

/** A broker that holds replicas but is not listed is down. */
const drawnBrokers = memo(({ brokers, unlistedBrokers }: Inventory, canary: number[] | null, pod: string): Broker[] => {
  const missing = unlistedBrokers.filter((id) => !brokers.some((broker) => broker.id === id));
  const all = [...brokersOf(brokers, { canary, pod }), ...missing.map((id) => ({ id, fenced: true }))];
  return all.sort((left, right) => left.id - right.id);
});

/** No planner runs on a cluster without topics, but its load is known. */
const withoutLoad = memo((brokers: Broker[]): PlanResult => ({
  load: brokers.map(({ id }) => ({ broker: id, rack: null, pod: null, leaders: 0, replicas: 0 })),
}));

export class BrokerPicture {
  /** The broker whose figures are shown. */
  private inspected: number | undefined;

  constructor(
    private readonly host: Host,
    private readonly asks: Queries,
  ) {}

  /** `step` is the step on screen. The first one shows no plan. */
  render(inventory: Inventory, step: Cluster["step"]): TemplateResult {
    const { host, asks } = this;
    const { cluster } = host.asked;
    const { pod } = cluster;
    const task = taskOf(cluster);
    const kind = step === "load" ? undefined : task.kind;
    // In the form of a task, a click selects a broker for it. Elsewhere, a click offers both tasks.
    const purpose = step === "pod" && (kind === "drain" || kind === "isolate") ? kind : undefined;
    const brokers = drawnBrokers(inventory, cluster.canary, pod);
    const query = createsPartitions(task) ? asks.created : asks.effect;
    const hasPlan = kind !== undefined && !query.fault && !host.isIncomplete;
    const effect = hasPlan && asks.effect.answer?.summary ? asks.effect.answer : asks.usage.answer;
    const isEmpty = inventory.listsTopics && inventory.partitions === 0;
    const chosen = {
      drain: kind === "drain" ? task.brokers : [],
      isolate: membersOf(brokers, { pod, canary: null }),
    };

    const toggle = (target: Purpose, id: number): void => {
      const shown = chosen[target];
      const ids = shown.includes(id) ? shown.filter((other) => other !== id) : [...shown, id];
      ids.sort((left, right) => left - right);
      host.change({
        ...(!purpose && { step: "pod", as: "current", broken: [] }),
        ...(target === "isolate" && { canary: ids }),
        task: { ...task, kind: target, ...(target === "drain" && { brokers: ids }) },
      });
    };
    const action = (target: Purpose): unknown => {
      const id = this.inspected;
      if (purpose || id === undefined || chosen[target].includes(id)) return nothing;
      const clicked = ({ currentTarget }: Event): void => {
        // This button disappears, so the focus returns to its broker.
        (currentTarget as HTMLElement).parentElement?.focus();
        toggle(target, id);
      };
      return html`<button slot="actions" class="plain" @click=${clicked}>${PURPOSES[target].action}</button>`;
    };
    const hint = purpose ? PURPOSES[purpose].hint : "Select a broker to see its figures, or to plan for it.";
    return html`<podstripe-plan
      class="card ${hasPlan && query.isStale ? "old" : ""}"
      role="region"
      aria-label="Cluster"
      only="brokers"
      group-by="rack"
      .result=${isEmpty ? withoutLoad(brokers) : effect?.result}
      .brokers=${brokers}
      .placement=${hasPlan ? asks.created.answer : undefined}
      .pod=${pod}
      .selected=${purpose && chosen[purpose]}
      .selectedLabel=${purpose && PURPOSES[purpose].label}
      @selected=${({ detail }: CustomEvent<BrokerDetail>) => purpose && toggle(purpose, detail.broker)}
      @inspected=${this.inspect}
    >
      <span slot="hint">${hint}</span>${action("drain")}${action("isolate")}
    </podstripe-plan>`;
  }

  private readonly inspect = ({ detail }: CustomEvent<BrokerDetail>): void => {
    this.inspected = detail.broker;
    this.host.requestUpdate();
  };
}
