// The headline of each task, which gives today and after.
import type { Share } from "podstripe";
import { alreadyDown, type Outages } from "podstripe-elements/data";
import type { Created } from "../analysis/creation.js";
import type { Inventory } from "../analysis/inventory.js";
import type { Planned } from "../analysis/plan.js";
import { asSentence } from "../controls/findings.js";
import { count, counted } from "../controls/words.js";
import type { Headline } from "../mode.js";
import { named } from "../my-cluster/broker-picker.js";
import type { Queries } from "../my-cluster/queries.js";
import { taskOf, type Cluster, type Task } from "../state.js";
import { replicasOn } from "./gains.js";
import { createsPartitions, missingInput } from "./task.js";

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
export function taskHeadline(cluster: Cluster, inventory: Inventory, { created, mended }: Queries): Headline {
  const task = taskOf(cluster);
  const name = `${counted(inventory.brokers.length, "broker")}, ${counted(inventory.topics.length, "topic")} (pasted)`;
  const { fault } = createsPartitions(task) ? created : mended;
  const missing = cluster.step === "load" ? "The cluster is loaded. Choose a task." : missingInput(task, inventory);
  if (missing !== undefined) return { text: missing, name };
  if (fault) return { text: fault.message, isFault: true, name };
  if (createsPartitions(task)) return { ...(created.answer ? ofCreation(created.answer, inventory) : PLANNING), name };
  return { ...(mended.result ? ofMoves(taskOf(mended.result.question), mended.result.answer) : PLANNING), name };
}

const PLANNING: Headline = { text: "Planning." };

function ofCreation({ topics, findings }: Created, { partitions }: Inventory): Headline {
  if (findings.some(({ severity }) => severity === "error"))
    return { text: "Kafka would reject this plan. The findings say why.", isFault: true };
  const added = topics.reduce((sum, topic) => sum + topic.partitions, 0);
  const exposed = topics.reduce((sum, { exposure }) => sum + (exposure?.exposed.part ?? 0), 0);
  const [{ name, startPartition = 0, exposure } = {}] = topics;
  const [owner, today] = startPartition > 0 ? [`Topic ${name}`, startPartition] : ["The cluster", partitions];
  const change = `${owner} has ${counted(today, "partition")} today, and ${count(today + added)} after the plan.`;
  if (!exposure) return { text: change };
  const text = `${change} A bad build on pod ${exposure.pod} affects ${count(exposed)} of the ${count(added)} new ones.`;
  return { text, share: { part: exposed, whole: added } };
}

function ofMoves({ kind, brokers }: Task, planned: Planned): Headline {
  const { moves, balance, checked } = planned;
  if (!moves && checked.findings.some(({ severity }) => severity === "error")) {
    return { text: "No plan was generated. The findings say why.", isFault: true };
  }
  if (kind === "drain") {
    const { before, after } = replicasOn(brokers, planned);
    const holds = `${named(brokers)} ${brokers.length === 1 ? "holds" : "hold"} ${counted(before, "replica")} today`;
    return { text: asSentence(moves ? `${holds}, and ${after === 0 ? "none" : count(after)} after the plan` : holds) };
  }
  if (!balance) return { text: moves ? "The plan evens out the brokers." : "No moves are needed." };
  const today = `Today, the fullest broker is ${balance.before.percentAboveMean}% above the mean of its pod.`;
  return {
    text: `${today} ${moves ? `After the plan: ${balance.after.percentAboveMean}%.` : "There is no plan to improve that."}`,
  };
}
