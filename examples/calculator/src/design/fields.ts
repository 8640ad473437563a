// Design mode's fields beside the diagram and under "Advanced".
import { html, type TemplateResult } from "lit";
import { inPods } from "../cluster.js";
import { selectField, sliderField, textField } from "../controls/fields.js";
import type { Wrong } from "../controls/labels.js";
import { membersOf } from "./pod-size.js";
import { exposureField, intervalField, minIsrField, podField } from "../controls/rule-fields.js";
import type { Setting } from "../state.js";

type Change = (part: Partial<Setting>) => void;

export function canaryFields(setting: Setting, change: Change, wrong: Wrong | undefined): TemplateResult {
  const { brokers, pod } = setting;
  const resize = (size: number): void =>
    change({ brokers: inPods(brokers, membersOf(brokers, pod, Math.max(0, size)), pod) });
  const size = brokers.filter((broker) => broker.pod === pod).length;
  return html`<div class="knobs">
    ${intervalField(setting, change, wrong)} ${sliderField("Canary pod size", size, [...brokers.keys()], resize)}
  </div>`;
}

/** Returns a seed with the 64 bits that Java's has. */
const randomSeed = (): string => String(crypto.getRandomValues(new BigInt64Array(1))[0] ?? 0n);

export function advancedFields(setting: Setting, change: Change, wrong: Wrong | undefined): TemplateResult {
  const spreads = Object.entries({ controller: "like Kafka's controller", grouped: "grouped by pod" });
  return html`<div class="fields">
    <div class="row seed">
      ${textField("Seed", setting.seed, (seed) => change({ seed }), { wrong })}
      <button class="button" @click=${() => change({ seed: randomSeed() })}>New seed</button>
    </div>
    ${selectField("Spread", setting.spread, spreads, (spread) => change({ spread: spread as Setting["spread"] }))}
    ${exposureField(setting, change)} ${podField(setting, setting.brokers, change)}
    ${minIsrField(setting, change, wrong)}
  </div>`;
}
