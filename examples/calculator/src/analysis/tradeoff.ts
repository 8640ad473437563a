// Sorts the figures of podstripe's overviews into the benefit and the cost of a plan. Runs in a worker.
import type { Impact, OverviewLine, Reassigned } from "podstripe";
import { count, counted } from "../controls/words.js";
import { named } from "../tasks/sentences.js";

export type Tradeoff = Record<"benefit" | "cost", OverviewLine[]>;

/** With a severity, these lines report a change for the worse. */
const isBenefit = ({ label, severity }: OverviewLine): boolean =>
  !severity && ["exposure", "isolation"].includes(label);

/** `result` is that of the planner, or of validating a plan. Its lines with a severity are the verdict's risks. */
export function tradeoffOf(result: Pick<Reassigned, "overview">, impact: Impact): Tradeoff {
  const hasLine = (name: string): boolean => impact.overview.lines.some(({ label }) => label === name);
  const others = result.overview.lines.filter(({ label, severity }) => !severity && !hasLine(label));
  const lines = [...impact.overview.lines, ...others];
  const cost = lines.filter((line) => !isBenefit(line));
  if (hasLine("copies") && !hasLine("time")) {
    cost.push({ label: "time", text: `unknown without ${impact.bytes.fullLocal === null ? "sizes" : "a throttle"}` });
  }
  return { benefit: lines.filter(isBenefit), cost };
}

/** Returns what a drain or a rebalance achieves. The overview has no lines for that. */
export function gainsOf({ goal, brokers, progress = [] }: Reassigned, hasPods: boolean): OverviewLine[] {
  const lines: OverviewLine[] = [];
  const add = (label: string, before: number, after: number, now: string, unit = ""): void => {
    if (after < before) lines.push({ label, text: `${now} now, and ${count(after)}${unit} afterwards` });
  };
  const emptied = goal?.empties ?? [];
  const drained = brokers.filter(({ broker }) => emptied.includes(broker));
  const held = drained.reduce((sum, { replicasBefore }) => sum + replicasBefore, 0);
  const left = drained.reduce((sum, { replicasAfter }) => sum + replicasAfter, 0);
  add("drained", held, left, `${counted(held, "replica")} on ${named(emptied)}`);

  const first = progress[0];
  const last = progress.at(-1);
  if (!first || !last) return lines;
  const fullest = `the fullest broker is ${first.percentAboveMean}% above the mean${hasPods ? " of its pod" : ""}`;
  add("balance", first.percentAboveMeanNumber, last.percentAboveMeanNumber, fullest, "%");
  const surplus = `${counted(first.surplusReplicas, "replica")} beyond an even share of their topic`;
  add("spread", first.surplusReplicas, last.surplusReplicas, surplus);
  const led = Math.max(...brokers.map(({ leadersBefore }) => leadersBefore));
  const busiest = `one broker leads up to ${counted(led, "partition")}`;
  add("leadership", led, Math.max(...brokers.map(({ leadersAfter }) => leadersAfter)), busiest);
  return lines;
}
