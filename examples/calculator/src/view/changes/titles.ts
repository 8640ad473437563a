// The title of a change in the list, on a card, and beside pinned figures.
import type { StepView } from "../../compute/answers/steps.js";
import type { Change, ChangeOf } from "../../state/changes.js";
import { brokersNamed, counted, firstOf } from "../../words.js";

/** With `step`, the title also has what podstripe has chosen. */
export function titleOf(change: Change, step?: StepView): string {
  switch (change.kind) {
    case "canary":
      return canaryTitle(change, step);
    case "add": {
      const ids = change.brokers ?? step?.made?.added;
      return `Add ${ids ? brokersNamed(ids) : counted(change.count, "broker")}`;
    }
    case "retire":
      return change.brokers.length > 0 ? `Retire ${brokersNamed(change.brokers)}` : "Retire brokers";
    case "rebalance":
      return change.maxMoves === null ? "Rebalance" : `Rebalance in ${counted(change.maxMoves, "move")}`;
    case "create":
      return `Create ${
        firstOf(
          change.topics.map(({ name }) => name),
          2,
        ) || "topics"
      }`;
    case "grow":
      if (change.total !== undefined) return `Grow ${change.topic} to ${counted(change.total, "partition")}`;
      return change.topic === ""
        ? "Add partitions"
        : `Add ${counted(change.partitions, "partition")} to ${change.topic}`;
    case "plan":
      return "Pasted plan";
  }
}

function canaryTitle(change: ChangeOf<"canary">, step?: StepView): string {
  const leader = step?.made?.leader;
  if (leader !== undefined) return `Leader canary on broker ${leader}`;
  if (change.way === "leader") return "Leader canary";
  const { brokers, interval } = step?.made?.pod ?? change;
  const rule = interval === null ? "" : ` (interval ${interval})`;
  if (brokers) return `Canary pod on ${brokersNamed(brokers)}${rule}`;
  if (change.size !== null) return `Canary pod of ${counted(change.size, "broker")}${rule}`;
  return change.interval === null ? "Recommended canary" : `Canary pod${rule}`;
}
