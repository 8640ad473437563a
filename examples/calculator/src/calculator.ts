// The page: holds the state, takes input from anywhere on it, and shows one of the two modes.
import { LitElement, html, nothing, type CSSResult } from "lit";
import { customElement, query, state } from "lit/decorators.js";
import "podstripe-elements/diagram";
import { styled, type Matrix } from "podstripe-elements/diagram";
import { listen } from "./arrivals.js";
import type { Draft } from "./controls/draft.js";
import { DeferredMode } from "./deferred-mode.js";
import { DesignMode } from "./design/mode.js";
import { Engine } from "./engine.js";
import { stateIn } from "./sharing/exported.js";
import "./sharing/history.js";
import type { Returned } from "./sharing/history.js";
import { faultHeadline, reachBar, type Host, type Mode } from "./mode.js";
import { layout } from "./page-layout.js";
import { deleteExpired } from "./sharing/session.js";
import "./sharing/share-panel.js";
import { message, stateOf, type Cluster, type Setting, type State, type Text } from "./state.js";

@customElement("placement-calculator")
export class Calculator extends LitElement implements Host {
  @state() asked: State;
  /** The reason why a link or a file could not be read. */
  @state() private refused: string | undefined;
  /** The fields on screen that have been edited. */
  private readonly drafts = new Set<Draft>();
  @query("podstripe-matrix") private readonly diagram!: Matrix | null;
  @query(".sentence") private readonly sentence!: HTMLElement | null;
  /** The height that the headline had before an error replaced it. It keeps that height, so that no field moves. */
  private heldHeight: string | undefined;
  designed: Setting | undefined;

  readonly engine = new Engine(() => this.requestUpdate());
  private readonly modes = { design: new DesignMode(this), cluster: new DeferredMode(this) };
  private hasAnswered = false;

  static override styles = layout;

  constructor() {
    super();
    ({ state: this.asked, fault: this.refused } = stateOf(location.hash));
    const on = <T>(name: string, act: (detail: T) => void): void =>
      this.addEventListener(name, (event) => act((event as CustomEvent<T>).detail));
    on("state", (part: Partial<State>) => this.become(part));
    on("setting", (part: Partial<Setting> & Partial<Cluster>) => this.change(part));
    on("broken", (ids: readonly number[]) => this.toggle(ids));
    on("arrived", (texts: readonly Text[]) => void this.take(texts));
    on("refused", (fault: string) => (this.refused = fault));
    on("edited", (field: Draft) => {
      this.drafts.add(field);
      this.requestUpdate();
    });
    listen(
      (texts) => void this.take(texts),
      (fault) => (this.refused = fault),
    );
  }

  /** The labels of the fields whose text is invalid. */
  private get invalid(): string[] {
    return [...this.drafts].filter(({ problem }) => problem).map(({ label }) => label);
  }

  get isIncomplete(): boolean {
    return this.invalid.length > 0;
  }

  readonly matrix = (): Matrix | null => this.diagram;

  adopt(...styles: CSSResult[]): void {
    this.shadowRoot?.adoptedStyleSheets.push(...styles.flatMap(({ styleSheet }) => styleSheet ?? []));
  }

  become(part: Partial<State>, fault?: string): void {
    [this.asked, this.refused] = [{ ...this.asked, ...part }, fault];
    this.designed = undefined;
    for (const field of this.drafts) field.discard();
  }

  change(part: Partial<Setting> & Partial<Cluster>): void {
    const { mode } = this.asked;
    this.asked = { ...this.asked, [mode]: { ...this.asked[mode], ...part } };
  }

  /** Loads an export of the calculator, or adds the texts to the pasted cluster. */
  async take(texts: readonly Text[]): Promise<void> {
    try {
      const exported = (await Promise.all(texts.map((text) => stateIn(text, this.asked)))).find(Boolean);
      if (exported) this.become(exported);
      else await (await this.modes.cluster.load()).add(texts);
    } catch (fault) {
      this.refused = message(fault);
    }
  }

