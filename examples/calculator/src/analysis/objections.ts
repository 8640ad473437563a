// Combines the findings of several checks of one plan.
import type { Cause, Finding } from "podstripe";
import { withoutFlags } from "../controls/labels.js";
import type { Checked } from "./checked.js";

/** Returns whether one of the causes covers the finding. */
export const isCovered = ({ cause }: Finding, causes: readonly Cause[]): boolean =>
  causes.some(({ code }) => code === cause);

/** Returns the lines that a list of findings shows: the causes, and the findings that have none. */
const linesOf = ({ causes, findings }: Checked): (Cause | Finding)[] => [
  ...causes,
  ...findings.filter((finding) => !isCovered(finding, causes)),
];

/** Returns the distinct messages of one severity. */
export function messagesOf(severity: Finding["severity"], result: Checked): string[] {
  const lines = linesOf(result).filter((line) => line.severity === severity);
  return [...new Set(lines.map(({ message }) => withoutFlags(message)))];
}

/** Returns `result` without the lines that `shown` already has. */
function beyond(shown: Checked, result: Checked): Checked {
  const messages = new Set(linesOf(shown).map(({ message }) => message));
  const causes = result.causes.filter(({ message }) => !messages.has(message));
  const findings = result.findings.filter((finding) =>
    isCovered(finding, result.causes) ? isCovered(finding, causes) : !messages.has(finding.message),
  );
  return { ...result, causes, findings };
}

/** Returns the lines of all results. Of those with the same message, the first one is kept. */
export function combined(results: readonly Checked[]): Checked {
  return results.reduce((shown, result) => {
    const more = beyond(shown, result);
    const gaps = new Map([...shown.notChecked, ...more.notChecked].map((gap) => [gap.what, gap]));
    return {
      findings: [...shown.findings, ...more.findings],
      found: shown.found + more.findings.length,
      causes: [...shown.causes, ...more.causes],
      notChecked: [...gaps.values()],
    };
  });
}
