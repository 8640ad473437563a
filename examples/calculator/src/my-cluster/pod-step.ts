// Step 2: the canary brokers, the interval and the exempt topics.
import { html, nothing, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { brokersOf } from "../cluster.js";
import { checkbox } from "../controls/fields.js";
import type { Inventory } from "../analysis/inventory.js";
import type { Wrong } from "../controls/labels.js";
import type { Host } from "../mode.js";
import {
  definitions,
  exposureField,
  intervalField,
  intervalInWords,
  minIsrField,
  podField,
} from "../controls/rule-fields.js";
import type { Cluster } from "../state.js";
import { counted } from "../controls/words.js";
import "./list-field.js";

/** The number of brokers up to which each has a button. */
const MOST_BUTTONS = 200;

export function podStep(host: Host, inventory: Inventory, wrong: Wrong | undefined): TemplateResult {
  const { cluster } = host.asked;
  const { pod, exempt } = cluster;
  const change = (part: Partial<Cluster>): void => host.change(part);
  const brokers = brokersOf(inventory.brokers, cluster);
  const chosen = brokers.filter((broker) => broker.pod === pod).map(({ id }) => id);
  const choose = (ids: readonly number[]): void =>
    change({ canary: [...new Set(ids)].sort((left, right) => left - right) });
  const hasOtherPods = inventory.brokers.some((broker) => broker.pod && broker.pod !== pod);
  return html`<div class="halves">
    <section class="card" aria-labelledby="pod">
      <h2 id="pod">Choose the canary brokers</h2>
      <p class="faint">
        They get a new build first. The pod needs at least as many brokers as a partition has replicas.
      </p>
      ${brokers.length > MOST_BUTTONS ? nothing : brokerButtons(brokers, chosen, choose)}
      <list-field
        label="Or enter broker ids"
        placeholder="4, 5, 10-12"
        .value=${chosen.join(", ")}
        .accept=${(items: string[]) => choose(items.flatMap((item) => idsOf(item, brokers)))}
      ></list-field>
      <p role="status">${chosen.length === 0 ? "No broker is selected." : `In pod ${pod}: ${named(chosen)}`}</p>
      ${hasOtherPods ? podField(cluster, brokers, (part) => change({ ...part, canary: null })) : nothing}
    </section>
    <section class="card" aria-labelledby="rule">
      <h2 id="rule">Choose the canary partitions</h2>
      <div class="knobs">${intervalField(cluster, change, wrong)} ${exposureField(cluster, change)}</div>
      <p class="faint">${intervalInWords(cluster)}</p>
      <h2>Exempt topics</h2>
      <p class="faint">Exempt topics have no canary partitions and stay out of the canary pod.</p>
      <list-field
        label="Topic names, or prefixes that end in *"
        placeholder="payments, billing.*"
        .value=${[...exempt.topics, ...exempt.prefixes.map((prefix) => `${prefix}*`)].join(", ")}
        .accept=${(items: string[]) => change({ exempt: { ...exempt, ...exemptionsOf(items, inventory.topics) } })}
      ></list-field>
      ${checkbox("Exempt Kafka's internal topics, and so all coordinators", exempt.internal, (internal) =>
        change({ exempt: { ...exempt, internal } }),
      )}
      ${
        inventory.topicsWithoutMinIsr > 0 || inventory.topics.length === 0
          ? minIsrField("Min ISR of topics that do not show theirs", cluster, change, wrong)
          : nothing
      }
      ${definitions}
    </section>
  </div>`;
}

const named = (ids: readonly number[]): string =>
  ids.length > 12 ? counted(ids.length, "broker") : `broker${ids.length > 1 ? "s" : ""} ${ids.join(", ")}`;

/** Renders one row of buttons per rack. */
function brokerButtons(
  brokers: readonly Broker[],
  chosen: readonly number[],
  choose: (ids: number[]) => void,
): unknown {
  const racks = new Map<string, number[]>();
  for (const { id, rack } of brokers) racks.set(rack ?? "", [...(racks.get(rack ?? "") ?? []), id]);
  const button = (words: string, label: string, ids: readonly number[]): TemplateResult => {
    const isChosen = ids.every((id) => chosen.includes(id));
    const others = chosen.filter((id) => !ids.includes(id));
    return html`<button
      class="chip"
      aria-pressed=${isChosen}
      aria-label="${label} in the canary pod"
      @click=${() => choose(isChosen ? others : [...others, ...ids])}
    >
      ${words}
    </button>`;
  };
  return [...racks].map(
    ([rack, ids]) =>
      html`<div class="chips">
        ${rack === "" ? nothing : button(`rack ${rack}`, `rack ${rack}`, ids)}
        ${ids.map((id) => button(String(id), `broker ${id}`, [id]))}
      </div>`,
  );
}

/** Reads an id or a range. Throws unless both ends are brokers of the cluster. */
function idsOf(item: string, brokers: readonly Broker[]): number[] {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(item) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (!(from <= to)) throw new Error(`"${item}" is not a broker id or a range. Example: 4, 5, 10-12.`);
  const ids = brokers.map(({ id }) => id);
  const unknown = [from, to].find((id) => !ids.includes(id));
  if (unknown !== undefined) throw new Error(`The cluster has no broker ${unknown}. The selection is unchanged.`);
  return ids.filter((id) => id >= from && id <= to);
}

/** Throws if a name or a prefix matches no topic. */
function exemptionsOf(items: readonly string[], names: readonly string[]): { topics: string[]; prefixes: string[] } {
  const topics = items.filter((item) => !item.endsWith("*"));
  const prefixes = items.filter((item) => item.endsWith("*")).map((item) => item.slice(0, -1));
  const unknown = [
    ...topics.filter((topic) => !names.includes(topic)),
    ...prefixes
      .filter((prefix) => !prefix || !names.some((name) => name.startsWith(prefix)))
      .map((prefix) => `${prefix}*`),
  ];
  if (unknown.length > 0) throw new Error(`No topic matches ${unknown.join(", ")}. The exemptions are unchanged.`);
  return { topics, prefixes };
}
