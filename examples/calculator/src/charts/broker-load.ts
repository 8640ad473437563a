// How much each broker carries, coloured by pod.
import { LitElement, css, html, type PropertyValues } from "lit";
import { customElement, property } from "lit/decorators.js";
import type { Broker, BrokerLoad } from "podstripe";
import { styled } from "podstripe-elements/diagram";
import { chartStyles } from "./chart-styles.js";
import { drawn } from "./drawn.js";
import { breaks } from "../controls/fields.js";
import { loadChart } from "./load-chart.js";
import { podColours } from "podstripe-elements/data";

export type Load = Pick<BrokerLoad, "broker" | "leaders" | "currentLeaders" | "replicas">;

@customElement("broker-load")
export class LoadOfBrokers extends LitElement {
  @property({ attribute: false }) brokers: readonly Broker[] = [];
  /** The canary pod. */
  @property() pod = "";
  /** Asked when there is time to draw; brokers that it leaves out have nothing. */
  @property({ attribute: false }) loads: (() => readonly Load[]) | undefined;

  static override styles = [
    chartStyles,
    css`
      :host {
        display: block;
      }
      figure > div {
        min-height: 180px;
      }
      .pods {
        display: flex;
        flex-wrap: wrap;
        gap: 0 1rem;
        overflow-wrap: anywhere;
      }
    `,
  ];

  override render() {
    const { domain, range } = podColours(this.brokers, this.pod);
    return html`<figure>
      <figcaption>
        Leaders (solid) and replicas (pale) per broker
        <span class="pods">
          ${domain.map((pod, at) => html`<span><b ${styled({ color: range[at] ?? "" })}>■</b> ${pod}</span>`)}
        </span>
      </figcaption>
      <div></div>
    </figure>`;
  }

  private wait: ReturnType<typeof setTimeout> | undefined;

  protected override updated(changed: PropertyValues): void {
    const { brokers, pod, loads } = this;
    if (!changed.has("loads") || !loads) return;
    // The picture comes first.
    clearTimeout(this.wait);
    this.wait = setTimeout(() => {
      const chart = drawn(loadChart(brokers, pod, loads(), this.clientWidth, (ids) => breaks(this, ids)));
      this.renderRoot.querySelector("figure > div")?.replaceChildren(chart);
    }, 120);
  }
}
