// What a plan costs, a line each, in the words of the command `podstripe`.
import { html, nothing } from "lit";
import "@awesome.me/webawesome/dist/components/format-bytes/format-bytes.js";
import type { Costs, Moves } from "./plan.js";
import { count, counted, timed } from "./words.js";

export const sizeOf = (bytes: string) =>
  html`<wa-format-bytes value=${Number(bytes)} title="${bytes} bytes"></wa-format-bytes>`;

/** The plan in a sentence, without counts that are zero. */
export function changesOf({
  partitions,
  replicasAdded,
  preferredLeaderChanges,
}: NonNullable<Moves["summary"]>): string {
  const parts = [
    replicasAdded > 0 && counted(replicasAdded, "new replica"),
    preferredLeaderChanges > 0 &&
      counted(preferredLeaderChanges, "preferred leader changes", "preferred leaders change"),
  ];
  return `${counted(partitions, "partition changes", "partitions change")}: ${parts.filter(Boolean).join(", ")}.`;
}

const fact = (name: string, value: unknown) =>
  html`<div>
    <dt>${name}</dt>
    <dd>${value}</dd>
  </div>`;

export function costsList(costs: Costs, throttle: string) {
  const { leaders, groups, exposure, strays, violations } = costs;
  const bumped = groups.filter(({ onStart, onFinish }) => onStart || onFinish).length;
  return html`<dl>
    ${fact("copied", copied(costs))} ${fact("time", time(costs, throttle))}
    ${fact(
      "leaders",
      `${leaders.forcedChanges === 0 ? "none" : count(leaders.forcedChanges)} must move; ` +
        `${counted(leaders.preferredChanged, "preferred leader differs", "preferred leaders differ")}`,
    )}
    ${fact("groups", `epoch bump for consumers of ${count(bumped)} of ${counted(groups.length, "topic")} (KIP-1101)`)}
    ${
      exposure
        ? fact(
            "exposure",
            `${count(exposure.before.anyReplica)} → ${count(exposure.after.anyReplica)} of ` +
              `${counted(exposure.before.partitions, "partition")} with a replica in the canary pod`,
          )
        : nothing
    }
    ${violations ? fact("rule", `partitions in violation: ${count(violations.before)} → ${count(violations.after)}`) : nothing}
    ${strays > 0 ? fact("strays", `${counted(strays, "replica")} left on offline brokers`) : nothing}
  </dl>`;
}

function copied({ moves, bytes, unknownSizes }: Costs) {
  const { replicaAdds, replicaContinues, partitionsWithAdds } = moves;
  if (replicaAdds + replicaContinues === 0) return "nothing";
  const parts = [
    replicaAdds > 0 && `${counted(replicaAdds, "replica")} of ${counted(partitionsWithAdds, "partition")}`,
    replicaContinues > 0 && `the remainder of ${counted(replicaContinues, "replica")} already being copied`,
  ].filter(Boolean);
  if (bytes === null) return `${parts.join("; ")}; sizes unknown: paste the output of kafka-log-dirs`;
  const unknown = unknownSizes > 0 ? `, excluding ${counted(unknownSizes, "partition")} of unknown size` : "";
  return html`${parts.join("; ")}, ${sizeOf(bytes)}${unknown}`;
}

function time({ unfinished, moves, time, bytes }: Costs, throttle: string) {
  if (unfinished > 0) return `never completes: ${counted(unfinished, "partition")} cannot finish`;
  if (moves.replicaAdds + moves.replicaContinues === 0) return "none";
  if (bytes === null) return "unknown without sizes";
  if (!time || throttle === "") return "unknown without a throttle";
  if (time.seconds === null) return "never completes: producers write faster than replicas are copied";
  return html`at least ${timed(Number(time.seconds))} at ${sizeOf(throttle)} per second`;
}
