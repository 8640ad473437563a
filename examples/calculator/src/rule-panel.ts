// The rule for canary partitions, of a cluster that is made up or of one that was pasted.
import { LitElement, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { numberField, put, selectField, sliderField } from "./fields.js";
import type { Wrong } from "./labels.js";
import { EXAMPLE, type Judged } from "./state.js";
import { panel } from "./styles.js";

const INTERVALS = [...Array(51).keys()];
/** Shares in percent, each of a whole interval. */
const SHARES = [1, 2, 5, 10, 20, 50];

@customElement("rule-panel")
export class RulePanel extends LitElement {
  @property({ attribute: false }) rule: Judged = EXAMPLE;
  /** The pods that brokers are in. */
  @property({ attribute: false }) pods: readonly string[] = [];
  @property({ attribute: false }) wrong: Wrong | undefined;

  static override styles = panel;

  override render() {
    const { interval, pod, minIsr } = this.rule;
    const pods = [...new Set([pod, ...this.pods])].sort();
    const faultOf = (label: string) => ({ fault: this.wrong?.label === label ? this.wrong.message : undefined });
    return html`
      <h2>Rule</h2>
      <div class="fields">
        ${selectField(
          "Target exposure",
          String(100 / interval),
          SHARES.map((percent) => [String(percent), `at most ${percent}% of each topic`]),
          (percent) => put(this, { interval: 100 / Number(percent) }),
          "set by the interval",
        )}
        ${sliderField(
          "Canary interval",
          interval,
          INTERVALS,
          (interval) => put(this, { interval }),
          faultOf("Canary interval"),
        )}
        <p class="faint">${wordsOf(interval)}</p>
        ${selectField(
          "Canary pod",
          pod,
          pods.map((name) => [name, name]),
          (pod) => put(this, { pod }),
        )}
        ${numberField("Min in-sync replicas", minIsr, (minIsr) => put(this, { minIsr }), { min: 1, ...faultOf("Min in-sync replicas") })}
      </div>
      <details>
        <summary>Definitions</summary>
        <p><b>Pod</b>: a set of brokers that are deployed together. The canary pod is deployed first.</p>
        <p>
          <b>Canary partition</b>: a partition with all its replicas in the canary pod. Other partitions have none
          there.
        </p>
        <p><b>Canary interval</b>: 10 makes every 10th partition of each topic a canary partition.</p>
        <p><b>Min in-sync replicas</b>: below this number, a partition rejects writes with <code>acks=all</code>.</p>
        <p>
          For details, see
          <a href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-1095" target="_blank">KIP-1095</a>.
        </p>
      </details>
    `;
  }
}

function wordsOf(interval: number): string {
  if (interval === 0) return "0: there are no canary partitions, and any partition can be placed on any broker.";
  if (interval === 1) return "1: every partition is a canary partition.";
  return `Every ${ordinal(interval)} partition is a canary. A topic with fewer than ${interval} partitions has none.`;
}

const RULES = new Intl.PluralRules("en", { type: "ordinal" });
const ENDINGS: { [rule: string]: string } = { one: "st", two: "nd", few: "rd", other: "th" };
const ordinal = (value: number): string => `${value}${ENDINGS[RULES.select(value)]}`;
