// Selects brokers by id. The cluster's picture selects them by button.
import { html, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import "./list-field.js";

export function brokerIds(
  label: string,
  brokers: readonly Broker[],
  chosen: readonly number[],
  changed: (ids: number[]) => void,
  fault = "",
): TemplateResult {
  const accept = (items: string[]): void =>
    changed([...new Set(items.flatMap((item) => idsOf(item, brokers)))].sort((left, right) => left - right));
  return html`<list-field
    label=${label}
    fault=${fault}
    placeholder="4, 5, 10-12"
    .value=${chosen.join(", ")}
    .accept=${accept}
  ></list-field>`;
}

/** Reads an id or a range. Throws unless both ends are brokers of the cluster. */
function idsOf(item: string, brokers: readonly Broker[]): number[] {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(item) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (!(from <= to)) throw new Error(`"${item}" is not a broker id or a range.`);
  const ids = brokers.map(({ id }) => id);
  const unknown = [from, to].find((id) => !ids.includes(id));
  if (unknown !== undefined) throw new Error(`The cluster has no broker ${unknown}.`);
  return ids.filter((id) => id >= from && id <= to);
}
