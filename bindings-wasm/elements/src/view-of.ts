// Chooses the view for the element's properties.
import type { Broker, Cluster } from "podstripe";
import { assignmentView } from "./assignment-view.js";
import { changeView } from "./change-view.js";
import { isGrowth, isPlannerResult, type PlannerResult } from "./change.js";
import { defaultEngine } from "./engine.js";
import { contentsOf, type Input } from "./input.js";
import { BLANK, type Properties, type View } from "./view.js";

export async function viewOf(properties: Properties): Promise<View> {
  const listed = Array.isArray(properties.brokers) ? (properties.brokers as readonly Broker[]) : undefined;
  const given = listed ? undefined : contentsOf(Object(properties.brokers) as Cluster);
  if (given?.brokers.length === 0) throw new Error("brokers: expected a list of brokers or a cluster.");
  const assignment = properties.assignment || given?.current;
  if (!assignment) return BLANK;
  const input = typeof assignment === "string" ? await parsed(assignment, properties) : assignment;
  if (isPlannerResult(input)) return changeView(input, given, properties);
  if (given?.current && isGrowth(input)) return changeView(input as Input, given, properties);
  const contents = contentsOf(input);
  const { current } = contents;
  if (!current) throw new Error("The input contains no partitions.");
  const brokers = given?.brokers ?? (listed?.length ? listed : contents.brokers);
  return assignmentView({ current, brokers, settings: given?.settings ?? contents.settings }, properties);
}

/** `parse` would keep only the plan of a planner's result, so the JSON of one is read here. */
async function parsed(text: string, { engine }: Properties): Promise<PlannerResult | Input> {
  if (text.includes('"overview"')) {
    try {
      const value: object = JSON.parse(text);
      if (isPlannerResult(value)) return value;
    } catch {
      // The text is in another format, or `parse` reports what is wrong with it.
    }
  }
  return (engine ?? defaultEngine).parse(text);
}
