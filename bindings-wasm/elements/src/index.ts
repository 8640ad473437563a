// <podstripe-placement>: which brokers hold which partitions, and what they can hurt, in a sentence and a picture.
import { LitElement, css, html, nothing, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { BlastRadius, BlastRadiusRequest, Broker, Cluster, Document, Exemptions } from "podstripe";
import { LoadError, defaultEngine } from "./engine.js";
import { EMPTY, columnsOfRows, type Grid } from "./grid.js";
import { inRows } from "./in-rows.js";
import { contentsOf, type Input } from "./input.js";
import "./matrix.js";
import { reachOf } from "./reach.js";
import { confinedIn, isolatedPodOf, rowsOf, type Assignment } from "./rows.js";
import { ofPod, outagesOf, withoutBroken } from "./sentence.js";

export type { Assignment };

/** The two calls of podstripe that are needed; a worker may answer them. */
export interface Engine {
  parse: (text: string) => Document | Promise<Document>;
  blastRadius: (request: BlastRadiusRequest) => BlastRadius | Promise<BlastRadius>;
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

const BLANK: Shown = { topic: "", sentence: "", grid: EMPTY };

/** A simulated DOM, such as jsdom, cannot draw. It gets only the sentence. */
const hasLayout = (): boolean => typeof ResizeObserver === "function" && typeof matchMedia === "function";

@customElement("podstripe-placement")
export class PodstripePlacement extends LitElement {
  /** Defaults to the brokers in the assignment. */
  @property({ type: Array }) brokers: readonly Broker[] = [];
  /** The current topics, a plan, a placement, a cluster, a snapshot, or any text that podstripe reads. */
  @property() assignment: Input | Cluster | string | null | undefined;
  /** The topic that is drawn: the first one, if none is named. The sentence is about all of them. */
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
  @state() private fault: Error | undefined;

  static override styles = css`
    :host {
      display: block;
      --paper: var(--podstripe-paper, canvas);
      --ink: var(--podstripe-ink, light-dark(#1b1d21, #e6e4df));
      --faint: var(--podstripe-faint, light-dark(#5b6068, #a3a8b0));
      --line: var(--podstripe-line, light-dark(#c9ccd1, #3d424a));
      --tint: var(--podstripe-tint, light-dark(#dbe9f6, #22374b));
      --accent: var(--podstripe-accent, light-dark(#0b5394, #7fb8ec));
      --leader: var(--podstripe-leader, light-dark(#20242b, #f0eee9));
      --follower: var(--podstripe-follower, light-dark(#767c86, #959ba5));
      --broken: var(--podstripe-broken, light-dark(#a61b1b, #ff8a80));
      --warning: var(--podstripe-warning, light-dark(#8a5a00, #f2c14e));
      color: var(--ink);
    }
    p {
      margin: 0 0 0.6rem;
      font-size: 1.25em;
      line-height: 1.3;
    }
    .fault {
      color: var(--broken);
    }
  `;

  override render() {
    const { sentence, grid } = this.shown;
    return html`
      ${
        this.fault === undefined
          ? html`<p part="sentence" role="status">${sentence}</p>`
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
    try {
      const shown = await this.answer();
      if (own === this.asked) [this.shown, this.fault] = [shown, undefined];
    } catch (fault) {
      if (own === this.asked)
        [this.shown, this.fault] = [BLANK, fault instanceof Error ? fault : new Error(String(fault))];
    }
  }

  private async answer(): Promise<Shown> {
    const { interval, exempt, minIsr, broken } = this;
    // The type lists only brokers, but a cluster stands for them too.
    const given = Array.isArray(this.brokers) ? undefined : contentsOf(Object(this.brokers) as Cluster);
    if (given?.brokers.length === 0) throw new Error("brokers: expected a list of brokers or a cluster.");
    const assignment = this.assignment || given?.current;
    if (!assignment) return BLANK;
    const engine = this.engine ?? defaultEngine;
    const contents = contentsOf(typeof assignment === "string" ? await engine.parse(assignment) : assignment);
    const { current } = contents;
    if (!current) throw new Error("The input contains no partitions.");
    const brokers = given?.brokers ?? (this.brokers.length > 0 ? this.brokers : contents.brokers);
    const settings = given?.settings ?? contents.settings;
    const isolated = isolatedPodOf(current);
    const pod = this.pod || (settings?.rules[0]?.pod ?? brokers.find((broker) => broker.pod === isolated)?.pod ?? "");
    const rules = interval === 0 && settings?.rules.length ? { rules: settings.rules } : undefined;
    const answer = await engine.blastRadius({
      brokers: brokers.length > 0 ? brokers : null,
      current,
      brokerIds: broken.length > 0 ? broken : null,
      minInsyncReplicas: minIsr ?? settings?.minInsyncReplicas ?? null,
      rackAware: settings?.rackAware ?? null,
      ...(rules ?? (pod === "" ? {} : { canary: { pod, interval, exempt } })),
      whatIf: { intervals: [], podSizes: [] },
      listPartitions: true,
    });
    const reach = reachOf(answer);
    const hosted = reach.pods.find(({ name }) => name === pod)?.hosted;
    // A rule may name an unknown pod, but a selection may not: the error lists the pods and suggests the nearest.
    if (pod !== "" && !hosted) await engine.blastRadius({ brokers, current, pod });
    const outages = outagesOf(answer.partitions);
    const sentence = reach.broken
      ? withoutBroken(broken, reach.broken, outages)
      : hosted
        ? ofPod(pod, hosted, outages)
        : "";
    const topics = rowsOf(current);
    const topic = this.topic === "" ? ([...topics.keys()][0] ?? "") : this.topic;
    const [rows, conditions] = [topics.get(topic), answer.partitions.find((own) => own.topic === topic)];
    if (!rows || !conditions)
      throw new Error(topic === "" ? "The assignment has no topics." : `The assignment has no topic named ${topic}.`);
    // A placement records its own canary partitions, which apply unless a rule is given.
    const pods = (interval === 0 && !rules && confinedIn(current, topic)) || conditions.pods;
    const columns = columnsOfRows(rows, { ...conditions, pods });
    const known =
      brokers.length > 0 ? brokers : [...new Set(columns.ids)].filter((id) => id >= 0).map((id) => ({ id }));
    return { topic, sentence, grid: { ...columns, rows: inRows(known, columns.ids), broken, conditions } };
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

interface Shown {
  topic: string;
  sentence: string;
  grid: Grid;
}

declare global {
  interface HTMLElementTagNameMap {
    "podstripe-placement": PodstripePlacement;
  }
}
