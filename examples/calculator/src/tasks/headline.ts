// The headline of each task, which gives today and after.
import type { Share } from "podstripe";
import { alreadyDown, type Outages } from "podstripe-elements/data";
import type { Inventory } from "../analysis/inventory.js";
import { capitalized, count } from "../controls/words.js";
import { faultHeadline, type Headline } from "../mode.js";
import type { Queries } from "../my-cluster/queries.js";
import { taskOf, type Cluster } from "../state.js";
import { creationSentence } from "./sentences.js";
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
  const exposed = mended.fault ? undefined : mended.answer?.moves?.exposed;
  const isAboutPlan = (step === "review" || step === "export") && broken.length === 0 && as !== "planned";
  if (!isAboutPlan || !exposed || mended.result?.question.texts !== cluster.texts) return undefined;
  const text =
    todayAndAfter(cluster.pod, exposed.before, exposed.after) + (as === "current" ? alreadyDown(outages) : "");
  return { text, share: exposed.before, planned: exposed.after };
}

/** Returns the headline of any task but isolating. */
export function taskHeadline(cluster: Cluster, inventory: Inventory, { created, effect }: Queries): Headline {
  const missing = missingInput(taskOf(cluster), inventory);
  if (missing && !missing.label) return { text: missing.message };
  const fault = missing ?? created.fault ?? effect.fault;
  if (fault) return { text: "", fault: faultHeadline(fault) };
  if (created.answer) {
    const isRejected = created.answer.verdict.checked.findings.some(
      ({ code, severity }) => code && severity === "error",
    );
    if (isRejected) return { text: "", fault: "This plan would be rejected." };
    return { text: creationSentence(created.answer) };
  }
  // Only the verdict can say that there are no warnings, because it includes further checks.
  const headline = effect.answer?.headline?.replace(/; no warnings$/, "");
  return { text: headline ? `${capitalized(headline)}.` : "Planning." };
}
