// The results that `<podstripe-plan>` shows.
import type { Finding, Reassigned } from "podstripe";

type Part = "verdict" | "overview" | "findings" | "notes" | "load" | "brokers" | "disks" | "doubtful" | "goal";

/**
 * The result of a planner, `validate`, `audit` or `place`. The element reads only these fields, so a server need not
 * send the others.
 */
export type PlanResult = Partial<Pick<Reassigned, Part>>;

/** Returns why the element cannot show a value, or undefined if it can. */
export function faultOf(result: unknown): string | undefined {
  const { overview, load, then } = Object(result) as PlanResult & Partial<PromiseLike<unknown>>;
  if (typeof then === "function") return "result: expected a result, not a promise. Await it first.";
  if (typeof overview?.headline === "string" || Array.isArray(load)) return undefined;
  return "result: expected the whole result of a planner or an audit, such as cluster.drain(3).";
}

const FULL_DISK = ["DISK_FULL", "DISK_NEARLY_FULL", "DIRECTORY_NEARLY_FULL"];

export const isAboutFullDisk = ({ code }: Finding): boolean => FULL_DISK.includes(code);

/** The `load` of a placement counts only its new partitions. */
export const isPlacement = (result: PlanResult): boolean => "eligible" in result;

/** Returns a plain copy without the large fields that the element does not read, to send between threads or machines. */
export function withoutUnshown(result: PlanResult): PlanResult {
  const {
    plan: _plan,
    rollback: _rollback,
    moves: _moves,
    topics: _topics,
    ...shown
  } = result as Record<string, unknown>;
  return { ...shown, findings: result.findings?.filter(isAboutFullDisk) };
}
