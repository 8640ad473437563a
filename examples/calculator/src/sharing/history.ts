// Undo and redo. They are the browser's Back and Forward: each change that has settled is an entry of its history.
import { LitElement, css, html, type PropertyValues } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { restored, stored, type Stored } from "./session.js";
import { FIRST, fragmentOf, message, stateOf, type State } from "../state.js";

/** Milliseconds without a change after which it has settled. */
const QUIET = 250;
/** Milliseconds within which another change in the same field belongs to the one before: dragging, typing. */
const SAME = 1500;

/** What is to be shown, and why there is the example in place of it. */
export interface Returned {
  state: State;
  fault?: string;
}

/** What an entry of the browser's history holds besides its link. */
interface Entry {
  at: number;
  state?: Stored;
}

@customElement("undo-buttons")
export class UndoButtons extends LitElement {
  @property({ attribute: false }) asked: State = FIRST;
  /** Whether the page may yet reject the last change, which then must leave no entry. */
  @property({ attribute: false }) isTentative = false;
  /** Which entry of the browser's history is shown, and the last one that there is. */
  @state() private at = placeOf(history.state) ?? 0;
  @state() private last = this.at;
  /** Links do not hold long texts; these do, as long as the page is open. */
  private readonly entries = new Map<number, State>();
  private quiet: ReturnType<typeof setTimeout> | undefined;
  /** The field that made the last entry, and when. */
  private by: { field: Element | null; time: number } | undefined;

  static override styles = css`
    :host {
      display: flex;
      gap: 0.3rem;
    }
    button {
      padding: 0.2rem 0.6rem;
      border: 1px solid var(--line);
      border-radius: 6px;
      background: none;
      color: inherit;
      font: inherit;
      font-size: 0.9rem;
      cursor: pointer;
    }
    button:disabled {
      color: var(--line);
      cursor: default;
    }
    button:focus-visible {
      outline: 2px solid var(--accent);
    }
  `;

  override render() {
    const button = (name: string, sign: string, keys: string, isThere: boolean, steps: number) =>
      html`<button aria-label=${name} title="${name} (${keys})" ?disabled=${!isThere} @click=${() => this.go(steps)}>
        ${sign}
      </button>`;
    return [
      button("Undo", "↶", "Ctrl+Z", this.at > 0, -1),
      button("Redo", "↷", "Ctrl+Shift+Z", this.at < this.last, 1),
    ];
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.entries.set(this.at, this.asked);
    // After a reload, the entry has the mode and the input that its link omits.
    if ((history.state as Entry | null)?.state) void this.open(history.state as Entry);
    else history.replaceState({ at: this.at }, "");
    addEventListener("popstate", this.returned);
    addEventListener("keydown", this.pressed);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    clearTimeout(this.quiet);
    removeEventListener("popstate", this.returned);
    removeEventListener("keydown", this.pressed);
  }

  protected override willUpdate(changed: PropertyValues): void {
    if (!changed.has("asked")) return;
    clearTimeout(this.quiet);
    this.wait();
  }

  private wait(): void {
    this.quiet = setTimeout(() => (this.isTentative ? this.wait() : this.settle()), QUIET);
  }

  private settle(): void {
    clearTimeout(this.quiet);
    const { asked } = this;
    if (keyOf(asked) === keyOf(this.entries.get(this.at))) return;
    const by = { field: focusedField(), time: performance.now() };
    const isOne = by.field !== null && this.by?.field === by.field && by.time - this.by.time < SAME;
    if (!isOne) this.at += 1;
    this.last = this.at;
    this.by = by;
    this.entries.set(this.at, asked);
    for (const at of this.entries.keys()) if (at > this.last) this.entries.delete(at);
    const failed = (detail: string) =>
      this.dispatchEvent(new CustomEvent("refused", { detail, bubbles: true, composed: true }));
    const entry: Entry = { at: this.at, state: stored(asked, failed) };
    if (isOne) history.replaceState(entry, "", fragmentOf(asked));
    else history.pushState(entry, "", fragmentOf(asked));
  }

  private go(steps: number): void {
    this.settle();
    if (this.at + steps >= 0 && this.at + steps <= this.last) history.go(steps);
  }

  private readonly returned = (event: PopStateEvent): void => {
    clearTimeout(this.quiet);
    this.by = undefined;
    const at = placeOf(event.state);
    if (at === undefined) {
      // A link was put into the address of this page: the browser made an entry for it.
      this.last = this.at += 1;
      this.entries.delete(this.at);
      history.replaceState({ at: this.at }, "");
    } else this.at = at;
    this.last = Math.max(this.last, this.at);
    const kept = this.entries.get(this.at);
    if (kept) this.show({ state: kept });
    else void this.open(event.state as Entry | null);
  };

  /** Shows the state that an entry stores, or else that of its link. */
  private async open(entry: Entry | null): Promise<void> {
    const { at } = this;
    let opened: Returned = stateOf(location.hash, this.asked);
    try {
      if (entry?.state) opened = { state: await restored(entry.state) };
    } catch (fault) {
      opened.fault = message(fault);
    }
    if (at === this.at) this.show(opened);
  }

  private show(opened: Returned): void {
    this.entries.set(this.at, opened.state);
    this.dispatchEvent(new CustomEvent<Returned>("returned", { detail: opened }));
  }

  /** Fields have an undo of their own. */
  private readonly pressed = (event: KeyboardEvent): void => {
    const key = event.key.toLowerCase();
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.composedPath().some(isField)) return;
    if (key !== "z" && key !== "y") return;
    event.preventDefault();
    this.go(key === "y" || event.shiftKey ? 1 : -1);
  };
}

const placeOf = (kept: unknown): number | undefined => (kept as { at?: number } | null)?.at;

/** Long texts are files, which JSON does not hold. */
const keyOf = (state: State | undefined): string | undefined =>
  JSON.stringify(state, (_, value) => (value instanceof File ? [value.name, value.size, value.lastModified] : value));

const isField = (target: EventTarget): boolean =>
  target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;

/** The field that has the focus, within all elements that hide theirs. */
function focusedField(): Element | null {
  let element = document.activeElement;
  while (element?.shadowRoot?.activeElement) element = element.shadowRoot.activeElement;
  return element && (isField(element) || element.role === "slider") ? element : null;
}
