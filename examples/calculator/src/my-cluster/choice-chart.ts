// A chart of pod size against interval, which shows the choices that work and why the others do not.
import { LitElement, css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import type { Recommendation } from "podstripe";
import type { Cell } from "../analysis/recommendation.js";
import { withoutFlags } from "../controls/labels.js";

type GridCell = Recommendation["grid"][number];
type Kind = NonNullable<GridCell["obstacle"]> | "best" | "works";

const KINDS: Record<Kind, readonly [sign: string, words: string]> = {
  best: ["★", "recommended"],
  works: ["✓", "works"],
  exposure: ["%", "too much exposure"],
  disks: ["D", "disks too full"],
  noCanary: ["0", "no canary partition"],
  replicationFactor: ["F", "too few brokers for the replication factor"],
  racks: ["R", "too few racks"],
  quorum: ["Q", "quorum at risk"],
  members: ["B", "too few eligible brokers"],
  plan: ["!", "the plan has an error"],
};

const isAt = (cell: Cell, other: Cell | undefined): boolean =>
  cell.podSize === other?.podSize && cell.interval === other.interval;

/** Dispatches `selected` with a cell that works. It is one stop of the Tab key, and arrow keys move within it. */
@customElement("choice-chart")
export class ChoiceChart extends LitElement {
  @property({ attribute: false }) cells: readonly GridCell[] = [];
  @property({ attribute: false }) best: Cell | undefined;
  @property({ attribute: false }) selected: Cell | undefined;
  @state() private focused: Cell | undefined;
  @state() private hovered: Cell | undefined;

  static override styles = css`
    :host {
      display: block;
      font-size: 0.8rem;
    }
    table {
      width: 100%;
      border-spacing: 2px;
      table-layout: fixed;
      font-variant-numeric: tabular-nums;
    }
    th,
    caption {
      padding: 0;
      color: var(--faint);
      font-size: 0.75rem;
      font-weight: 400;
    }
    td[tabindex] {
      height: 1.5rem;
      padding: 0;
      border-radius: 3px;
      text-align: center;
      cursor: default;
    }
    td[tabindex],
    .legend b {
      background: var(--surface);
      color: var(--faint);
    }
    td.works,
    .legend .works {
      background: color-mix(in srgb, var(--good) 22%, var(--paper));
      color: var(--ink);
      cursor: pointer;
    }
    td.best,
    .legend .best {
      background: var(--good);
      color: var(--paper);
      cursor: pointer;
    }
    td[aria-selected="true"] {
      outline: 2px solid var(--accent);
    }
    td:focus-visible {
      outline: 3px dotted var(--ink);
    }
    .legend {
      display: flex;
      flex-wrap: wrap;
      gap: 0.2rem 0.8rem;
      margin: 0.3rem 0;
    }
    .legend b {
      display: inline-block;
      width: 1.2rem;
      border-radius: 3px;
      font-weight: 400;
      text-align: center;
    }
    .reason {
      min-height: 2.9em;
      margin: 0;
      font-size: 0.85rem;
      overflow-wrap: anywhere;
    }
  `;

  private get axes(): { sizes: number[]; intervals: number[] } {
    const values = (name: keyof Cell): number[] =>
      [...new Set(this.cells.map((cell) => cell[name]))].sort((left, right) => left - right);
    return { sizes: values("podSize"), intervals: values("interval") };
  }

  private find(place: Cell | undefined): GridCell | undefined {
    return this.cells.find((cell) => isAt(cell, place));
  }

  private kindOf(cell: GridCell): Kind {
    return cell.obstacle ?? (isAt(cell, this.best) ? "best" : "works");
  }

  private describe(cell: GridCell): string {
    const verdict = cell.obstacle ? "does not work" : this.kindOf(cell) === "best" ? "is recommended" : "works";
    return `Pod size ${cell.podSize} at interval ${cell.interval} ${verdict}: ${withoutFlags(cell.message)}.`;
  }

  override render(): TemplateResult {
    const { sizes, intervals } = this.axes;
    const active = this.find(this.focused) ?? this.find(this.selected);
    const stop = active ?? this.find(this.best) ?? this.cells[0];
    const described = this.find(this.hovered) ?? active;
    const kinds = new Set<string>(this.cells.map((cell) => this.kindOf(cell)));
    return html`<table
        role="grid"
        @focusout=${() => (this.focused = undefined)}
        @pointerleave=${() => (this.hovered = undefined)}
      >
        <caption>
          Rows: brokers in the pod. Columns: canary interval.
        </caption>
        <thead>
          <tr>
            <td></td>
            ${intervals.map((interval) => html`<th scope="col">${interval}</th>`)}
          </tr>
        </thead>
        <tbody>
          ${sizes.map(
            (podSize) =>
              html`<tr>
                <th scope="row">${podSize}</th>
                ${intervals.map((interval) => this.cell(this.find({ podSize, interval }), stop))}
              </tr>`,
          )}
        </tbody>
      </table>
      <p class="legend" aria-hidden="true">
        ${Object.entries(KINDS).map(([kind, [sign, words]]) =>
          kinds.has(kind) ? html`<span><b class=${kind}>${sign}</b> ${words}</span>` : nothing,
        )}
      </p>
      <p class="reason">
        ${described ? this.describe(described) : "Point at a cell to see why it works or does not."}
      </p>`;
  }

  private cell(cell: GridCell | undefined, stop: Cell | undefined): TemplateResult {
    if (!cell) return html`<td></td>`;
    return html`<td
      class=${this.kindOf(cell)}
      tabindex=${isAt(cell, stop) ? 0 : -1}
      aria-label=${this.describe(cell)}
      aria-selected=${isAt(cell, this.selected)}
      @click=${() => this.select(cell)}
      @keydown=${(event: KeyboardEvent) => this.pressed(event, cell)}
      @focus=${() => ([this.focused, this.hovered] = [cell, undefined])}
      @pointerenter=${() => (this.hovered = cell)}
    >
      ${KINDS[this.kindOf(cell)][0]}
    </td>`;
  }

  private select({ podSize, interval, obstacle }: GridCell): void {
    if (!obstacle) this.dispatchEvent(new CustomEvent<Cell>("selected", { detail: { podSize, interval } }));
  }

  private pressed(event: KeyboardEvent, cell: GridCell): void {
    const { sizes, intervals } = this.axes;
    const [row, column] = [sizes.indexOf(cell.podSize), intervals.indexOf(cell.interval)];
    const target = {
      ArrowUp: { row: row - 1, column },
      ArrowDown: { row: row + 1, column },
      ArrowLeft: { row, column: column - 1 },
      ArrowRight: { row, column: column + 1 },
      Home: { row, column: 0 },
      End: { row, column: intervals.length - 1 },
    }[event.key];
    if (target)
      this.renderRoot.querySelector("tbody")?.rows[target.row]?.querySelectorAll("td")[target.column]?.focus();
    else if (event.key === "Enter" || event.key === " ") this.select(cell);
    else return;
    event.preventDefault();
  }
}
