// The simulated topic.
import { LitElement, html } from "lit";
import { customElement, property } from "lit/decorators.js";
import { put, sliderField, textField } from "../controls/fields.js";
import type { Wrong } from "../controls/labels.js";
import { EXAMPLE, type Setting } from "../state.js";
import { panel } from "../controls/styles.js";

/** What the sliders go over. */
const PARTITIONS = [
  1, 2, 3, 6, 10, 12, 20, 24, 30, 40, 50, 60, 80, 100, 120, 150, 200, 300, 400, 500, 1000, 2000, 5000,
];
const FACTORS = [1, 2, 3, 4, 5, 6];

@customElement("topic-panel")
export class TopicPanel extends LitElement {
  @property({ attribute: false }) setting: Setting = EXAMPLE;
  @property({ attribute: false }) wrong: Wrong | undefined;

  static override styles = panel;

  override render() {
    const { topic, partitions, replicationFactor } = this.setting;
    const options = { wrong: this.wrong };
    return html`
      <h2>Topic</h2>
      <div class="fields">
        ${textField("Name", topic, (topic) => put(this, { topic }), options)}
        ${sliderField("Partitions", partitions, PARTITIONS, (partitions) => put(this, { partitions }), options)}
        ${sliderField(
          "Replication factor",
          replicationFactor,
          FACTORS,
          (replicationFactor) => put(this, { replicationFactor }),
          options,
        )}
      </div>
    `;
  }
}
