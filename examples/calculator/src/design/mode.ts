// Design mode: a simulated cluster and topic.
import { html, nothing, type TemplateResult } from "lit";
import { columnsOfPlaced, inRows, memo, type Columns, type Grid } from "podstripe-elements/data";
import "../controls/answers-panel.js";
import "./cluster-panel.js";
import "../controls/copy-button.js";
import { cardOf } from "../sharing/facts.js";
import { gaps, list } from "../controls/findings.js";
import type { Wrong } from "../controls/labels.js";
import "./first-steps.js";
import { faultHeadline, inputsOf, reachBar, type Headline, type Host, type Mode } from "../mode.js";
import { RolloutView } from "../controls/rollout-view.js";
import { definitions, intervalInWords } from "../controls/rule-fields.js";
import { sentence, share, type Known } from "../controls/sentence.js";
import { NEW_TOPIC, taskOf, type Setting } from "../state.js";
import "./topic-panel.js";
import { Query } from "../workers/query.js";
import { STEPS, isSetting } from "./presets.js";
import { advancedFields, canaryFields } from "./fields.js";

export class DesignMode implements Mode {
  private readonly placed: Query<"placed">;
  private readonly reached: Query<"reached">;
  private readonly pinned: Query<"pinned">;
  private readonly told: Query<"told">;
  private readonly why: Query<"why">;
  private readonly assignment: Query<"assignment">;
  private readonly plan: Query<"designPlan">;
  private readonly rollout: RolloutView;
  private isAdvanced = false;
  /** The last sentence, which stays until there is a new one. */
  private said = "";

  constructor(private readonly host: Host) {
    const { engine } = host;
    this.placed = new Query(engine, "placed", "Placing replicas");
    this.reached = new Query(engine, "reached", "Computing the blast radius");
    this.pinned = new Query(engine, "pinned", "Placing the pinned configuration");
    this.told = new Query(engine, "told", "Sampling 100 seeds");
    this.why = new Query(engine, "why", "Explaining the placement");
    this.assignment = new Query(engine, "assignment", "Exporting");
    this.plan = new Query(engine, "designPlan", "Exporting");
    this.rollout = new RolloutView(host, "designRollout");
  }

  get queries(): Mode["queries"] {
    const { placed, reached, pinned, told, why, assignment, plan, rollout } = this;
    return [placed, reached, pinned, told, why, assignment, plan, rollout.query];
  }

  ask(): void {
    const { design, pinned } = this.host.asked;
    const placing = inputsOf(design, "broken", "minIsr");
    this.placed.ask(design, placing);
    const [setting, answer] = [this.shownSetting, this.placed.answer];
    if (setting && answer) this.reached.ask({ setting, placement: answer }, [setting]);
    if (pinned && answer) this.pinned.ask(pinned, [pinned]);
    if (this.isAdvanced && this.placed.current) this.told.ask(design, placing);
    this.rollout.ask(design, inputsOf(design, "broken"));
  }

  /** The setting of the placement on screen, with the current simulated failure. */
  private get shownSetting(): Setting | undefined {
    const { broken, minIsr } = this.host.asked.design;
    return this.placed.result && this.withFailure(this.placed.result.question, broken, minIsr);
  }

  private readonly withFailure = memo((setting: Setting, broken: number[], minIsr: number): Setting => ({
    ...setting,
    broken,
    minIsr,
  }));

  private get known(): Known | undefined {
    const [setting, result] = [this.shownSetting, this.reached.result];
    const reached = result && { ...result.answer, setting: result.question.setting };
    return setting && { setting, placed: this.placed.answer, reached };
  }

  private get fault(): Wrong | undefined {
    return this.placed.fault ?? (this.host.asked.design.broken.length > 0 ? this.reached.fault : undefined);
  }

  get headline(): Headline {
    const { known, fault } = this;
    const { design, pinned } = this.host.asked;
    if (known) this.said = sentence(known) ?? this.said;
    const pin = (): void => this.host.become({ pinned: pinned ? null : (this.shownSetting ?? null) });
    return {
      text: this.said,
      fault: fault && faultHeadline(fault),
      share: known && share(known),
      name: `${design.topic} (simulated)`,
      action: known && html`<button class="plain" @click=${pin}>${pinned ? "Unpin" : "Pin to compare"}</button>`,
    };
  }

  render(): TemplateResult {
    const { host, fault } = this;
    const { design } = host.asked;
    const wrong = this.placed.fault ?? this.reached.fault;
    const faded = host.isIncomplete || this.placed.isStale ? "old" : "";
    return html`<div class="design">
      <section class="stage card" aria-label="Canary rule and diagram">
        ${canaryFields(design, (part) => host.change(part), wrong)}
        ${fault ? html`<p class="card reason">${fault.message}</p>` : nothing} ${this.diagram(faded)} ${this.comparison}
        <p class="faint">${intervalInWords(design)}</p>
      </section>
      <section class="setup" aria-label="Cluster and topic">
        <cluster-panel .setting=${design}></cluster-panel>
        <topic-panel .setting=${design} .wrong=${wrong}></topic-panel>
        ${definitions}
      </section>
      <section class="answers" aria-label="Results">${this.results(faded)}</section>
      <section class="more" aria-label="Details">
        <first-steps .setting=${design}></first-steps>
        ${this.preflight} ${this.placed.answer ? this.rollout.render(design.broken) : nothing}
        <details class="advanced" .open=${this.isAdvanced} @toggle=${this.toggled}>
          <summary>Advanced</summary>
          ${advancedFields(design, (part) => host.change(part), wrong)} ${this.isAdvanced ? this.charts : nothing}
        </details>
      </section>
    </div>`;
  }

