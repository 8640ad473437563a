// The page. It holds the state, and renders the parts of the view in the order in which a phone shows them.
import { LitElement, html, nothing, type TemplateResult } from "lit";
import { customElement } from "lit/decorators.js";
import type { Opened } from "../sharing/address.js";
import { deleteExpired } from "../sharing/session.js";
import { BLANK, Undo } from "../sharing/undo.js";
import { isEmpty, type Input, type State } from "../state/state.js";
import { stopped } from "../words.js";
import { answer } from "./answer.js";
import { admit, faultNotice, listen } from "./arrivals.js";
import { podChoices } from "./changes/canary-choices.js";
import { changeList } from "./changes/list.js";
import { clusterCard } from "./cluster/card.js";
import { sources } from "./cluster/sources.js";
import type { TextField } from "./controls/text-field.js";
import { details } from "./details.js";
import { exportCard } from "./export.js";
import type { Page, Ui } from "./page.js";
import { picture, topicSuggestions } from "./picture/picture.js";
import { Questions } from "./questions.js";
import { risks } from "./risks.js";
import { Toolbar } from "./toolbar.js";

/** Replaces the empty cards until the first answer, which would push them down the page. */
const LOADING = html`<main><p role="status">Loading the calculator…</p></main>`;

@customElement("placement-calculator")
export class Calculator extends LitElement implements Page {
  state = BLANK;
  ui: Ui = {
    open: undefined,
    selected: [],
    fold: undefined,
    editsCluster: false,
    suggestsTopics: false,
    withBatches: false,
    accepted: undefined,
    exported: "",
    draft: "",
    notice: undefined,
  };
  readonly answers = new Questions(() => this.requestUpdate());
  private readonly undo: Undo;
  private readonly toolbar: Toolbar;
  private nextFocus: string | undefined;
  /** Inputs are taken one after the other, because each may replace the one before. */
  private arrivals = Promise.resolve();
  private hasOpened = false;
  private hasStartedOffline = false;

  constructor() {
    super();
    this.undo = new Undo({
      reduce: async (given) => {
        this.requestUpdate();
        const { state, rejected } = await this.answers.planner.call("reduced", given);
        return {
          state,
          ...(rejected.length > 0 && { fault: rejected.map(({ message }) => stopped(message)).join(" ") }),
        };
      },
      opened: (opened) => this.open(opened),
      recorded: (problem) => this.show(problem === undefined ? {} : { notice: faultNotice(problem) }),
    });
    this.toolbar = new Toolbar(this, this.undo);
    this.undo.start();
    listen(this);
    this.addEventListener("validity", () => this.requestUpdate());
  }

  /** The page has no shadow root, so that its style sheets apply. */
  protected override createRenderRoot(): HTMLElement {
    this.replaceChildren();
    return this;
  }

  private get fields(): TextField[] {
    return [...this.querySelectorAll<TextField>("text-field")];
  }

  get hasInvalidField(): boolean {
    return this.fields.some(({ problem }) => problem !== "");
  }

  get hasPendingField(): boolean {
    return this.fields.some(({ isPending }) => isPending);
  }

  set(state: State, focus?: string): void {
    this.state = state;
    this.undo.record(state);
    this.show({ exported: "" }, focus);
  }

  show(ui: Partial<Ui>, focus?: string): void {
    this.ui = { ...this.ui, ...ui };
    this.nextFocus = focus ?? this.nextFocus;
    this.requestUpdate();
  }

  take(inputs: readonly Input[]): Promise<void> {
    this.arrivals = this.arrivals
      .then(() => admit(this, inputs))
      .catch((fault) => this.show({ notice: faultNotice(fault) }));
    return this.arrivals;
  }

  private open({ state, fault }: Opened): void {
    if (!this.hasOpened) {
      const open = state.changes.length > 0 ? state.changes.length - 1 : undefined;
      this.show({ open, editsCluster: isEmpty(state.cluster) });
    }
    this.hasOpened = true;
    this.state = state;
    for (const field of this.fields) field.discard();
    this.show({ notice: fault === undefined ? undefined : faultNotice(fault), selected: [], exported: "" });
  }

  protected override willUpdate(): void {
    if (!this.undo.isOpening) this.answers.ask(this.state, this.ui);
  }

  protected override updated(): void {
    if (this.nextFocus !== undefined) void this.moveFocus(this.nextFocus);
    this.nextFocus = undefined;
    if (this.undo.isOpening) return;
    if (this.hasStartedOffline || !(isEmpty(this.state.cluster) || this.answers.planner.get("summary").last)) return;
    this.hasStartedOffline = true;
    deleteExpired().catch(() => {});
    // A development build must not be cached.
    if (import.meta.env.PROD && "serviceWorker" in navigator)
      navigator.serviceWorker.register("./offline.js").catch(() => {});
  }

  private async moveFocus(selector: string): Promise<void> {
    await Promise.all(this.fields.map(({ updateComplete }) => updateComplete));
    this.querySelector<HTMLElement>(selector)?.focus();
  }

  override render(): TemplateResult {
    const isLoading = this.answers.isStarting || this.undo.isOpening;
    return html`${this.toolbar.render()} ${isLoading ? LOADING : this.renderMain()}`;
  }

  private renderMain(): TemplateResult {
    const hasCluster = !isEmpty(this.state.cluster);
    return html`<main class=${hasCluster ? "" : "empty"}>
      ${answer(this)} ${hasCluster ? picture(this) : nothing}
      <div class="side">${clusterCard(this)} ${hasCluster ? [changeList(this), exportCard(this)] : nothing}</div>
      <div class="rest">
        ${hasCluster ? [risks(this), podChoices(this), details(this)] : nothing}
        ${this.state.cluster.kind === "loaded" ? sources(hasCluster) : nothing}
      </div>
      ${topicSuggestions(this)}
    </main>`;
  }
}
