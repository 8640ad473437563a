// The recommended choice and its alternatives, or the reason why none works.
import { html, nothing, type TemplateResult } from "lit";
import type { Recommendation, RecommendedChoice } from "podstripe";
import { gaps, list } from "../controls/findings.js";
import { counted, sizeOf } from "../controls/words.js";
import { named } from "../tasks/sentences.js";

const TRADEOFFS: Record<RecommendedChoice["tradeoff"], string> = {
  current: "Current pod",
  evenLoad: "Best overall",
  mostTopics: "More topics covered",
  fewestBytes: "Less to copy",
  spareBroker: "A spare broker",
  lowestExposure: "Lower exposure",
};

export function toCopy({ bytesMoved, sizesUnknown, replicasMoved }: RecommendedChoice): string {
  if (replicasMoved === 0) return "nothing";
  if (bytesMoved === null) return counted(replicasMoved, "replica");
  return `${sizesUnknown > 0 ? "at least " : ""}${sizeOf(bytesMoved)}`;
}

const lacking = ({ coverage: { kindsWithout } }: RecommendedChoice): string =>
  kindsWithout.length > 0 ? ` (untested: ${kindsWithout.join(", ")})` : "";

/** Spells out the code of a finding. */
const inWords = (gain: string): string =>
  gain.replace(
    /^avoids (\w+)$/,
    (_, code: string) => `avoids the finding "${code.toLowerCase().replaceAll("_", " ")}"`,
  );

export function choiceList(
  found: Recommendation,
  selected: RecommendedChoice | undefined,
  select: (choice: RecommendedChoice) => void,
): TemplateResult {
  const { choices, findings, nearest } = found;
  const button = (choice: RecommendedChoice, title: string): TemplateResult =>
    html`<button class="choice" aria-pressed=${choice === selected} @click=${() => select(choice)}>
      <b>${title}</b>
      <span>Interval ${choice.interval} on ${named(choice.podBrokers)}</span>
      <span class="faint">
        ${choice.after.partitions.percent}% exposed, ${toCopy(choice)} to copy,
        ${counted(choice.topicsWithout.length, "topic")} without a canary${lacking(choice)}
      </span>
      ${choice.drawback ? html`<span class="faint">Not the first choice, because ${choice.drawback}</span>` : nothing}
      ${choice.findings[0]?.code === "LITTLE_BENEFIT" ? html`<span>Hardly worth isolating; see its findings</span>` : nothing}
      ${choice.gains.length > 0 ? html`<span class="faint">Compared with the current pod after its plan: ${choice.gains.map(inWords).join(", ")}</span>` : nothing}
    </button>`;
  return html`${choices.length === 0 ? html`<p class="lead fault">No canary pod works on this cluster.</p>` : nothing}
  ${choices.map((choice, at) => button(choice, at === 0 && !found.current ? "Recommended" : TRADEOFFS[choice.tradeoff]))}
  ${findings.length > 0 ? list({ findings, causes: [] }) : nothing}
  ${nearest ? button(nearest, "Closest choice") : nothing} ${gaps(found)}`;
}
