// Beside the picture: pods, racks and brokers by name. Press one and its brokers break; press it again and they heal.
//
// One stop of the Tab key: arrow keys walk on from there.
import { LitElement, css, html, nothing, type TemplateResult } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Broker } from "podstripe";
import { breaks } from "./breaks.js";
import { AXIS, HEAD } from "./layout.js";
import { LONGEST_NAME, labeller } from "./short-names.js";
import { styled } from "./styled.js";
import { whereOf, wordOf, type Line } from "./lines.js";

/** The end of a band's name, which a phone omits. */
const NOUN = " brokers";
/** Pixels that a letter of a pod's name needs when it is written vertically. */
const LETTER = 8;
/** Pixels of the diagram's width for each character of a rack's or pod's name. */
const PER_CHARACTER = 42;
/** The length up to which a name is shown whole however narrow the diagram is. */
const SHORTEST_LIMIT = 7;

@customElement("podstripe-names")
export class PlacementNames extends LitElement {
  @property({ attribute: false }) lines: readonly Line[] = [];
  /** The path of the band that is open. */
  @property({ attribute: false }) open: readonly string[] = [];
  /** How high a row is. */
  @property({ type: Number }) high = 0;
  /** The width of the whole diagram, which limits the length of the names. */
  @property({ type: Number }) width = 0;
  @property({ attribute: false }) broken: readonly number[] = [];

  static override styles = css`
    :host {
      display: block;
      position: relative;
      padding-top: ${HEAD}px;
      font-variant-numeric: tabular-nums;
    }
    div {
      display: grid;
      grid-template-columns: repeat(4, max-content);
      grid-auto-rows: var(--row);
      font-size: min(0.8rem, calc(var(--row) - 2px));
    }
    button {
      overflow: hidden;
      padding: 0 0.5em;
      border: 0;
      background: none;
      color: inherit;
      font: inherit;
      line-height: var(--row);
      text-align: start;
      white-space: nowrap;
      cursor: pointer;
    }
    button.set {
      border-top: 1px solid var(--line);
      color: var(--faint);
      line-height: calc(var(--row) - 1px);
      display: flex;
      align-items: flex-start;
    }
    button.broker {
      grid-column: 3;
      text-align: end;
    }
    button.opener {
      grid-column: 4;
      padding: 0 0.4em 0 0;
      color: var(--accent);
    }
    button.close {
      position: absolute;
      top: 0;
      right: 0;
      color: var(--accent);
      font-size: 0.8rem;
      line-height: ${HEAD - AXIS}px;
    }
    button[aria-pressed="true"] {
      text-decoration: line-through 2px;
      color: var(--broken);
    }
    button:hover {
      background: var(--tint);
    }
    button:focus-visible {
      outline: 2px solid var(--accent);
      outline-offset: -2px;
    }
    /* On a phone, the names leave most of the width to the replicas. */
    @media (max-width: 30rem) {
      div {
        font-size: min(0.72rem, calc(var(--row) - 2px));
      }
      button {
        padding: 0 0.3em;
      }
      button.pod.tall {
        padding: 0.4em 0;
        line-height: 1.4;
        writing-mode: vertical-lr;
      }
      .noun {
        display: none;
      }
      button:has(.noun)::before {
        content: "×";
      }
    }
  `;

