// Selects brokers by button or by id.
import { html, nothing, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { counted } from "../controls/words.js";
import type { Cluster } from "../state.js";
import "./list-field.js";

/** The number of brokers up to which each has a button. */
const MOST_BUTTONS = 200;

type Choose = (ids: readonly number[]) => void;

export function brokerPicker(
  brokers: readonly Broker[],
  pod: string,
  change: (part: Partial<Cluster>) => void,
): TemplateResult {
  const chosen = brokers.filter((broker) => broker.pod === pod).map(({ id }) => id);
  const down = brokers.filter((broker) => broker.pod === pod && isDown(broker)).map(({ id }) => id);
  return html`${brokerFields(brokers, chosen, "in the canary pod", (canary) => change({ canary }))}
    <p role="status">${chosen.length === 0 ? "No broker is selected." : `In pod ${pod}: ${named(chosen)}`}</p>
    ${down.length > 0 ? html`<p class="fault" role="alert">Selected, but down: ${named(down)}.</p>` : nothing}`;
}

/** `purpose` completes the label of each button, as in "broker 4 to drain". */
export function brokerFields(
  brokers: readonly Broker[],
  chosen: readonly number[],
  purpose: string,
  changed: (ids: number[]) => void,
): TemplateResult {
  const choose: Choose = (ids) => changed([...new Set(ids)].sort((left, right) => left - right));
  return html`${brokers.length > MOST_BUTTONS ? nothing : brokerButtons(brokers, chosen, purpose, choose)}
    <list-field
      label="Or enter broker ids"
      placeholder="4, 5, 10-12"
      .value=${chosen.join(", ")}
      .accept=${(items: string[]) => choose(items.flatMap((item) => idsOf(item, brokers)))}
    ></list-field>`;
}

export const named = (ids: readonly number[]): string =>
  ids.length > 12 ? counted(ids.length, "broker") : `broker${ids.length > 1 ? "s" : ""} ${ids.join(", ")}`;

const isDown = ({ fenced, inControlledShutdown }: Broker): boolean => Boolean(fenced || inControlledShutdown);

/** Renders one row of buttons per rack. A rack has no button, because a pod should span the racks. */
function brokerButtons(
  brokers: readonly Broker[],
  chosen: readonly number[],
  purpose: string,
  choose: Choose,
): TemplateResult[] {
  const racks = new Map<string, Broker[]>();
  for (const broker of brokers) racks.set(broker.rack ?? "", [...(racks.get(broker.rack ?? "") ?? []), broker]);
  const button = (broker: Broker): TemplateResult => {
    const { id } = broker;
    const words = isDown(broker) ? `${id} down` : String(id);
    return html`<button
      class="chip ${isDown(broker) ? "down" : ""}"
      aria-pressed=${chosen.includes(id)}
      aria-label="broker ${words} ${purpose}"
      @click=${() => choose(chosen.includes(id) ? chosen.filter((other) => other !== id) : [...chosen, id])}
    >
      ${words}
    </button>`;
  };
  return [...racks].map(
    ([rack, members]) =>
      html`<div class="chips" role="group" aria-label=${rack === "" ? "Brokers" : `Rack ${rack}`}>
        ${rack === "" ? nothing : html`<span class="faint">rack ${rack}</span>`} ${members.map(button)}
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
