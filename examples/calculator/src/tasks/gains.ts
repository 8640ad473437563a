// What draining and rebalancing achieve, from the planner's own figures.
import { html, type TemplateResult } from "lit";
import type { Change } from "../analysis/failures.js";
import type { Planned } from "../analysis/plan.js";
import { count } from "../controls/words.js";
import { fact } from "../my-cluster/plan-costs.js";
import type { Task } from "../state.js";
import { named, replicasOn } from "./sentences.js";

/** Returns a row for each figure of the task that improves. */
export function gainsOf({ kind, brokers }: Task, planned: Planned): TemplateResult[] {
  const row = (name: string, { before, after }: Change, words: string, unit = ""): TemplateResult[] =>
    after < before ? [fact(name, html`<b>${count(before)}${unit} → ${count(after)}${unit}</b> ${words}`)] : [];
  if (kind === "drain") return row("drained", replicasOn(brokers, planned), `replicas on ${named(brokers)}`);
  if (!planned.balance) return [];
  const { before, after } = planned.balance;
  const most = (name: "leadersBefore" | "leadersAfter"): number => Math.max(...planned.load.map((own) => own[name]));
  const above = { before: before.percentAboveMeanNumber, after: after.percentAboveMeanNumber };
  return [
    ...row("balance", above, "above the mean on the fullest broker", "%"),
    ...row(
      "spread",
      { before: before.surplusReplicas, after: after.surplusReplicas },
      "replicas beyond an even share of their topic",
    ),
    ...row("leaders", { before: most("leadersBefore"), after: most("leadersAfter") }, "on the broker with the most"),
  ];
}
