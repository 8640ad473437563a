// <podstripe-placement>: which brokers hold which partitions, and what they can hurt, in a sentence and a picture.
import { LitElement, css, html, nothing, type CSSResultGroup, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { BlastRadius, BlastRadiusRequest, Broker, Cluster, Document, Exemptions, Plan } from "podstripe";
import type { PlannerResult } from "./change.js";
import { DarkPage } from "./dark-page.js";
import { EMPTY } from "./grid.js";
import type { AnyCluster, Input } from "./input.js";
import { LoadError } from "./load-error.js";
import "./matrix.js";
import type { Assignment } from "./rows.js";
import { theme } from "./theme.js";
import { viewOf } from "./view-of.js";
import { BLANK } from "./view.js";

export type { AnyCluster, Assignment, PlannerResult };
export * from "./plan.js";

/** The calls of podstripe that the element needs. A worker may answer them. */
export interface Engine {
  parse: (text: string) => Document | Promise<Document>;
  blastRadius: (request: BlastRadiusRequest) => BlastRadius | Promise<BlastRadius>;
  /** Returns `load(cluster).after(plan)` or a copy of it. It is called only for a cluster that has lost its methods. */
  after?: (cluster: Cluster, plan: Plan) => Cluster | Promise<Cluster>;
}

/** Of `broken`: names of brokers were pressed. */
export interface Broken {
  pressed: readonly number[];
  /** All that are broken then. */
  broken: readonly number[];
}

/** Of `looked`: a partition is pointed at. */
export interface Looked {
  topic: string;
  partition: number;
}

export interface PodstripePlacementEventMap extends HTMLElementEventMap {
  broken: CustomEvent<Broken>;
  looked: CustomEvent<Looked>;
}

export interface PodstripePlacement {
  addEventListener<Name extends keyof PodstripePlacementEventMap>(
    type: Name,
    listener: (this: PodstripePlacement, event: PodstripePlacementEventMap[Name]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(...listener: Parameters<EventTarget["addEventListener"]>): void;
  removeEventListener<Name extends keyof PodstripePlacementEventMap>(
    type: Name,
    listener: (this: PodstripePlacement, event: PodstripePlacementEventMap[Name]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(...listener: Parameters<EventTarget["removeEventListener"]>): void;
}

/** A simulated DOM, such as jsdom, cannot draw. It gets only the sentence. */
const hasLayout = (): boolean => typeof ResizeObserver === "function" && typeof matchMedia === "function";

@customElement("podstripe-placement")
export class PodstripePlacement extends LitElement {
  /** The brokers, or the cluster that a planner's result is for. Defaults to the brokers in the assignment. */
  @property({ type: Array })
  get brokers(): readonly Broker[] {
    // Only the setter's type includes a cluster, so that code which reads back its list still compiles.
    return this.givenBrokers as readonly Broker[];
  }
  set brokers(brokers: readonly Broker[] | AnyCluster) {
    this.givenBrokers = brokers;
  }
  private givenBrokers: readonly Broker[] | AnyCluster = [];
  /** The current topics, a plan, a planner's result, a placement, a cluster, a snapshot, or any text that podstripe reads. */
  @property() assignment: Input | PlannerResult | Cluster | string | null | undefined;
  /** The topic that is drawn: by default the first, or the first that a planner's result changes. */
  @property() topic = "";
  /** The pod that the sentence is about. Defaults to that of the cluster's first rule. */
  @property() pod = "";
  /** Every so many partitions are to be in that pod; 0: the cluster's rules apply, if it has any. */
  @property({ type: Number }) interval = 0;
  /** The topics that the rule does not apply to. */
  @property({ type: Object }) exempt: Exemptions | null = null;
  /** That of each topic, if none is given. */
  @property({ type: Number, attribute: "min-isr" }) minIsr: number | undefined;
  @property({ type: Array }) broken: readonly number[] = [];
  @property({ attribute: false }) engine: Engine | undefined;

  @state() private shown = BLANK;
  /** Whether the view is out of date, as it is while a module downloads. */
  @state() private isBusy = false;
  @state() private fault: Error | undefined;

  static override styles: CSSResultGroup = [
    theme,
    css`
      p {
        margin: 0 0 0.6rem;
        font-size: 1.25em;
        line-height: 1.3;
        overflow-wrap: anywhere;
      }
      /* The delay keeps a quick answer from flashing. */
      p[aria-busy="true"]::after {
        content: " Loading…";
        color: var(--faint);
        animation: hidden 0.2s;
      }
      @keyframes hidden {
        from,
        to {
          font-size: 0;
        }
      }
      .fault {
        color: var(--broken);
      }
    `,
  ];

  constructor() {
    super();
    this.addController(new DarkPage(this));
  }

  override render() {
    const { sentence, grid } = this.shown;
    return html`
      ${
        this.fault === undefined
          ? html`<p part="sentence" role="status" aria-busy=${this.isBusy}>${sentence}</p>`
          : html`<p part="sentence" class="fault" role="alert">${this.fault.message}</p>`
      }
      ${this.fault instanceof LoadError ? html`<button part="retry" @click=${this.ask}>Retry</button>` : nothing}
      ${
        grid === EMPTY || !hasLayout()
          ? nothing
          : html`<podstripe-matrix .grid=${grid} @broken=${this.pressed} @looked=${this.looked}></podstripe-matrix>`
      }
    `;
  }

  protected override willUpdate(changed: PropertyValues): void {
    // Removing an attribute sets its property to null, and frameworks unset a property with null or undefined.
    this.brokers ??= [];
    this.topic ??= "";
    this.pod ??= "";
    this.interval ??= 0;
    this.broken ??= [];
    if (ASKED.some((name) => changed.has(name))) void this.ask();
  }

  /** How often was asked: only the last answer counts. */
  private asked = 0;

  private async ask(): Promise<void> {
    const own = (this.asked += 1);
    const { assignment, brokers, topic, pod, interval, exempt, minIsr, broken, engine } = this;
    this.isBusy = true;
    try {
      const shown = await viewOf({ assignment, brokers, topic, pod, interval, exempt, minIsr, broken, engine });
      if (own === this.asked) [this.shown, this.fault] = [shown, undefined];
    } catch (fault) {
      if (own === this.asked)
        [this.shown, this.fault] = [BLANK, fault instanceof Error ? fault : new Error(String(fault))];
    }
    if (own === this.asked) this.isBusy = false;
  }

  private pressed(event: CustomEvent<readonly number[]>): void {
    event.stopPropagation();
    const { detail: pressed } = event;
    const others = this.broken.filter((id) => !pressed.includes(id));
    const heals = pressed.every((id) => this.broken.includes(id));
    const broken = heals ? others : [...others, ...pressed].sort((left, right) => left - right);
    if (this.tell<Broken>("broken", { pressed, broken })) this.broken = broken;
  }

  private looked(event: CustomEvent<number>): void {
    event.stopPropagation();
    this.tell<Looked>("looked", { topic: this.shown.topic, partition: event.detail });
  }

  /** Whether nobody prevented what the element does by itself. */
  private tell<T>(name: string, detail: T): boolean {
    return this.dispatchEvent(new CustomEvent(name, { detail, bubbles: true, composed: true, cancelable: true }));
  }
}

/** What an answer depends on. */
const ASKED = ["brokers", "assignment", "topic", "pod", "interval", "exempt", "minIsr", "broken", "engine"];

declare global {
  interface HTMLElementTagNameMap {
    "podstripe-placement": PodstripePlacement;
  }
}
