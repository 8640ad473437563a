// The rollout panel with its query. A rollout is computed only once the user asks for it.
import { html, type TemplateResult } from "lit";
import type { Host } from "../mode.js";
import "./rollout-panel.js";
import type { Cluster, Setting } from "../state.js";
import { Query } from "../workers/query.js";

export class RolloutView {
  readonly query: Query<"designRollout" | "rolledOut">;
  /** The number of brokers that may be down together. 0 means no limit. */
  private atOnce: number | undefined;

  constructor(
    private readonly host: Host,
    kind: "designRollout" | "rolledOut",
  ) {
    this.query = new Query(host.engine, kind, "Planning the rollout");
  }

  ask(of: Setting | Cluster, inputs: readonly unknown[]): void {
    const { atOnce } = this;
    if (atOnce !== undefined) this.query.ask({ of, atOnce }, [atOnce, ...inputs]);
  }

  render(broken: readonly number[]): TemplateResult {
    const { answer, current, fault } = this.query;
    return html`<rollout-panel
      class=${answer && !current ? "old" : ""}
      .atOnce=${this.atOnce ?? 0}
      .rolledOut=${answer}
      .broken=${broken}
      .fault=${fault?.message ?? ""}
      @order=${({ detail }: CustomEvent<number>) => {
        this.atOnce = detail;
        this.host.requestUpdate();
      }}
    ></rollout-panel>`;
  }
}
