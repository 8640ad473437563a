// What the page shows for an input with a rule: the check of that rule, or a comparison with it.
import { nothing } from "lit";
import { membersOf } from "../cluster.js";
import type { Headline, Host } from "../mode.js";
import { taskOf, type Cluster } from "../state.js";
import { isolationCard, verdictOf } from "./isolation-card.js";
import { followsRule, hasFixedRules } from "./loaded-rule.js";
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
    return { text, share: broken };
  }

  get isShown(): boolean {
    const inventory = this.asks.inventory.current;
    const { cluster } = this;
    if (!inventory?.topics.length || !followsRule(cluster, inventory)) return false;
    return cluster.step === "load" || (cluster.step === "pod" && this.isChecking && taskOf(cluster).kind === "isolate");
  }

  get card(): unknown {
    const { inventory, compliance, mended } = this.asks;
    const known = inventory.current;
    if (!this.isShown || !known) return nothing;
    const compare = (): void => {
      if (hasFixedRules(this.cluster, known)) this.host.change({ canary: membersOf(known.brokers, this.cluster) });
      this.compared = this.cluster.texts;
      this.go("pod");
    };
    const actions =
      this.isChecking && taskOf(this.cluster).kind === "isolate" ? { repair: mended, go: this.go, compare } : undefined;
    return isolationCard(compliance, actions);
  }

  /** Ends a comparison, so that the loaded rule is checked again. */
  readonly stopComparing = (): void => {
    this.compared = undefined;
  };
}
