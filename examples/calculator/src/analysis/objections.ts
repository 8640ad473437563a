// Combines the findings of several checks of one plan.
import type { Cause, Finding } from "podstripe";
import type { Checked } from "./checked.js";

/** Returns the lines that a list of findings shows: the causes, and the findings that have none. */
const linesOf = ({ causes, findings }: Checked): (Cause | Finding)[] => [
  ...causes,
  ...findings.filter(({ cause }) => !causes.some(({ code }) => code === cause)),
];

/** Returns the distinct messages of all errors. */
export const errorsOf = (...results: readonly Checked[]): string[] => [
  ...new Set(results.flatMap(linesOf).flatMap(({ severity, message }) => (severity === "error" ? [message] : []))),
];

/** Returns `result` without the lines that `shown` already has. */
export function beyond(shown: Checked, result: Checked): Checked {
  const messages = new Set(linesOf(shown).map(({ message }) => message));
  const causes = result.causes.filter(({ message }) => !messages.has(message));
  const findings = result.findings.filter(({ cause, message }) =>
    result.causes.some(({ code }) => code === cause)
      ? causes.some(({ code }) => code === cause)
      : !messages.has(message),
  );
  return { ...result, causes, findings };
}
