// Selects brokers by id. The cluster's picture selects them by button.
import { html, nothing, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { isDown } from "../cluster-map/bars.js";
import type { Cluster } from "../state.js";
import { named } from "../tasks/sentences.js";
import "./list-field.js";

export function brokerPicker(
  brokers: readonly Broker[],
  pod: string,
  change: (part: Partial<Cluster>) => void,
): TemplateResult {
  const chosen = brokers.filter((broker) => broker.pod === pod).map(({ id }) => id);
  const down = brokers.filter((broker) => broker.pod === pod && isDown(broker)).map(({ id }) => id);
  return html`${brokerIds(brokers, chosen, (canary) => change({ canary }))}
    <p role="status">${chosen.length === 0 ? "No broker is selected." : `In pod ${pod}: ${named(chosen)}`}</p>
    ${down.length > 0 ? html`<p class="fault" role="alert">Selected, but down: ${named(down)}.</p>` : nothing}`;
}

export function brokerIds(
  brokers: readonly Broker[],
  chosen: readonly number[],
  changed: (ids: number[]) => void,
): TemplateResult {
  const accept = (items: string[]): void =>
    changed([...new Set(items.flatMap((item) => idsOf(item, brokers)))].sort((left, right) => left - right));
  return html`<list-field
    label="Or enter broker ids"
    placeholder="4, 5, 10-12"
    .value=${chosen.join(", ")}
    .accept=${accept}
  ></list-field>`;
}

/** Reads an id or a range. Throws unless both ends are brokers of the cluster. */
function idsOf(item: string, brokers: readonly Broker[]): number[] {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(item) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (!(from <= to)) throw new Error(`"${item}" is not a broker id or a range. Example: 4, 5, 10-12.`);
  const ids = brokers.map(({ id }) => id);
  const unknown = [from, to].find((id) => !ids.includes(id));
  if (unknown !== undefined) throw new Error(`The cluster has no broker ${unknown}.`);
  return ids.filter((id) => id >= from && id <= to);
}
