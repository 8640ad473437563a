// Finds the partitions and the brokers in the element's `assignment`.
import type { Broker, Document } from "podstripe";
import { assignmentOf, type Assignment } from "./rows.js";

/** An assignment, or an object that contains one, such as a snapshot or the result of `parse`. */
export type Input = Assignment | Pick<Document, "brokers" | "topics" | "proposed" | "plan" | "current">;

/** Returns the input's assignment, if it has one, and the brokers that it describes. */
export function contentsOf(input: Input): { current: Assignment | undefined; brokers: readonly Broker[] } {
  if ("load" in input) {
    return { current: input, brokers: input.load.map(({ broker, rack, pod }) => ({ id: broker, rack, pod })) };
  }
  if ("length" in input || "partitions" in input || "eligible" in input) return { current: input, brokers: [] };
  return { current: assignmentOf(input), brokers: input.brokers ?? [] };
}
