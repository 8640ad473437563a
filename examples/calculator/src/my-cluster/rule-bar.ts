// The one place that shows and edits the canary rule. It is the same in every task and step.
import { isDown } from "podstripe-elements/data";
import { html, nothing, type TemplateResult } from "lit";
import type { IsolationRule } from "podstripe";
import type { Inventory } from "../analysis/inventory.js";
import { brokersOf, membersOf } from "../cluster.js";
import type { Wrong } from "../controls/labels.js";
import { intervalField, podField } from "../controls/rule-fields.js";
import { firstOf } from "../controls/words.js";
import type { Host } from "../mode.js";
import { EMPTY, taskOf, type Cluster } from "../state.js";
import { named } from "../tasks/sentences.js";
import { brokerIds } from "./broker-picker.js";
import { exemptFields } from "./exempt-fields.js";
import { hasFixedRules, loadedRule, ruleSource } from "./loaded-rule.js";

export class RuleBar {
  /** Whether the user has unfolded the fields. */
  isOpen = false;

  /** `restored` is called when the user goes back to the loaded rule. */
  constructor(
    private readonly host: Host,
    private readonly restored: () => void,
  ) {}

  private readonly change = (part: Partial<Cluster>): void => this.host.change(part);

  /** `isForm` is whether the step is about the rule, so that its fields are always shown. */
  render(inventory: Inventory, isForm: boolean, wrong: Wrong | undefined): TemplateResult {
    const { cluster } = this.host.asked;
    const source = ruleSource(cluster, inventory);
    const isFixed = hasFixedRules(cluster, inventory);
    if (wrong?.label === "Canary interval") this.isOpen = true;
    const isOpen = (this.isOpen || isForm) && !isFixed;
    const toggle = (): void => {
      this.isOpen = !isOpen;
      if (isFixed) this.change({ canary: membersOf(inventory.brokers, cluster) });
      this.host.requestUpdate();
    };
    let action = source === "none" ? "Set a rule" : "Edit the rule";
    if (isFixed) action = "Replace the rules";
    if (isOpen) action = "Done";
    let title = "Canary rule";
    if (source === "loaded") title = inventory.isPublished ? "Published rule" : "Loaded rule";
    // The fields come first, so that a longer sentence does not move them.
    return html`<section class="rule" aria-label="Canary rule">
      ${isOpen && isForm ? html`<p class="faint">Select the canary brokers in the picture, some from each rack.</p>` : nothing}
      ${isOpen ? this.fields(inventory, wrong) : nothing}
      <p>
        <b>${title}:</b> ${this.summary(inventory)}
        ${isForm && isOpen ? nothing : html`<button class="plain" aria-expanded=${isOpen} @click=${toggle}>${action}</button>`}
        ${source === "selected" || (isForm && source === "loaded" && !isFixed) ? this.reset(inventory) : nothing}
      </p>
    </section>`;
  }

  private summary(inventory: Inventory): string {
    const { cluster } = this.host.asked;
    const source = ruleSource(cluster, inventory);
    if (source === "none") return cluster.interval === 0 ? "none, with an interval of 0." : "none, without a pod.";
    if (source === "loaded") {
      const rules = inventory.rules.map((rule) =>
        inWords(rule, membersOf(inventory.brokers, { ...rule, canary: null })),
      );
      const designed = this.host.designed?.interval;
      const isOverridden = designed && designed !== inventory.rules[0]?.interval;
      return rules.join(" Also ") + (isOverridden ? ` It overrides the designed interval of ${designed}.` : "");
    }
    const rule = inWords(cluster, membersOf(inventory.brokers, cluster));
    if (inventory.rules.length === 0) return rule;
    return `${rule} This replaces the ${inventory.isPublished ? "published" : "loaded"} rule.`;
  }

  private reset(inventory: Inventory): TemplateResult {
    const loaded = loadedRule(inventory);
    if (loaded) {
      const restore = (): void => {
        this.restored();
        this.change(loaded);
      };
      return html`<button class="plain" @click=${restore}>Back to the loaded rule</button>`;
    }
    // A pod of the input has a rule unless the interval is 0.
    const interval = inventory.brokers.some(({ pod }) => pod === this.host.asked.cluster.pod) ? 0 : EMPTY.interval;
    const remove = (): void => this.change({ canary: null, interval, exempt: EMPTY.exempt });
    return html`<button class="plain" @click=${remove}>Remove the rule</button>`;
  }

  private fields(inventory: Inventory, wrong: Wrong | undefined): TemplateResult {
    const { change } = this;
    const { cluster } = this.host.asked;
    const brokers = brokersOf(inventory.brokers, cluster);
    const members = membersOf(inventory.brokers, cluster);
    const down = brokers.filter((broker) => broker.pod === cluster.pod && isDown(broker)).map(({ id }) => id);
    const fault = down.length > 0 ? `Selected, but down: ${named(down)}.` : "";
    // Only Isolate also selects the pod in the picture.
    const label = taskOf(cluster).kind === "isolate" ? "Or enter broker ids" : "Canary broker ids";
    const hasOtherPods = inventory.brokers.some(({ pod }) => pod && pod !== cluster.pod);
    return html`<div class="fields">
      ${brokerIds(label, brokers, members, (canary) => change({ canary }), fault)}
      ${intervalField(cluster, change, wrong)}
      <div class="exempt">${exemptFields(cluster, inventory.topics, change)}</div>
      ${hasOtherPods ? podField(cluster, brokers, (part) => change({ ...part, canary: null })) : nothing}
    </div>`;
  }
}

function inWords({ pod, interval, exempt }: IsolationRule, members: readonly number[]): string {
  const { internal, topics = [], prefixes = [] } = exempt ?? {};
  const exemptions = [...(internal ? ["Kafka's internal topics"] : []), ...topics, ...prefixes.map((own) => `${own}*`)];
  const partitions = typeof interval === "number" ? `interval ${interval}` : "fixed partitions";
  const brokers = members.length > 0 ? `with ${named(members)}` : "which has no brokers yet";
  return `${partitions} on pod ${pod}, ${brokers}.${exemptions.length > 0 ? ` Exempt: ${firstOf(exemptions)}.` : ""}`;
}
