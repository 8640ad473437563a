// The headline of each task, which gives today and after.
import type { Share } from "podstripe";
import { alreadyDown, type Outages } from "podstripe-elements/data";
import type { Inventory } from "../analysis/inventory.js";
import { count } from "../controls/words.js";
import type { Headline } from "../mode.js";
import type { Queries } from "../my-cluster/queries.js";
import { taskOf, type Cluster } from "../state.js";
import { creationSentence, drainSentence, rebalanceSentence, replicasOn } from "./sentences.js";
import { missingInput } from "./task.js";

export function todayAndAfter(pod: string, before: Share, after: Share | undefined, isEstimate = false): string {
  const today = `Today, a bad build on pod ${pod} affects ${count(before.part)} of ${count(before.whole)} partitions (${before.percent}%).`;
  return after
    ? `${today} After the plan: ${isEstimate ? "about " : ""}${count(after.part)} (${after.percent}%).`
    : today;
}

/** Returns the headline for reviewing or exporting an isolation, unless it has no moves or the page simulates something else. */
export function exposureHeadline(cluster: Cluster, { mended }: Queries, outages: Outages): Headline | undefined {
  const { step, broken, as } = cluster;
  const exposed = mended.fault ? undefined : mended.answer?.moves?.costs.failures.exposed;
  const isAboutPlan = (step === "review" || step === "export") && broken.length === 0 && as !== "planned";
  if (!isAboutPlan || !exposed || mended.result?.question.texts !== cluster.texts) return undefined;
  const text =
    todayAndAfter(cluster.pod, exposed.before, exposed.after) + (as === "current" ? alreadyDown(outages) : "");
  return { text, share: exposed.before, planned: exposed.after };
}

/** Returns the headline of any task but isolating. */
export function taskHeadline(cluster: Cluster, inventory: Inventory, { created, effect }: Queries): Headline {
  const missing = missingInput(taskOf(cluster), inventory);
  if (missing !== undefined) return { text: missing };
  const fault = created.fault ?? effect.fault;
  if (fault) return { text: fault.message, isFault: true };
  if (created.answer) {
    const isRejected = created.answer.findings.some(({ severity }) => severity === "error");
    if (isRejected) return { text: "This plan would be rejected. The findings say why.", isFault: true };
    return { text: creationSentence(created.answer) };
  }
  if (!effect.result) return { text: "Planning." };
  const { question, answer } = effect.result;
  if (!answer.summary && answer.hasErrors)
    return { text: "No plan was generated. The findings say why.", isFault: true };
  const { kind, brokers } = taskOf(question);
  const text =
    kind === "drain" ? drainSentence(brokers, answer) : rebalanceSentence(answer, inventory.rules.length > 0);
  const isUnfinished = kind === "drain" && replicasOn(brokers, answer).after > 0;
  return { text: text + (answer.hasErrors ? " It has errors." : ""), isFault: answer.hasErrors || isUnfinished };
}
