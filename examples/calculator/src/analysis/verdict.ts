// podstripe's verdict on a plan that is about to be exported. Runs in a worker.
import type { Finding, NotChecked, Validation } from "podstripe";
import { withoutFlags } from "../controls/labels.js";
import { counted } from "../controls/words.js";
import type { Checked } from "./checked.js";
import { messagesOf } from "./objections.js";
import { omissions } from "./omissions.js";
import type { Subject } from "./subject.js";

export interface Verdict {
  sentence: string;
  /** The reasons why the command would refuse the plan. Exporting it needs the user's consent. */
  errors: string[];
  warnings: string[];
  notChecked: NotChecked[];
}

const RACKS_UNKNOWN =
  "broker racks are unknown, so the replicas of a partition may share a rack; " +
  "add the output of kafka-cluster list-endpoints in step 1";

/** Checks a plan as `apply` does, which is stricter than `validate`. */
function checkedForApply({ model, planning }: Subject, plan: string): Validation {
  return model.validate(plan, { ...planning, forApply: true });
}

/** The page's pods and rule are a what-if, so they may differ from the published ones. */
const isRefusal = ({ code, severity }: Finding): boolean =>
  severity === "error" && code !== "RULE_CONFLICT" && code !== "RULE_UNKNOWN";

/** Combines the checks of a plan. `moves` is the text of a plan that reassigns partitions. `risks` are further warnings. */
export function verdictOf(
  subject: Subject,
  checks: readonly Checked[],
  moves?: string,
  risks: readonly string[] = [],
): Verdict {
  const errors = messagesOf("error", checks);
  const trial = moves === undefined || errors.length > 0 ? undefined : checkedForApply(subject, moves);
  const gaps = [...checks, ...(trial ? [trial] : [])].flatMap((check) => check.notChecked);
  const notChecked = new Map(gaps.map((gap) => [gap.what, gap]));
  const rejected = trial?.findings.filter(isRefusal) ?? [];
  for (const code of new Set(rejected.map((finding) => finding.code))) {
    const [first, ...more] = rejected.filter((finding) => finding.code === code);
    errors.push(withoutFlags(first?.message ?? code) + (more.length > 0 ? ` (and ${more.length} more like it)` : ""));
  }
  if (subject.ignoresRacks) errors.unshift(RACKS_UNKNOWN);
  const omitted = omissions(subject.model).map(({ message }) => message);
  const warnings = [...new Set([...omitted, ...risks, ...messagesOf("warning", checks)])].filter(
    (message) => !errors.includes(message),
  );
  let sentence = notChecked.size > 0 ? "Fine, as far as the input shows." : "Fine: no errors or warnings.";
  if (errors.length > 0) sentence = "This plan has errors.";
  else if (warnings.length > 0) sentence = `This plan has ${counted(warnings.length, "warning")}.`;
  return { sentence, errors, warnings, notChecked: [...notChecked.values()] };
}