  override render() {
    const { lines, open } = this;
    const hasPods = lines.some(({ brokers }) => brokers[0]?.pod);
    const hasRacks = lines.some(({ brokers }) => brokers[0]?.rack);
    const all = lines.flatMap(({ brokers }) => brokers);
    const limit = Math.max(SHORTEST_LIMIT, Math.min(LONGEST_NAME, Math.floor(this.width / PER_CHARACTER)));
    const podLabel = labeller(all, "pod", limit);
    const rackLabel = labeller(all, "rack", limit);
    const names: TemplateResult[] = [];
    lines.forEach((line, at) => {
      const { pod, rack } = line.brokers[0] ?? {};
      const before = lines[at - 1]?.brokers[0];
      const isNewPod = at === 0 || before?.pod !== pod;
      if (hasPods && isNewPod) names.push(this.set("pod", pod, podLabel, at, (other) => other.pod === pod));
      // A band of a whole pod has many racks, and the name of none.
      const isOneRack = line.brokers.every((other) => other.rack === rack);
      if (hasRacks && isOneRack && (isNewPod || before?.rack !== rack)) {
        const isHere = (other: Broker): boolean => other.rack === rack && other.pod === pod;
        names.push(this.set("rack", rack, rackLabel, at, (other) => other.rack === rack, isHere));
      }
      const ids = line.brokers.map(({ id }) => id);
      const [word, where] = [wordOf(line), whereOf(line)];
      const label = `${ids.length === 1 ? "broker " : ""}${word}${where ? `, ${where}` : ""}`;
      const words = word.endsWith(NOUN) ? html`${word.slice(0, -NOUN.length)}<span class="noun">${NOUN}</span>` : word;
      names.push(this.button("broker", `${at + 1}`, label, ids, words, at === 0));
      if (ids.length > 1) names.push(this.opener(line, at, label));
    });
    return html`<div
      role="group"
      aria-label="Pods, racks and brokers. Select one to simulate its failure, and use the arrow keys to move"
      ${styled({ "--row": `${this.high}px` })}
      @keydown=${this.walked}
      @focusin=${this.focused}
    >
      ${names}
      ${
        open.length > 0
          ? html`<button class="close" tabindex="-1" @click=${() => this.opens(open.slice(0, -1))}>
              ◂ collapse band
            </button>`
          : nothing
      }
    </div>`;
  }

  private opens(path: readonly string[]): void {
    this.dispatchEvent(new CustomEvent("opened", { detail: path }));
  }

  private opener({ path }: Line, at: number, label: string): TemplateResult {
    return html`<button
      class="opener"
      ${styled({ "grid-row": `${at + 1}` })}
      tabindex="-1"
      aria-label="Expand ${label}"
      title="Expand this band"
      @click=${() => this.opens(path)}
    >
      ▸
    </button>`;
  }

  /** A name over all rows that it stands for; it breaks every broker that has it. */
  private set(
    kind: "pod" | "rack",
    name: string | null | undefined,
    labelOf: (name: string) => string,
    at: number,
    has: (broker: Broker) => boolean,
    isHere = has,
  ): TemplateResult {
    let end = at;
    while (this.lines[end]?.brokers.every(isHere)) end += 1;
    const ids = this.lines.flatMap(({ brokers }) => brokers.filter(has).map(({ id }) => id));
    const label = labelOf(name ?? "–");
    const tall = (end - at) * this.high >= LETTER * label.length ? " tall" : "";
    return this.button(`set ${kind}${tall}`, `${at + 1} / ${end + 1}`, `${kind} ${name ?? "none"}`, ids, label, false);
  }

  private button(
    kind: string,
    rows: string,
    label: string,
    ids: number[],
    words: string | TemplateResult,
    isFirst: boolean,
  ): TemplateResult {
    const column = kind.startsWith("set pod") ? 1 : kind.startsWith("set rack") ? 2 : 3;
    return html`<button
      class=${kind}
      ${styled({ "grid-column": `${column}`, "grid-row": rows })}
      tabindex=${isFirst ? 0 : -1}
      aria-pressed=${ids.every((id) => this.broken.includes(id))}
      aria-label=${label}
      title="${label}: click to fail or restore ${ids.length > 1 ? `its ${ids.length} brokers` : "it"}"
      @click=${() => breaks(this, ids)}
    >
      ${words === "" ? nothing : words}
    </button>`;
  }

  private walked(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
    const buttons = [...this.renderRoot.querySelectorAll("button")];
    const at = buttons.indexOf(event.target as HTMLButtonElement);
    if (step === undefined || at < 0) return;
    event.preventDefault();
    buttons[Math.max(0, Math.min(buttons.length - 1, at + step))]?.focus();
  }

  private focused({ target }: FocusEvent): void {
    for (const button of this.renderRoot.querySelectorAll("button")) button.tabIndex = button === target ? 0 : -1;
  }
}
