// The plan with the fewest moves: what it changes and costs, how to run it, and the way back.
import { LitElement, css, html, nothing } from "lit";
import { customElement, property } from "lit/decorators.js";
import { live } from "lit/directives/live.js";
import "@awesome.me/webawesome/dist/components/button/button.js";
import { pick } from "./checked.js";
import { commandsOf } from "./commands.js";
import "./copy-button.js";
import { emptyCanary } from "./empty-canary.js";
import { put } from "./fields.js";
import { list } from "./findings.js";
import { optionalField } from "./optional-field.js";
import { changesOf, costsList, sizeOf } from "./plan-costs.js";
import type { Batch, Moves, Planned, TopicChanges } from "./plan.js";
import { save } from "./saved.js";
import { EMPTY, type Cluster, type PlanOptions } from "./state.js";
import { panel } from "./styles.js";
import { count, counted, timed } from "./words.js";

const DRAWN = { current: "current assignment", running: "planned moves", isolated: "resulting assignment" };

/** Topics and batches that are listed; of the others it is said how many there are. */
const SHOWN = 100;
const MEGABYTE = 1_000_000;

@customElement("plan-panel")
export class PlanPanel extends LitElement {
  @property({ attribute: false }) cluster: Cluster = EMPTY;
  @property({ attribute: false }) planned: Planned | undefined;
  @property() fault = "";
  /** Whether another plan is on its way: this one is not saved any more. */
  @property({ type: Boolean, reflect: true }) old = false;

  static override styles = [
    panel,
    css`
      button[aria-current] {
        color: inherit;
        font-weight: 600;
        text-decoration: none;
      }
      .answer {
        font-size: 1.05rem;
      }
      dl > div {
        display: grid;
        grid-template-columns: 5rem minmax(0, 1fr);
        padding: 0.15rem 0;
        font-size: 0.9rem;
      }
      dt {
        color: var(--faint);
      }
      dd {
        margin: 0;
      }
      .fields {
        grid-template-columns: repeat(auto-fit, minmax(min(14rem, 100%), 1fr));
        align-items: end;
        margin: 0.8rem 0;
      }
      .commands {
        margin: 0.6rem 0;
        padding: 0;
        list-style: none;
      }
      .commands li {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 10rem;
        gap: 0.2rem 0.6rem;
        align-items: center;
        margin-bottom: 0.5rem;
      }
      pre {
        overflow-x: auto;
        margin: 0;
        padding: 0.4rem 0.6rem;
        background: var(--tint);
        font-size: 0.8rem;
      }
      @media (max-width: 44rem) {
        .commands li {
          grid-template-columns: minmax(0, 1fr);
        }
      }
      .scroll {
        overflow: auto;
        max-height: 20rem;
      }
      del {
        color: var(--faint);
      }
    `,
  ];

  override render() {
    const { planned, fault } = this;
    if (!planned && fault === "") return nothing;
    return html`
      <h2>Plan with the fewest moves${planned ? `: ${planned.subject.name}` : ""}</h2>
      ${fault === "" ? nothing : html`<p class="fault" role="alert">No plan: ${fault}</p>`}
      ${planned ? this.answer(planned) : nothing}
    `;
  }

  private answer({ subject: { canary }, findings, isolated, moves, remaining }: Planned) {
    const isIgnored = findings.some(({ code }) => code === "RULE_IGNORED");
    return html`
      ${isIgnored ? nothing : emptyCanary(isolated, canary, moves && "The plan below only empties the pod.")}
      <p class="answer">${moves?.summary ? changesOf(moves.summary) : nothingMoves(findings.length === 0)}</p>
      ${findings.length > 0 ? list(pick({ findings, notChecked: [] })) : nothing} ${this.choices(findings)}
      ${remaining > 0 ? html`<p>${counted(remaining, "partition")} left for another plan.</p>` : nothing}
      ${moves ? this.moves(moves) : nothing}
    `;
  }

  /** What the findings say can be asked for, and what is asked for already. */
  private choices(findings: Planned["findings"]) {
    const { plan } = this.cluster;
    const choice = (name: "partial" | "internalTopics", code: string, words: string) =>
      plan[name] || findings.some((finding) => finding.code === code)
        ? html`<p>
            <label>
              <input
                type="checkbox"
                .checked=${live(plan[name])}
                @change=${({ target }: Event) => this.choose({ [name]: (target as HTMLInputElement).checked })}
              />
              ${words}
            </label>
          </p>`
        : nothing;
    return [
      choice("partial", "PLAN_WITHHELD", "Plan only for partitions that can satisfy the rule"),
      choice("internalTopics", "INTERNAL_TOPICS", "Include Kafka's internal topics"),
    ];
  }

