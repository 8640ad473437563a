// Completes the rule that "Place it on a real cluster" carries over, by selecting real brokers for its pod.
import type { Inventory } from "../analysis/inventory.js";
import { membersOf } from "../cluster.js";
import type { Host } from "../mode.js";
import type { Cluster, Setting } from "../state.js";
import type { Query } from "../workers/query.js";
import { loadedRule } from "./loaded-rule.js";

export class DesignedRule {
  /** The design, and the pod that was selected for it on these inputs. Any other array in the state is the user's pod. */
  private last: { design: Setting; canary: Cluster["canary"]; texts?: Cluster["texts"] } | undefined;

  constructor(
    private readonly host: Host,
    private readonly query: Query<"designedPod">,
  ) {}

  /** Selects the pod for each new input, until the user selects one. The input's own rule or pod takes precedence. */
  complete(inventory: Inventory): void {
    const { designed, asked } = this.host;
    if (!designed) return;
    const { cluster } = asked;
    if (this.last?.design !== designed) this.last = { design: designed, canary: cluster.canary };
    const { last } = this;
    if (last.canary !== cluster.canary || last.texts === cluster.texts) return this.query.clear();

    let rule = loadedRule(inventory);
    // The user selected this pod before the design was carried over.
    if (!rule && last.texts === undefined && cluster.canary?.length) return;
    if (membersOf(inventory.brokers, { pod: cluster.pod, canary: null }).length > 0) rule ??= { canary: null };
    if (!rule) {
      const podSize = membersOf(designed.brokers, { pod: designed.pod, canary: null }).length;
      this.query.ask({ cluster, podSize }, [cluster.texts, cluster.interval, podSize]);
      const choice = this.query.current;
      if (choice === undefined) return;
      rule = { canary: choice?.podBrokers ?? [], exempt: choice?.rule.exempt ?? cluster.exempt };
    }
    // A pod of the input is final, because the state then has no array.
    this.last = { design: designed, canary: rule.canary ?? [], texts: cluster.texts };
    queueMicrotask(() => this.host.change(rule));
  }
}
