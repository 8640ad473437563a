// The benefit, the cost and the changes of a plan.
import { html, nothing, type TemplateResult } from "lit";
import type { PartitionChange } from "podstripe";
import type { Change } from "../analysis/failures.js";
import type { Costs, Moves } from "../analysis/plan.js";
import { count, counted, sizeOf, timed } from "../controls/words.js";

/** The plan in a sentence, without counts that are zero. */
export function changesOf({ partitions, replicasAdded, preferredLeaderChanges }: Moves["summary"]): string {
  const parts = [
    replicasAdded > 0 && counted(replicasAdded, "new replica"),
    preferredLeaderChanges > 0 &&
      counted(preferredLeaderChanges, "preferred leader changes", "preferred leaders change"),
  ];
  return `${counted(partitions, "partition changes", "partitions change")}: ${parts.filter(Boolean).join(", ")}.`;
}

export const fact = (name: string, value: unknown) =>
  html`<div>
    <dt>${name}</dt>
    <dd>${value}</dd>
  </div>`;

/** Lists the risks that the plan raises, or those that it lowers. */
function risks({ exposure, violations, failures: { pod, rack } }: Costs, areRaised: boolean): TemplateResult[] {
  const exposed = exposure && { before: exposure.before.anyReplica, after: exposure.after.anyReplica };
  const rows: [name: string, change: Change | null | undefined, words: string][] = [
    [
      "exposure",
      exposed,
      `of ${counted(exposure?.before.partitions ?? 0, "partition")} with a replica in the canary pod`,
    ],
    ["rule", violations, "partitions in violation"],
    ["offline", pod?.offline, "partitions go offline if the canary pod fails"],
    ["writes", pod?.belowMinIsr, "partitions fall below min ISR if the canary pod fails"],
    ["rack", rack?.offline, "partitions go offline in the worst rack failure"],
    ["rack", rack?.belowMinIsr, "partitions fall below min ISR in the worst rack failure"],
  ];
  return rows.flatMap(([name, change, words]) =>
    change && (areRaised ? change.after > change.before : change.after < change.before)
      ? fact(
          name,
          html`<b class=${areRaised ? "fault" : ""}>${count(change.before)} → ${count(change.after)}</b> ${words}`,
        )
      : [],
  );
}

/** `gains` are the benefits that the task has besides lower risks. */
export function benefitsList(costs: Costs, gains: readonly TemplateResult[] = []): TemplateResult {
  const rows = [...gains, ...risks(costs, false)];
  return rows.length > 0
    ? html`<dl class="facts">${rows}</dl>`
    : html`<p class="faint">None of the figures that this page measures improves.</p>`;
}

export function costsList(costs: Costs) {
  const { leaders, groups, strays } = costs;
  const bumped = groups.filter(({ onStart, onFinish }) => onStart || onFinish).length;
  return html`<dl class="facts">
    ${risks(costs, true)}
    ${costs.failures.rack ? nothing : fact("rack", "the effect of a rack failure is unknown without racks")}
    ${fact("copied", copied(costs))} ${fact("time", time(costs))}
    ${fact(
      "leaders",
      `${leaders.forcedChanges === 0 ? "none" : count(leaders.forcedChanges)} must move; ` +
        `${counted(leaders.preferredChanged, "preferred leader differs", "preferred leaders differ")}`,
    )}
    ${fact("groups", `epoch bump for consumers of ${count(bumped)} of ${counted(groups.length, "topic")} (KIP-1101)`)}
    ${strays > 0 ? fact("strays", `${counted(strays, "replica")} left on offline brokers`) : nothing}
  </dl>`;
}

export const changesTable = (changes: readonly PartitionChange[]) =>
  html`<table class="changes">
    <tbody>
      ${changes.map(
        ({ topic, partition, before, after, reason }) =>
          html`<tr>
            <th scope="row">${topic}-${partition}</th>
            <td><del>${before?.join(", ")}</del> → ${after?.join(", ")}</td>
            <td class="faint">${reason}</td>
          </tr>`,
      )}
    </tbody>
  </table>`;

function copied({ moves, bytes, unknownSizes }: Costs) {
  const { replicaAdds, replicaContinues, partitionsWithAdds } = moves;
  if (replicaAdds + replicaContinues === 0) return "nothing";
  const parts = [
    replicaAdds > 0 && `${counted(replicaAdds, "replica")} of ${counted(partitionsWithAdds, "partition")}`,
    replicaContinues > 0 && `the remainder of ${counted(replicaContinues, "replica")} already being copied`,
  ].filter(Boolean);
  if (bytes === null) return `${parts.join("; ")}; sizes unknown: paste the output of kafka-log-dirs`;
  const unknown = unknownSizes > 0 ? `, excluding ${counted(unknownSizes, "partition")} of unknown size` : "";
  return `${parts.join("; ")}, ${sizeOf(bytes)}${unknown}`;
}

function time({ unfinished, moves, time, bytes, throttle }: Costs) {
  if (unfinished > 0) return `never completes: ${counted(unfinished, "partition")} cannot finish`;
  if (moves.replicaAdds + moves.replicaContinues === 0) return "none";
  if (bytes === null) return "unknown without sizes";
  if (!time || throttle === null) return "unknown without a throttle";
  if (time.seconds === null) return "never completes: producers write faster than replicas are copied";
  return `at least ${timed(Number(time.seconds))} at ${sizeOf(throttle)} per second`;
}
