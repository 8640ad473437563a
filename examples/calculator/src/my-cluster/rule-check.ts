// What the page shows for an input with a rule: the check of that rule, or a comparison with it.
import { html, nothing } from "lit";
import type { Headline, Host } from "../mode.js";
import { taskOf, type Cluster } from "../state.js";
import { isolationCard, verdictOf } from "./isolation-card.js";
import { followsRule, loadedSelection } from "./loaded-rule.js";
import type { Queries } from "./queries.js";

export class RuleCheck {
  /** The input whose rule the user is comparing with other pods. */
  private compared: Cluster["texts"] | undefined;

  constructor(
    private readonly host: Host,
    private readonly asks: Queries,
    private readonly go: (step: Cluster["step"]) => void,
  ) {}

  private get cluster(): Cluster {
    return this.host.asked.cluster;
  }

  /** Keeps a comparison from a link or a reload open, even if its selection passes through the loaded rule. */
  keepComparison(): void {
    const { step, texts } = this.cluster;
    if (step === "pod" && this.asks.inventory.current && !this.isChecking) this.compared = texts;
  }

  /** Whether the page checks the loaded rule, in place of choosing a pod. */
  get isChecking(): boolean {
    const inventory = this.asks.inventory.current;
    return !!inventory?.topics.length && followsRule(this.cluster, inventory) && this.compared !== this.cluster.texts;
  }

  get headline(): Headline {
    const { current, fault: failure } = this.asks.compliance;
    const text = current ? verdictOf(current) : (failure?.message ?? "Checking the rule.");
    const broken =
      current && current.holds !== null ? { part: current.violations, whole: current.partitions.whole } : undefined;
    return { text, isFault: failure !== undefined, share: broken };
  }

  get isShown(): boolean {
    const [{ rules = [], topics = [] } = {}, { step }] = [this.asks.inventory.current, this.cluster];
    const isIsolating = taskOf(this.cluster).kind === "isolate";
    return (
      rules.length > 0 && topics.length > 0 && (step === "load" || (step === "pod" && this.isChecking && isIsolating))
    );
  }

  get card(): unknown {
    const { inventory, compliance, mended } = this.asks;
    if (!this.isShown || !inventory.current) return nothing;
    const compare = (): void => {
      this.compared = this.cluster.texts;
      this.go("pod");
    };
    const actions =
      this.isChecking && taskOf(this.cluster).kind === "isolate" ? { repair: mended, go: this.go, compare } : undefined;
    return isolationCard(inventory.current, compliance, actions);
  }

  /** Says that the selection is not the loaded rule, so that no plan replaces it unnoticed. */
  get note(): unknown {
    const inventory = this.asks.inventory.current;
    if (!inventory?.rules.length || inventory.topics.length === 0 || this.isChecking) return nothing;
    const loaded = loadedSelection(inventory);
    if (!loaded) {
      return html`<p class="warned" role="note">
        This page plans for one rule with an interval, so its plans do not keep the loaded rules. To repair them, run
        podstripe isolate.
      </p>`;
    }
    const restore = (): void => {
      this.compared = undefined;
      this.host.change(loaded);
    };
    return html`<p class="warned row" role="note">
      ${followsRule(this.cluster, inventory) ? "Select other brokers or another interval to compare them with the loaded rule." : "This is a comparison: its plan replaces the loaded rule."}
      <button class="button" @click=${restore}>Back to the loaded rule</button>
    </p>`;
  }
}
