// Step 2: the recommendation, and the outcome of the selected pod and interval.
import { html, nothing, type TemplateResult } from "lit";
import type { RecommendedChoice, Share } from "podstripe";
import type { Inventory } from "../analysis/inventory.js";
import type { Outcome } from "../analysis/recommendation.js";
import { membersOf } from "../cluster.js";
import { numberField } from "../controls/fields.js";
import { list } from "../controls/findings.js";
import { withoutFlags } from "../controls/labels.js";
import { definitions, intervalInWords } from "../controls/rule-fields.js";
import type { Headline, Host } from "../mode.js";
import { EMPTY, message, type Cluster } from "../state.js";
import { assumedMinIsr } from "../tasks/forms.js";
import { todayAndAfter } from "../tasks/headline.js";
import type { Point } from "./chart-points.js";
import "./choice-chart.js";
import { choiceList } from "./choice-list.js";
import { keyOf, ownExemptions } from "./exemptions.js";
import { facts } from "./plan-costs.js";
import type { Queries } from "./queries.js";

/** From this many partitions, planning takes long enough for an estimate to be shown first. */
const SLOW_TO_PLAN = 2000;

const exemptOf = ({ rule }: RecommendedChoice): Cluster["exempt"] => rule.exempt ?? EMPTY.exempt;

export class PodStep {
  /** The input for which the recommendation is selected when it arrives. */
  private awaited: Cluster["texts"] | undefined;
  /** The state before and after the recommendation was selected for the user. */
  private preselected: { before: Cluster; after: Cluster } | undefined;
  /** The state after a choice or a point was selected. */
  private picked: Cluster | undefined;
  /** The state after the limit was changed while a choice was selected. The selection then follows the recommendation. */
  private limited: Cluster | undefined;
  /** Why the point that was clicked could not be selected. It is shown until the state changes. */
  private refused: { cluster: Cluster; words: string } | undefined;

  constructor(
    private readonly host: Host,
    private readonly asks: Queries,
  ) {}

  private get cluster(): Cluster {
    return this.host.asked.cluster;
  }

  private readonly change = (part: Partial<Cluster>): void => this.host.change(part);

  /** Called when the user goes to this step. A link, a file or a reload does not call it, so it keeps its inputs. */
  opened(): void {
    const { texts, canary, interval, exempt } = this.cluster;
    this.awaited = texts;
    if (!this.preselected) return;
    const { before, after } = this.preselected;
    const isUntouched = interval === after.interval && (canary === null || canary === after.canary);
    if (texts === after.texts || !isUntouched) return;
    // The input has changed, for example by gaining racks, so the recommendation is selected anew.
    this.preselected = undefined;
    this.change({ canary: null, interval: before.interval, exempt: exempt === after.exempt ? before.exempt : exempt });
  }

  /** Selects the recommendation once it is known, unless the input or the user has chosen a pod or an interval. */
  preselect(): void {
    const { texts, canary, interval } = this.cluster;
    const { brokers = [], rules = [] } = this.asks.inventory.current ?? {};
    const isDeclared = rules.length > 0 || brokers.some(({ pod }) => pod);
    if (this.awaited !== texts || canary !== null || interval !== EMPTY.interval || isDeclared)
      this.awaited = undefined;
    const best = this.asks.recommended.current?.choices[0];
    if (best && this.limited === this.cluster) {
      this.limited = undefined;
      queueMicrotask(() => this.select(best));
    }
    if (!this.awaited || !best) return;
    this.awaited = undefined;
    queueMicrotask(() => {
      const before = this.cluster;
      this.select(best);
      this.preselected = { before, after: this.cluster };
    });
  }

  private select(choice: RecommendedChoice): void {
    // The user may have changed the exemptions since the search. Only the current rule has its own.
    const own = choice.tradeoff === "current" ? undefined : ownExemptions(this.cluster);
    this.change({ canary: choice.podBrokers, interval: choice.interval, exempt: own ?? exemptOf(choice) });
    this.picked = this.cluster;
  }

  private readonly setLimit = (maxExposure: number): void => {
    const follows = this.selected !== undefined || this.cluster === this.limited || this.cluster === this.picked;
    this.change({ maxExposure });
    this.limited = follows ? this.cluster : undefined;
  };

  private async selectPoint({ interval, choices: [offered] }: Point): Promise<void> {
    if (offered) return this.select(offered);
    const { cluster } = this;
    try {
      const found = await this.asks.recommendedAt.fetch({ cluster, interval });
      if (this.host.asked.mode !== "cluster" || this.cluster !== cluster) return;
      const [best] = found.choices;
      if (best) return this.select(best);
      this.refused = { cluster, words: found.findings.map((finding) => withoutFlags(finding.message)).join("; ") };
    } catch (fault) {
      this.refused = { cluster, words: message(fault) };
    }
    this.host.requestUpdate();
  }

  private get members(): number[] {
    return membersOf(this.asks.inventory.answer?.brokers ?? [], this.cluster);
  }

