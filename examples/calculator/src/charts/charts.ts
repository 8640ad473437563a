// How even the brokers are, how leaders fall over seeds, and what other intervals and pod sizes would do.
import { LitElement, css, html, nothing, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import { memo } from "podstripe-elements/data";
import "./broker-load.js";
import type { Load } from "./broker-load.js";
import type { Chart } from "./chart.js";
import { chartStyles } from "./chart-styles.js";
import { inPods } from "../cluster.js";
import { drawn } from "./drawn.js";
import { breaks, put } from "../controls/fields.js";
import { intervalChart } from "./interval-chart.js";
import type { Placed } from "../analysis/placed.js";
import { membersOf } from "../design/pod-size.js";
import type { Reached } from "../analysis/reached.js";
import { seedChart } from "./seed-chart.js";
import { sizeChart } from "./size-chart.js";
import { EXAMPLE, type Setting } from "../state.js";
import { panel } from "../controls/styles.js";
import type { Skew } from "../analysis/told.js";

@customElement("placement-charts")
export class Charts extends LitElement {
  @property({ attribute: false }) setting: Setting = EXAMPLE;
  @property({ attribute: false }) placed: Placed | undefined;
  @property({ attribute: false }) reached: Reached | undefined;
  @property({ attribute: false }) skew: Skew = [];
  /** Why nothing is known of seeds. */
  @property() fault = "";

  static override styles = [
    panel,
    chartStyles,
    css`
      .charts {
        display: grid;
        gap: 1.4rem 1.2rem;
        grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr));
      }
      broker-load {
        grid-column: 1 / -1;
      }
      /* A chart that comes later moves nothing. */
      figure > div {
        min-height: 6rem;
      }
      #exposure > div {
        aspect-ratio: 420 / 180;
        max-width: 420px;
      }
    `,
  ];

  override render() {
    const figure = (id: string, words: unknown) =>
      html`<figure id=${id}>
        <figcaption>${words}</figcaption>
        <div></div>
      </figure>`;
    const seeds = this.skew[0]?.seeds.count ?? 0;
    return html`<div class="charts">
      <broker-load
        id="load"
        .brokers=${this.setting.brokers}
        .pod=${this.setting.pod}
        .loads=${this.placed && this.loads(this.placed)}
      ></broker-load>
      ${figure("exposure", "Canary partitions (%) by interval; the large dot is the current interval")}
      ${figure("sizes", "Canary broker load relative to other brokers, by interval and pod size; ✕ too few brokers")}
      ${
        seeds > 0
          ? figure("skew", `Leaders per broker over ${seeds} seeds: range, median ●, 95th percentile |, even share ┊`)
          : this.fault
            ? html`<p class="faint">Leader balance is unavailable: ${this.fault}</p>`
            : nothing
      }
    </div>`;
  }

  private readonly loads = memo((placed: Placed) => (): Load[] => loadsOf(placed));

  protected override updated(changed: PropertyValues): void {
    const { setting, reached, skew } = this;
    const { brokers, pod, interval } = setting;
    if (changed.has("reached") && reached) {
      this.later("exposure", () =>
        this.put(
          "exposure",
          intervalChart(reached, interval, (interval) => put(this, { interval })),
        ),
      );
      const size = brokers.filter((broker) => broker.pod === pod).length;
      this.later("sizes", () =>
        this.put(
          "sizes",
          sizeChart(reached, interval, size, (interval, size) =>
            put(this, { interval, brokers: inPods(brokers, membersOf(brokers, pod, size), pod) }),
          ),
        ),
      );
    }
    if (changed.has("skew") && skew.length > 0) {
      this.later("skew", () =>
        this.put(
          "skew",
          seedChart(skew, brokers, pod, (ids) => breaks(this, ids)),
        ),
      );
    }
  }

  private readonly waits = new Map<string, ReturnType<typeof setTimeout>>();

  /** The picture comes first: a chart is drawn when nothing changed for a while, each in a task of its own. */
  private later(chart: string, draw: () => void): void {
    clearTimeout(this.waits.get(chart));
    this.waits.set(chart, setTimeout(draw, 120 + 40 * this.waits.size));
  }

  private put<T>(figure: string, chart: Chart<T>): void {
    this.renderRoot.querySelector(`#${figure} > div`)?.replaceChildren(drawn(chart));
  }
}

/** Counted here: the placer leaves it out where there are many partitions. */
function loadsOf({ topics: [topic] }: Placed): Load[] {
  const { replicas, replicationFactor } = topic;
  const loads: Load[] = [];
  for (let at = 0; at < replicas.length; at += 1) {
    const broker = replicas[at] ?? 0;
    const load = (loads[broker] ??= { broker, leaders: 0, replicas: 0 });
    load.replicas += 1;
    if (at % replicationFactor === 0) load.leaders += 1;
  }
  return Object.values(loads);
}
