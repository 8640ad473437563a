// A chart of exposure against coverage, with a point for each interval and the cost of each choice.
import { LitElement, html, nothing, type TemplateResult } from "lit";
import { customElement, property, state } from "lit/decorators.js";
import { styled } from "podstripe-elements/diagram";
import type { Advice } from "../../compute/answers/advice.js";
import { count, counted } from "../../words.js";
import { laidOut, type Mark, type Placed } from "./layout.js";
import { axisOf, pointsOf, toCopy, type Point } from "./points.js";
import { chartStyles } from "./styles.js";

/** The interval of KIP-1095's example, which is always shown. */
const USUAL_INTERVAL = 10;

const costsOf = ({ choices }: Point): string[] =>
  choices.map((own) => toCopy(own) + (choices.length > 1 ? ` for ${counted(own.podBrokers.length, "broker")}` : ""));

function describe(point: Point): string {
  const { interval, exposure, coverage, choices, obstacle } = point;
  const figures =
    `Interval ${interval} exposes ${choices.length > 0 ? "" : "about "}${exposure.percent}% of the partitions, and ` +
    `covers ${count(coverage.part)} of ${counted(coverage.whole, "topic")}.`;
  if (obstacle) return `${figures} It does not work: ${obstacle}.`;
  return choices.length > 0 ? `${figures} To copy: ${costsOf(point).join(", ")}.` : figures;
}

/** Shifts a label from the centre of its mark to one side. */
const shift = (direction: number): string => `calc(${50 * direction - 50}% + ${direction}rem)`;

const costLabel = ({ x, y, lift, side: [right, up], lines }: Mark & Placed): TemplateResult =>
  html`<span
    class="cost"
    ${styled({ left: `${x}%`, top: `${100 - y - lift}%`, translate: `${shift(right)} ${shift(-up)}` })}
    >${lines.join("\n")}</span
  >`;

/** Dispatches `selected` with a point that works. */
@customElement("interval-chart")
export class IntervalChart extends LitElement {
  @property({ attribute: false }) found: Advice | undefined;
  /** The selected interval. */
  @property({ attribute: false }) interval = 0;
  @state() private pointed: number | undefined;

  static override styles = chartStyles;

  override render(): TemplateResult | typeof nothing {
    if (!this.found) return nothing;
    const [points, limit] = [pointsOf(this.found), this.found.maxExposurePercent];
    const exposures = points.map(({ exposure }) => exposure.percentNumber ?? 0);
    const across = axisOf([...exposures, Math.min(limit, 1.5 * Math.max(...exposures))]);
    const up = axisOf(points.map(({ coverage }) => coverage.percentNumber ?? 0));
    const marks = points.map((point) => ({
      ...point,
      x: across.at(point.exposure.percentNumber ?? 0),
      y: up.at(point.coverage.percentNumber ?? 0),
      isNeeded: point.choices.length > 0 || point.interval === USUAL_INTERVAL,
      lines: costsOf(point),
    }));
    const line = [...marks].sort((left, right) => right.interval - left.interval).map(({ x, y }) => `${x},${100 - y}`);
    const shown = laidOut(marks).sort((left, right) => right.interval - left.interval);
    const described = points.find(({ interval }) => interval === this.pointed);
    return html`<p class="faint">Coverage: topics with a canary partition</p>
      <div class="plot" role="group" aria-label="Exposure against coverage, by interval">
        <div aria-hidden="true">
          ${across.at(limit) < 100 ? html`<span class="limit" ${styled({ left: `${across.at(limit)}%` })}>over the limit</span>` : nothing}
          ${up.ticks.map((tick) => html`<span class="y" ${styled({ bottom: `${up.at(tick)}%` })}><i>${tick}%</i></span>`)}
          ${across.ticks.map((tick) => html`<span class="x" ${styled({ left: `${across.at(tick)}%` })}>${tick}%</span>`)}
          <svg viewBox="0 0 100 100" preserveAspectRatio="none">
            <polyline points=${line.join(" ")}></polyline>
            <path class="dots" d=${marks.map(({ x, y }) => `M${x},${100 - y}h0.01`).join("")}></path>
            <path stroke-dasharray="2" d=${shown.map(({ x, y, lift }) => `M${x},${100 - y}v${-lift}`).join("")}></path>
          </svg>
          ${shown.filter(({ lines }) => lines.length > 0).map(costLabel)}
        </div>
        ${shown.map((mark) => this.button({ ...mark, y: mark.y + mark.lift }))}
      </div>
      <p class="faint across">Exposure: partitions that a bad build reaches</p>
      <p class="legend" aria-hidden="true">
        <span><b class="mark offered"></b> planned, with its data to copy</span>
        <span><b class="mark"></b> only estimated</span>
        <span><b class="mark blocked"></b> does not work</span>
      </p>
      <p class="reason">
        ${described ? describe(described) : "Each number is an interval. Select one to get the best brokers for it."}
      </p>`;
  }

  private button(mark: Point & Mark): TemplateResult {
    const { interval, choices, obstacle, x, y } = mark;
    const [point, leave] = [() => (this.pointed = interval), () => (this.pointed = undefined)];
    const select = () =>
      obstacle ? point() : this.dispatchEvent(new CustomEvent<Point>("selected", { detail: mark }));
    return html`<button
      class="mark ${obstacle ? "blocked" : choices.length > 0 ? "offered" : ""}"
      ${styled({ left: `${x}%`, bottom: `${y}%` })}
      aria-label=${describe(mark)}
      aria-pressed=${interval === this.interval}
      @click=${select}
      @focus=${point}
      @blur=${leave}
      @pointerenter=${point}
      @pointerleave=${leave}
    >
      ${interval}
    </button>`;
  }
}