  /** The recommended choice that the inputs amount to, if any. */
  private get selected(): RecommendedChoice | undefined {
    const { cluster, members } = this;
    const found = this.asks.recommended.answer;
    if (!found) return undefined;
    return [...found.choices, ...(found.nearest ? [found.nearest] : [])].find(
      (choice) =>
        choice.interval === cluster.interval &&
        choice.podBrokers.join() === members.join() &&
        keyOf(exemptOf(choice)) === keyOf(cluster.exempt),
    );
  }

  private get today(): Share | undefined {
    const { answer, fault } = this.asks.stands;
    return fault ? undefined : answer?.reach.pods.find(({ name }) => name === this.cluster.pod)?.hosted;
  }

  /** The exposure that the blast radius predicts while the selection is still being planned. */
  private get estimate(): Share | undefined {
    const { inventory, outcome, stands } = this.asks;
    const last = this.outcome?.choice;
    if (outcome.current || !last || last === this.selected) return undefined;
    return (inventory.answer?.partitions ?? 0) >= SLOW_TO_PLAN ? stands.current?.canaries : undefined;
  }

  /** The last outcome of a selection, which stays until there is a new one. */
  private get outcome(): Outcome | undefined {
    const { outcome, recommended } = this.asks;
    const { selected } = this;
    // A recommended choice has more findings, since it was checked against the limit on exposure.
    if (selected && recommended.current?.choices.includes(selected)) return { choice: selected, obstacles: [] };
    return outcome.fault ? undefined : outcome.answer;
  }

  /** Returns undefined until a pod is selected. */
  get headline(): Pick<Headline, "text" | "share" | "planned"> | undefined {
    const [choice, rough] = [this.outcome?.choice, this.estimate];
    const before = rough ? this.today : (choice?.before.partitions ?? this.today);
    if (!before || this.members.length === 0) return undefined;
    const after = rough ?? choice?.after.partitions;
    return { text: todayAndAfter(this.cluster.pod, before, after, rough !== undefined), share: before, planned: after };
  }

  render(inventory: Inventory): TemplateResult {
    const hasOutcome = inventory.listsTopics && !this.host.isIncomplete;
    return html`<section class="card outcome side" aria-labelledby="outcome">
        <h2 id="outcome">Your selection</h2>
        <p class="faint">The pod gets a new build first. ${intervalInWords(this.cluster)}</p>
        ${assumedMinIsr(this.host, inventory, this.asks.stands.fault)} ${hasOutcome ? this.comparison : nothing}
      </section>
      <section class="card advice below" aria-labelledby="advice">
        <h2 id="advice">Recommendation</h2>
        ${inventory.listsTopics ? this.advice : html`<p>A recommendation needs the current topics. Add them in step 1.</p>`}
        ${definitions}
      </section>`;
  }

  private get advice(): TemplateResult {
    const { cluster } = this;
    const { answer, fault, isStale } = this.asks.recommended;
    const found = fault ? undefined : answer;
    const limit = cluster.maxExposure ?? answer?.maxExposurePercent ?? null;
    const refused = this.refused?.cluster === cluster ? this.refused.words : undefined;
    return html`<div class="options ${found && isStale ? "old" : ""}">
      <div>
        ${numberField("Highest exposure (%)", limit, this.setLimit, { min: 1, wrong: fault })}
        ${fault ? html`<p class="fault">No recommendation: ${fault.message}</p>` : nothing}
        ${found || fault ? nothing : html`<p>Finding the best pod.</p>`}
        ${found ? choiceList(found, this.selected, (choice) => this.select(choice)) : nothing}
      </div>
      <div>
        ${
          found?.grid.length
            ? html`<choice-chart
                .found=${found}
                .interval=${cluster.interval}
                @selected=${({ detail }: CustomEvent<Point>) => void this.selectPoint(detail)}
              ></choice-chart>`
            : nothing
        }
        ${refused ? html`<p class="fault" role="alert">The selection is unchanged: ${refused}</p>` : nothing}
      </div>
    </div>`;
  }

  private get comparison(): TemplateResult {
    const { outcome, members, estimate: rough } = this;
    const { fault, isStale, result } = this.asks.outcome;
    if (members.length === 0) return html`<p>Select a choice or the canary brokers to see the outcome.</p>`;
    if (!outcome) return html`<p class=${fault ? "fault" : ""}>${fault?.message ?? "Planning."}</p>`;
    const [exposed, limit] = [outcome.choice?.after.partitions, this.asks.recommended.current?.maxExposurePercent];
    const isOver = exposed && limit && exposed.part * 100 > exposed.whole * limit;
    return html`<div class=${rough || (isStale && outcome === result?.answer) ? "old" : ""}>
      ${isOver ? html`<p class="warned" role="note">This selection is over the highest exposure of ${limit}%.</p>` : nothing}
      ${outcome.obstacles.map((words) => html`<p class="fault">This selection does not work: ${withoutFlags(words)}.</p>`)}
      ${outcome.choice ? [facts(outcome.choice.overview.lines), list({ findings: outcome.choice.findings, causes: [] })] : nothing}
    </div>`;
  }
}
