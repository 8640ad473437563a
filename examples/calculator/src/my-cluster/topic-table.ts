// The sortable, searchable table of topics. Dispatches "selected" with the name of a topic.
import { LitElement, css, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { textField } from "../controls/fields.js";
import type { TopicChanges } from "../analysis/plan.js";
import { panel } from "../controls/styles.js";
import { count, counted } from "../controls/words.js";
import { byName, withMoves, type TopicRow as Row } from "./topic-row.js";

const COLUMNS: Record<keyof Row, string> = {
  name: "topic",
  offline: "offline",
  underMinIsr: "under min\u00a0ISR",
  violations: "violate rule",
  exposed: "on canary",
  moves: "to move",
  partitions: "partitions",
};
const HARMFUL = new Set<string>(["offline", "underMinIsr", "violations"]);
const MOST_ROWS = 500;

@customElement("topic-table")
export class TopicTable extends LitElement {
  /** Worst first. */
  @property({ attribute: false }) rows: readonly Row[] | undefined;
  @property({ attribute: false }) changes: readonly TopicChanges[] | undefined;
  @property({ attribute: false }) hasRule = true;
  @property() selected: string | undefined;
  @state() private search = "";
  @state() private order: { column: keyof Row; isAscending: boolean } | undefined;

  static override styles = [
    panel,
    css`
      .scroll {
        max-height: 14rem;
      }
      thead th {
        position: sticky;
        z-index: 1;
        top: 0;
        background: var(--paper);
        vertical-align: bottom;
      }
      /* On a narrow screen, the names stay visible while the figures scroll. */
      tbody th {
        position: sticky;
        left: 0;
        background: var(--paper);
      }
      th button.plain {
        min-height: 1.5rem;
        font-size: inherit;
        text-align: inherit;
      }
      thead button.plain {
        color: inherit;
        font-size: 0.8rem;
        text-decoration: none;
      }
      tbody button.plain {
        overflow: hidden;
        max-width: min(16rem, 42vw);
        text-overflow: ellipsis;
        vertical-align: middle;
        white-space: nowrap;
      }
      tr[aria-current] > * {
        background: var(--tint);
      }
      .harm {
        color: var(--broken);
        font-weight: 600;
      }
    `,
  ];

  private get shown(): Row[] {
    const { rows, changes, order } = this;
    const search = this.search.trim().toLowerCase();
    const shown = withMoves(rows, changes).filter(({ name }) => name.toLowerCase().includes(search));
    if (!order) return shown;
    const { column, isAscending } = order;
    const compare = (left: Row, right: Row): number =>
      column === "name" ? byName(left, right) : (left[column] ?? -1) - (right[column] ?? -1);
    return shown.sort((left, right) => (isAscending ? compare(left, right) : compare(right, left)));
  }

  override render(): TemplateResult {
    const { shown, rows, order } = this;
    const hidden = [...(this.changes ? [] : ["moves"]), ...(this.hasRule ? [] : ["violations", "exposed"])];
    const columns = (Object.keys(COLUMNS) as (keyof Row)[]).filter((column) => !hidden.includes(column));
    return html`<h2>Topics${order ? "" : ", worst first"}</h2>
      ${textField("Search topics", this.search, (search) => (this.search = search))}
      <div class="scroll" tabindex="0" role="region" aria-label="Table of topics">
        <table>
          <thead>
            <tr>
              ${columns.map((column) => this.heading(column))}
            </tr>
          </thead>
          <tbody>
            ${shown.slice(0, MOST_ROWS).map((row) => this.row(row, columns.slice(1)))}
          </tbody>
        </table>
      </div>
      <p class="faint" role="status">
        ${rows ? `${count(Math.min(shown.length, MOST_ROWS))} of ${counted(rows.length, "topic")}. Figures count partitions.` : ""}
        ${shown.length > MOST_ROWS ? "Search or sort to see the others." : ""}
      </p>`;
  }

  /** A click sorts by a column, a second one reverses it, and a third restores the worst-first order. */
  private heading(column: keyof Row): TemplateResult {
    const own = this.order?.column === column ? this.order : undefined;
    const first = column === "name";
    const next = !own
      ? { column, isAscending: first }
      : own.isAscending === first
        ? { column, isAscending: !first }
        : undefined;
    return html`<th scope="col" aria-sort=${own ? (own.isAscending ? "ascending" : "descending") : nothing}>
      <button class="plain" @click=${() => (this.order = next)}>
        ${COLUMNS[column]}<span aria-hidden="true">${own ? (own.isAscending ? " ▲" : " ▼") : ""}</span>
      </button>
    </th>`;
  }

  private row(row: Row, columns: readonly (keyof Row)[]): TemplateResult {
    const select = (): boolean => this.dispatchEvent(new CustomEvent("selected", { detail: row.name }));
    const isSelected = row.name === this.selected;
    return html`<tr aria-current=${isSelected || nothing}>
      <th scope="row">
        <button class="plain" title=${row.name} aria-current=${isSelected || nothing} @click=${select}>
          ${row.name}
        </button>
      </th>
      ${columns.map((column) => {
        const value = row[column] as number | null;
        return html`<td class=${value && HARMFUL.has(column) ? "harm" : ""}>
          ${value === null ? "unknown" : count(value)}
        </td>`;
      })}
    </tr>`;
  }
}