  private readonly toggled = ({ target }: Event): void => {
    this.isAdvanced = (target as HTMLDetailsElement).open;
    if (this.isAdvanced) void import("../charts/charts.js");
    this.host.requestUpdate();
  };

  private readonly rows = memo(inRows);
  private readonly columns = memo(columnsOfPlaced);
  private readonly grid = memo(
    (columns: Columns, rows: Grid["rows"], broken: Grid["broken"], conditions: Grid["conditions"]): Grid => ({
      ...columns,
      rows,
      broken,
      conditions,
    }),
  );

  private diagram(faded: string): TemplateResult {
    const [setting, placed, reached] = [this.shownSetting, this.placed.answer, this.reached.result];
    if (!setting || !placed) return html`<div class="coming"></div>`;
    // Marks and reasons are shown only if they belong to this placement.
    const conditions = reached?.question.setting === setting ? reached.answer.partitions[0] : undefined;
    const why = this.why.result?.question.setting === setting ? this.why.result : undefined;
    return html`<podstripe-matrix
      class=${faded}
      .grid=${this.grid(this.columns(placed), this.rows(setting.brokers), setting.broken, conditions)}
      .why=${why && { partition: why.question.partition, words: why.answer }}
      @looked=${({ detail }: CustomEvent<number>) => this.why.ask({ setting, partition: detail }, [setting, detail])}
    ></podstripe-matrix>`;
  }

  private get comparison(): unknown {
    const { result } = this.pinned;
    if (!result || result.question !== this.host.asked.pinned) return nothing;
    const { question: setting, answer } = result;
    const known = { setting, placed: answer.placed, reached: { ...answer.reached, setting } };
    return html`<div class="pinned">
      <p>Pinned: ${sentence(known)}</p>
      <div class="row">${reachBar(share(known))}</div>
    </div>`;
  }

  private get charts(): TemplateResult {
    return html`<placement-charts
      .setting=${this.shownSetting ?? this.host.asked.design}
      .placed=${this.placed.answer}
      .reached=${this.reached.answer}
      .skew=${this.told.fault ? NO_SKEW : (this.told.answer ?? NO_SKEW)}
      .fault=${this.told.fault?.message ?? ""}
    ></placement-charts>`;
  }

  private get preflight(): unknown {
    const checked = this.placed.fault || this.reached.fault ? undefined : this.reached.answer?.preflight;
    if (!checked) return html`<div class="preflight"></div>`;
    const found = html`${checked.found === 0 ? html`<p>No warnings.</p>` : list(checked)} ${gaps(checked)}`;
    const isExample = STEPS.some(({ setting }) => isSetting(this.host.asked.design, setting));
    return html`<div class="preflight">
      <h2>Preflight checks</h2>
      ${
        isExample
          ? html`<details>
              <summary>What this example would need in production</summary>
              ${found}
            </details>`
          : found
      }
    </div>`;
  }

  /** Carries the topic and the rule over to My cluster, which selects the pod's brokers once it knows the cluster. */
  private readonly createForReal = (): void => {
    const { design, cluster } = this.host.asked;
    const topic = {
      ...NEW_TOPIC,
      name: design.topic,
      partitions: design.partitions,
      replicationFactor: design.replicationFactor,
    };
    const task = { ...taskOf(cluster), kind: "create" as const, newTopics: [topic] };
    const hasRule = design.interval > 0 && design.brokers.some(({ pod }) => pod === design.pod);
    const pod = cluster.texts.length > 0 ? cluster.pod : design.pod;
    const rule = hasRule ? { pod, interval: design.interval, canary: cluster.canary ?? [] } : {};
    this.host.become({ mode: "cluster", cluster: { ...cluster, ...rule, task, step: "pod", broken: [] } });
    if (hasRule) this.host.designed = { ...design };
  };

  get sharing(): Mode["sharing"] {
    const [{ matrix, isIncomplete }, setting] = [this.host, this.shownSetting];
    if (isIncomplete || !this.placed.current || !setting || (setting.broken.length > 0 && !this.reached.current)) {
      return { matrix };
    }
    const [name, minIsr] = [`${setting.topic} (simulated)`, String(setting.minIsr)];
    return { matrix, card: cardOf({ ...setting, name, judged: setting, minIsr, sentence: this.said }) };
  }

  private results(faded: string): TemplateResult {
    const { host, shownSetting: setting } = this;
    const placed = host.isIncomplete ? undefined : this.placed.current;
    const reached = this.placed.fault ? undefined : this.reached.answer;
    const copy = (query: Query<"assignment"> | Query<"designPlan">) => () => query.fetch(setting as Setting);
    // The simulated brokers' ids may exist in the loaded cluster too, where the assignment would break the rule.
    const isLoaded = host.asked.cluster.texts.length > 0;
    return html`
      <div class="use">
        <h2>Use this topic</h2>
        <button class="button primary" @click=${this.createForReal}>
          Place it on ${isLoaded ? "the loaded cluster" : "a real cluster"}
        </button>
        ${
          isLoaded
            ? html`<p class="warned" role="note">This diagram is a simulation. It does not fit the loaded cluster.</p>`
            : html`<p class="faint">These are only for the simulated brokers:</p>
                <div class="row">
                  <copy-button
                    id="create"
                    words="Copy assignment"
                    ?disabled=${!placed}
                    .text=${copy(this.assignment)}
                  ></copy-button>
                  <copy-button id="plan" words="Copy plan" ?disabled=${!placed} .text=${copy(this.plan)}></copy-button>
                </div>`
        }
      </div>
      <answers-panel class=${faded} .reach=${reached} .fault=${this.reached.fault?.message ?? ""}></answers-panel>
    `;
  }
}

const NO_SKEW: never[] = [];