  /** Fails these brokers, or restores them if all have failed. */
  private toggle(ids: readonly number[]): void {
    const { broken } = this.asked[this.asked.mode];
    const others = broken.filter((id) => !ids.includes(id));
    const isRestored = ids.every((id) => broken.includes(id));
    this.change({ broken: isRestored ? others : [...others, ...ids].sort((left, right) => left - right) });
  }

  private get mode(): Mode {
    return this.modes[this.asked.mode];
  }

  protected override willUpdate(): void {
    this.mode.ask();
  }

  protected override updated(): void {
    this.dataset["mode"] = this.asked.mode;
    for (const field of this.drafts) if (!field.isConnected && this.drafts.delete(field)) this.requestUpdate();
    // Nothing else is downloaded before the first answer.
    if (this.hasAnswered || !this.sentence?.textContent?.trim()) return;
    this.hasAnswered = true;
    deleteExpired().catch(() => {});
    void Promise.allSettled([this.engine.preload(), this.modes.cluster.load()]).then(() => {
      // A development build must not be cached.
      if (import.meta.env.PROD && "serviceWorker" in navigator) void navigator.serviceWorker.register("./offline.js");
    });
  }

  override render() {
    const { text, share, planned, name, action, ...headline } = this.mode.headline;
    const { progress, invalid } = this;
    const { card, matrix, redact } = this.mode.sharing;
    const fault = invalid.length > 0 ? faultHeadline({ label: invalid[0] }) : headline.fault;
    if (fault === undefined) this.heldHeight = undefined;
    else this.heldHeight ??= `${this.sentence?.getBoundingClientRect().height ?? 0}px`;
    return html`
      <nav aria-label="Mode, history and sharing">
        <div class="modes">
          ${this.modeButton("design", "Design a cluster")} ${this.modeButton("cluster", "My cluster")}
        </div>
        <undo-buttons
          .asked=${this.asked}
          .isTentative=${this.asked.mode === "cluster" && this.modes.cluster.isCheckingInput}
          @returned=${({ detail }: CustomEvent<Returned>) => this.become(detail.state, detail.fault)}
        ></undo-buttons>
        <share-panel .asked=${this.asked} .card=${card} .matrix=${matrix} .redact=${redact}></share-panel>
      </nav>
      <main>
        ${this.mode.navigation}
        <div class="answer">
          ${this.refused === undefined ? nothing : html`<p class="fault" role="alert">${this.refused}</p>`}
          <p class="sentence" role="status" ${styled({ "--held": this.heldHeight ?? "0px" })}>
            ${(fault ?? text).split(/(?<=[.!?]) /).map((part) => html`<span>${part}</span> `)}
          </p>
          <div class="row about">
            ${progress.length > 0 ? progress : html`${reachBar(fault ? undefined : share, planned)} <span class="name">${name}</span>`}
            ${action}
          </div>
        </div>
        ${this.mode.render()}
      </main>
    `;
  }

  private modeButton(mode: State["mode"], words: string) {
    const isOwn = this.asked.mode === mode;
    return html`<button aria-current=${isOwn ? "page" : nothing} @click=${() => isOwn || this.become({ mode })}>
      ${words}
    </button>`;
  }

  /** Takes the place of the bar below the sentence, so that it covers nothing. */
  private get progress() {
    return this.mode.queries.flatMap(({ kind, label, progress }) =>
      progress
        ? html`<div class="row waiting" role="status">
            <span>${label}${progress.words === "" ? "" : `: ${progress.words}`}</span>
            <progress
              aria-label=${label}
              max=${progress.of}
              value=${progress.of > 1 ? progress.done : nothing}
            ></progress>
            <button class="button" @click=${() => this.engine.cancel(kind)}>Cancel</button>
          </div>`
        : [],
    );
  }
}
