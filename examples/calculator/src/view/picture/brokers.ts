// The picture of the brokers, and what can be done with those that are selected in it.
import { html, nothing, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { memo } from "podstripe-elements/data";
import "podstripe-elements/plan";
import type { BrokerDetail, GroupDetail } from "podstripe-elements/plan";
import type { Picture } from "../../compute/answers/picture.js";
import { newChange } from "../../state/changes.js";
import { toggled, withChangeEdited, withView } from "../../state/edits.js";
import { brokersNamed, capitalized } from "../../words.js";
import { addChange } from "../changes/list.js";
import type { Page } from "../page.js";

/** A broker that holds replicas but is not listed is down. */
const drawnBrokers = memo(({ brokers, load }: Picture): Broker[] => {
  const known = new Set(brokers.map(({ id }) => id));
  const missing = load?.load?.filter(({ broker }) => !known.has(broker)) ?? [];
  return [...brokers, ...missing.map(({ broker }) => ({ id: broker, fenced: true }))];
});

export function brokerPicture(page: Page, picture: Picture): TemplateResult {
  const { state, ui } = page;
  const open = state.changes[ui.open ?? -1];
  // While the form for retiring is open, the selection is its list of brokers.
  const retiring = open?.kind === "retire" ? open : undefined;
  const press = (ids: readonly number[]): void => {
    if (!retiring) return page.show({ selected: toggled(ui.selected, ids) });
    page.set(withChangeEdited(state, ui.open ?? 0, { ...retiring, brokers: toggled(retiring.brokers, ids) }));
  };
  const hint = retiring
    ? "Select the brokers to retire."
    : "Select a broker, rack or pod to fail it or to plan for it.";
  return html`<podstripe-plan
      only="brokers"
      group-by="rack"
      selectable-groups
      .result=${picture.load}
      .brokers=${drawnBrokers(picture)}
      .pod=${picture.pod}
      .selected=${retiring?.brokers ?? ui.selected}
      .selectedLabel=${retiring ? "to retire" : ""}
      @selected=${({ detail }: CustomEvent<BrokerDetail>) => press([detail.broker])}
      @groupselected=${({ detail }: CustomEvent<GroupDetail>) => press(detail.brokers)}
    >
      <span slot="hint">${hint}</span>
    </podstripe-plan>
    ${retiring || ui.selected.length === 0 ? nothing : actions(page)}`;
}

function actions(page: Page): TemplateResult {
  const { state, ui } = page;
  const brokers = [...ui.selected];
  const action = (label: string, run: () => void): TemplateResult => {
    const clicked = (): void => {
      // These buttons disappear, so the focus returns to the picture unless the action moves it.
      page.show({ selected: [] }, "podstripe-plan");
      run();
    };
    return html`<button class="button" @click=${clicked}>${label}</button>`;
  };
  const hasFailed = brokers.every((id) => state.view.failed.includes(id));
  return html`<div class="row selection" role="group" aria-label="Selection">
    <b>${capitalized(brokersNamed(brokers))}</b>
    ${action(hasFailed ? "Restore" : "Fail", () => page.set(withView(state, { failed: toggled(state.view.failed, brokers) })))}
    ${action("Retire", () => addChange(page, newChange("retire", { brokers })))}
    ${action("Use as the canary pod", () => useAsPod(page, brokers))} ${action("Clear", () => {})}
  </div>`;
}

/** Edits the last canary change, or else adds one. */
function useAsPod(page: Page, brokers: number[]): void {
  const { state, answers } = page;
  const at = state.changes.findLastIndex(({ kind }) => kind === "canary");
  const change = state.changes[at];
  if (change?.kind !== "canary") return addChange(page, newChange("canary", { way: "pod", brokers }));
  const selected = answers.planner.get("steps").current?.[at]?.made?.pod;
  page.set(withChangeEdited(state, at, { ...change, ...selected, way: "pod", size: null, brokers }));
  page.show({ open: at });
}
