// <podstripe-plan>: the verdict, the figures, the risks and the brokers of a plan or an audit. It loads no WebAssembly.
import { LitElement, html, nothing, type CSSResultGroup, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Broker, Placement } from "podstripe";
import { DarkPage } from "./dark-page.js";
import { defaultMeasure, measuresOf } from "./plan/measures.js";
import { pictureStyles } from "./plan/picture-styles.js";
import { picture } from "./plan/picture.js";
import { faultOf, type PlanResult } from "./plan/result.js";
import { rowsOf, type BrokerRow } from "./plan/rows.js";
import { summaryStyles } from "./plan/summary-styles.js";
import { figures, risks, verdict } from "./plan/summary.js";
import { theme } from "./theme.js";

export type { PlanResult };

/** The broker that an event is about. */
export interface BrokerDetail {
  broker: number;
  /** Null if the broker has no rack, or its rack is unknown. */
  rack: string | null;
  pod: string | null;
}

/** The brokers of the rack or pod that an event is about. */
export interface GroupDetail {
  brokers: number[];
}

export interface PodstripePlanEventMap extends HTMLElementEventMap {
  /** A broker was clicked, or selected with Enter or Space. */
  selected: CustomEvent<BrokerDetail>;
  /** The figures of another broker are shown, because it has the focus. */
  inspected: CustomEvent<BrokerDetail>;
  /** The name of a rack or pod was pressed. It needs `selectableGroups`. */
  groupselected: CustomEvent<GroupDetail>;
}

// oxlint-disable no-unsafe-declaration-merging -- The interface only types inherited methods.
export interface PodstripePlan {
  addEventListener<Name extends keyof PodstripePlanEventMap>(
    type: Name,
    listener: (this: PodstripePlan, event: PodstripePlanEventMap[Name]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...listener: Parameters<EventTarget["addEventListener"]>): void;
  removeEventListener<Name extends keyof PodstripePlanEventMap>(
    type: Name,
    listener: (this: PodstripePlan, event: PodstripePlanEventMap[Name]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(...listener: Parameters<EventTarget["removeEventListener"]>): void;
}

/** Keeps text that is not JSON, so that the element reports it instead of staying empty. */
function fromJson(text: string | null): unknown {
  try {
    return text ? JSON.parse(text) : undefined;
  } catch {
    return text;
  }
}

@customElement("podstripe-plan")
export class PodstripePlan extends LitElement {
  /** The result of a planner, `validate`, `audit` or `place`, or a JSON copy of one. */
  @property({ converter: fromJson }) result: PlanResult | null | undefined;
  /** The brokers to draw, with their racks and pods. Defaults to those of the result. */
  @property({ type: Array }) brokers: readonly Broker[] | null | undefined;
  /** A placement whose new replicas are drawn on top of the result's. */
  @property({ attribute: false }) placement: Pick<Placement, "load"> | null | undefined;
  /** The pod to highlight. */
  @property() pod: string | null | undefined;
  /** The ids of the brokers to show as selected. The element never changes it. */
  @property({ type: Array }) selected: readonly number[] | null | undefined;
  /** What a selection means, for screen readers, such as "to retire". */
  @property({ attribute: "selected-label" }) selectedLabel: string | null | undefined;
  /** With "rack", brokers keep their positions when their pods change. */
  @property({ attribute: "group-by" }) groupBy: "rack" | "pod" | null | undefined;
  /** Shows only the summary, or only the brokers. */
  @property() only: "summary" | "brokers" | null | undefined;
  /** Makes the names of racks and pods buttons. */
  @property({ type: Boolean, attribute: "selectable-groups" }) selectableGroups: boolean | null | undefined;

  /** The name of the measure that the user has chosen. */
  @state() private measure: string | undefined;
  /** The broker that last had the focus. */
  @state() private active: number | undefined;

  private fault: string | undefined;
  private rows: readonly BrokerRow[] = [];

  static override styles: CSSResultGroup = [theme, summaryStyles, pictureStyles];

  constructor() {
    super();
    this.addController(new DarkPage(this));
  }

  /** Moves the focus to the broker whose figures are shown, or else to the first. */
  override focus(options?: FocusOptions): void {
    this.renderRoot.querySelector<HTMLElement>('.racks [tabindex="0"]')?.focus(options);
  }

  protected override willUpdate(changed: PropertyValues): void {
    // A new kind of selection starts with its hint.
    if (changed.has("selectedLabel") && !this.matches(":focus-within")) this.active = undefined;
    if (!["result", "brokers", "placement"].some((name) => changed.has(name))) return;
    const { result, brokers } = this;
    this.fault = result ? faultOf(result) : undefined;
    if (brokers && !Array.isArray(brokers)) this.fault = "brokers: expected a list, such as cluster.brokers.";
    this.rows = this.fault ? [] : rowsOf(result || {}, brokers ?? undefined, this.placement?.load);
  }

  override render(): unknown {
    if (this.fault) return html`<p class="fault" part="verdict" role="alert">${this.fault}</p>`;
    const hasPicture = this.only !== "summary" && this.rows.length > 0;
    return html`${this.only === "brokers" ? nothing : this.summary()}
    ${hasPicture ? html`<div class="brokers" part="brokers">${this.picture()}</div>` : nothing}`;
  }

  private summary(): unknown {
    const result = this.result || {};
    return html`<p class="verdict" part="verdict" role="status">${verdict(result)}</p>
      ${figures(result)} ${risks(result)}`;
  }

  private picture(): unknown {
    const { rows } = this;
    const measures = measuresOf(rows);
    return picture({
      rows,
      measures,
      measure: measures.find(({ name }) => name === this.measure) ?? defaultMeasure(measures, rows),
      pod: this.pod ?? "",
      byPod: this.groupBy !== "rack",
      // A script without types may pass a single id.
      selected: this.selected === null || this.selected === undefined ? undefined : [this.selected].flat(),
      selectedLabel: this.selectedLabel ?? "",
      active: rows.find(({ id }) => id === this.active),
      onMeasure: ({ name }) => (this.measure = name),
      onFocus: (row) => this.inspect(row),
      onSelect: (row) => {
        // Safari does not focus a button that is clicked.
        this.inspect(row);
        this.tell("selected", row);
      },
      onSelectGroup: this.selectableGroups ? (members) => this.selectGroup(members) : undefined,
    });
  }

  private selectGroup(members: readonly BrokerRow[]): void {
    const detail: GroupDetail = { brokers: members.map(({ id }) => id) };
    this.dispatchEvent(new CustomEvent("groupselected", { detail, bubbles: true, composed: true }));
  }

  private inspect(row: BrokerRow): void {
    if (this.active === row.id) return;
    this.active = row.id;
    this.tell("inspected", row);
  }

  private tell(name: "selected" | "inspected", { id, rack = null, pod }: BrokerRow): void {
    const detail: BrokerDetail = { broker: id, rack, pod };
    this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true }));
  }
}

declare global {
  interface HTMLElementTagNameMap {
    "podstripe-plan": PodstripePlan;
  }
}
