// The selected pod today and after the plan, side by side.
import { html, nothing, type TemplateResult } from "lit";
import type { PodExposure, RecommendedChoice, Share } from "podstripe";
import type { Outcome } from "../analysis/recommendation.js";
import { list } from "../controls/findings.js";
import { withoutFlags } from "../controls/labels.js";
import { count, counted, firstOf, sizeOf } from "../controls/words.js";
import { fact } from "./plan-costs.js";

export function toCopy({ bytesMoved, sizesUnknown, replicasMoved }: RecommendedChoice): string {
  if (replicasMoved === 0) return "nothing";
  if (bytesMoved === null) return counted(replicasMoved, "replica");
  return `${sizesUnknown > 0 ? "at least " : ""}${sizeOf(bytesMoved)}`;
}

/** The figures of one column. Those that are absent are not known yet, or not at all. */
export type Figures = Partial<PodExposure>;

/** `today` is known even if the selection cannot be planned. */
export function comparison({ choice, obstacles }: Outcome, today: Figures | undefined): TemplateResult {
  const after = choice ? cellsOf(choice.after, "unknown") : cellsOf({}, "no plan");
  return html`${table(cellsOf(choice?.before ?? today ?? {}, "unknown"), after)}
  ${obstacles.map((words) => html`<p class="fault">This selection does not work: ${withoutFlags(words)}.</p>`)}
  ${choice ? costs(choice) : nothing}`;
}

/** Shown while the selection is planned. The costs of the last choice keep their place, dimmed. */
export function estimate(today: Figures, canaries: Share, last: RecommendedChoice): TemplateResult {
  const after = [`about ${count(canaries.part)}`, "planning", "planning"];
  return html`${table(cellsOf(today, "planning"), after)}
    <div class="old">${costs(last)}</div>`;
}

const ROWS = ["Partitions exposed", "Data exposed", "Offline if the pod fails"];

const cellsOf = ({ partitions, bytes, bytesPercent, offline }: Figures, absent: string): string[] => [
  partitions ? shareOf(partitions) : absent,
  typeof bytes === "string" ? sizeOf(bytes) + (bytesPercent ? ` (${bytesPercent}%)` : "") : absent,
  offline === undefined ? absent : count(offline),
];

const table = (before: readonly string[], after: readonly string[]): TemplateResult =>
  html`<table class="comparison">
    <thead>
      <tr>
        <th scope="col">A bad build</th>
        <th scope="col">Today</th>
        <th scope="col">After the plan</th>
      </tr>
    </thead>
    <tbody>
      ${ROWS.map(
        (name, at) =>
          html`<tr>
            <th scope="row">${name}</th>
            <td>${before[at]}</td>
            <td><b>${after[at]}</b></td>
          </tr>`,
      )}
    </tbody>
  </table>`;

const shareOf = ({ part, percent }: Share): string => `${count(part)} (${percent}%)`;

function costs(choice: RecommendedChoice): TemplateResult {
  const { replicasMoved, bytesMoved, fullestDisk, podLoadPercent, topicsWithout, findings } = choice;
  const copied =
    replicasMoved === 0 ? "" : bytesMoved === null ? " of unknown size" : ` in ${counted(replicasMoved, "replica")}`;
  const names = firstOf(topicsWithout);
  return html`<dl class="facts">
      ${fact("to copy", toCopy(choice) + copied)}
      ${fact("fullest disk", fullestDisk ? `${fullestDisk.percent}% on broker ${fullestDisk.broker}` : "unknown")}
      ${fact("pod load", `${podLoadPercent}% of another broker's`)}
      ${fact("no canary", topicsWithout.length === 0 ? "none" : `${counted(topicsWithout.length, "topic")}: ${names}`)}
    </dl>
    ${findings.length > 0 ? list({ findings, causes: [] }) : nothing}`;
}