  private moves({ batches, costs, plan, rollback, topics, withoutRacks }: Moves) {
    const { throttle, perBroker } = this.cluster.plan;
    return html`
      ${
        withoutRacks
          ? html`<p class="warned">
              Broker racks are unknown, so replicas of a partition may end up in the same rack.
            </p>`
          : nothing
      }
      <div class="row" role="group" aria-label="Show in the diagram">
        Show in the diagram:
        ${Object.entries(DRAWN).map(
          ([as, words]) =>
            html`<button
              class="plain"
              aria-current=${this.cluster.as === as || nothing}
              @click=${() => this.draw(as as Cluster["as"])}
            >
              ${words}
            </button>`,
        )}
      </div>
      ${costsList(costs, throttle)} ${costs.checked.found > 0 ? list(costs.checked) : nothing}
      <div class="fields">
        ${optionalField("Throttle (MB/s)", Number(throttle) / MEGABYTE, "none", (rate) =>
          this.choose({ throttle: rate === 0 ? "" : String(Math.round(rate * MEGABYTE)) }),
        )}
        ${optionalField("New replicas per broker per batch", perBroker, "no limit", (perBroker) =>
          this.choose({ perBroker }),
        )}
      </div>
      <div class="row">${this.saveButton("plan.json", plan)} ${this.saveButton("rollback.json", rollback)}</div>
      <ul class="commands">
        ${commandsOf("plan.json", "rollback.json", throttle).map(
          ({ label, text }) =>
            html`<li>
              <pre tabindex="0" role="region" aria-label="Command to ${label}">${text}</pre>
              <copy-button words="Copy “${label}”" .text=${() => text}></copy-button>
            </li>`,
        )}
      </ul>
      <p class="faint">If the plan is still running, cancel it before you roll it back.</p>
      ${batches.length > 1 ? batchesTable(batches, this.old) : nothing}
      <h2>Changes by topic</h2>
      ${topics.slice(0, SHOWN).map((topic) => topicItem(topic, topics.length === 1))}
      ${topics.length > SHOWN ? html`<p>... and ${counted(topics.length - SHOWN, "more topic")} in the full plan.</p>` : nothing}
    `;
  }

  /** The picture lies above, out of sight. */
  private draw(as: Cluster["as"]): void {
    put(this, { as });
    scrollTo({ top: 0 });
  }

  private saveButton(file: string, content: Blob) {
    return html`<wa-button size="s" appearance="outlined" ?disabled=${this.old} @click=${() => save(file, content)}>
      Save ${file}
    </wa-button>`;
  }

  private choose(part: Partial<PlanOptions>): void {
    put(this, { plan: { ...this.cluster.plan, ...part } });
  }
}

/** Whether it is because everything is as it should be, the findings say. */
const nothingMoves = (isFine: boolean): string =>
  isFine ? "No moves are needed: every partition satisfies the rule." : "No plan was generated.";

function batchesTable(batches: readonly Batch[], isOld: boolean) {
  const digits = Math.max(3, String(batches.length).length);
  const rows = batches.slice(0, SHOWN).map(({ partitions, replicas, bytes, seconds, plan, rollback }, at) => {
    const name = `batch-${String(at + 1).padStart(digits, "0")}`;
    const link = (words: string, file: string, content: Blob) =>
      html`<button class="plain" aria-label="Save ${file}" ?disabled=${isOld} @click=${() => save(file, content)}>
        ${words}
      </button>`;
    return html`<tr>
      <th scope="row">${at + 1}</th>
      <td>${count(partitions)}</td>
      <td>${count(replicas)}</td>
      <td>${bytes === null ? "?" : sizeOf(bytes)}</td>
      <td>${seconds === null ? "?" : timed(Number(seconds))}</td>
      <td>${link("plan", `${name}.json`, plan)} ${link("rollback", `${name}-rollback.json`, rollback)}</td>
    </tr>`;
  });
  return html`<h2>${counted(batches.length, "batch", "batches")}, run in order</h2>
    <p class="faint">
      Each batch is a separate file. Execute it after --verify reports that the previous batch is complete.
    </p>
    <div class="scroll" tabindex="0" role="region" aria-label="Batches">
      <table>
        <thead>
          <tr>
            ${["batch", "partitions", "new replicas", "bytes", "minimum time", "save"].map(
              (name) => html`<th scope="col">${name}</th>`,
            )}
          </tr>
        </thead>
        <tbody>
          ${rows}
        </tbody>
      </table>
    </div>
    ${batches.length > SHOWN ? html`<p>... and ${count(batches.length - SHOWN)} more.</p>` : nothing}`;
}

const topicItem = ({ name, partitions, changes }: TopicChanges, isOpen: boolean) =>
  html`<details ?open=${isOpen}>
    <summary>${name}: ${counted(partitions, "partition")}</summary>
    <div class="scroll" tabindex="0" role="region" aria-label="Changes to ${name}">
      <table>
        <tbody>
          ${changes.map(
            ({ partition, before, after, reason }) =>
              html`<tr>
                <th scope="row">${partition}</th>
                <td>
                  <del>${before?.join(", ")}</del> → ${after?.join(", ")}
                  <div class="faint">${reason}</div>
                </td>
              </tr>`,
          )}
        </tbody>
      </table>
      ${partitions > changes.length ? html`<p>... and ${count(partitions - changes.length)} more in the full plan.</p>` : nothing}
    </div>
  </details>`;
