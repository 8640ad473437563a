// podstripe's verdict on a plan, which Review shows and Export enforces. Runs in a worker.
import type { Finding, OverviewLine, Validation } from "podstripe";
import { memo } from "podstripe-elements/data";
import { capitalized, count, counted } from "../controls/words.js";
import { pick, type Checked } from "./checked.js";
import { combined, messagesOf } from "./objections.js";
import { omissions } from "./omissions.js";
import type { Subject } from "./subject.js";

export interface Verdict {
  sentence: string;
  /** The findings of every check. */
  checked: Checked;
  /** The reasons why the command would refuse the plan. Exporting it needs the user's consent. */
  errors: string[];
  warnings: string[];
  /** The figures of the overview that need attention. */
  risks: OverviewLine[];
  /** Says how far the cluster is from the rule today. Absent if no partition breaks it. */
  unmet?: string;
  /** The current outages. Absent without topics. */
  availability?: OverviewLine;
}

type Result = Pick<Validation, "findings" | "causes" | "notChecked" | "overview">;

interface Further {
  /** Other checks of the plan. A finding that the result already has keeps the result's severity. */
  checks?: readonly Checked[];
  /** The text of a plan that reassigns partitions, to check it as `apply` does. */
  moves?: string;
  warnings?: readonly string[];
  /** Whether the export replaces the input's rule, so that the plan may differ from it. */
  setsRule?: boolean;
}

const RACKS_UNKNOWN =
  "broker racks are unknown, so the replicas of a partition may share a rack; " +
  "add the output of kafka-broker-api-versions or kafka-cluster list-endpoints in step 1";
const OTHER_PUBLISHED =
  "the cluster has published another rule than the one of this plan; export and publish the new rule under Isolate first";
const OTHER_LOADED = "the loaded settings have another rule than the one of this plan; export new ones under Isolate";

/** Returns findings for what only the page knows. They have no code. */
const findingsOf = (severity: Finding["severity"], messages: readonly string[]): Checked =>
  pick({ findings: messages.map((message) => ({ severity, message }) as Finding), notChecked: [] });

/** Returns the errors for which `apply` would refuse a plan. The page's rule may differ from the published one. */
const refusals = memo(({ model, planning }: Subject, plan: string): Checked => {
  const { findings, causes, notChecked } = model.validate(plan, { ...planning, forApply: true });
  const isRefusal = ({ code, severity }: Pick<Finding, "code" | "severity">): boolean =>
    severity === "error" && code !== "RULE_CONFLICT" && code !== "RULE_UNKNOWN";
  return pick({ findings: findings.filter(isRefusal), causes: causes.filter(isRefusal), notChecked });
});

/** Returns what the audit says of the cluster before the plan. */
const today = memo(({ model, settings, topics }: Subject): Pick<Verdict, "availability" | "unmet"> => {
  if (topics.length === 0) return {};
  const { isolation, overview } = model.audit({ ...settings, allowEmpty: true, skipRemedies: true });
  const availability = overview.lines.find(({ label }) => label === "availability");
  if (!isolation.violations) return { availability };
  const broken = `${count(isolation.violations)} of ${counted(isolation.partitions.whole, "partition")}`;
  return { availability, unmet: `The cluster does not follow this rule yet: it is broken by ${broken}.` };
});

/** Returns the verdict of `result`, unless a further check finds more. */
export function verdictOf(subject: Subject, result: Result, further: Further = {}): Verdict {
  const { checks = [], moves, setsRule = false } = further;
  const ownErrors = subject.ignoresRacks ? [RACKS_UNKNOWN] : [];
  const ownWarnings = [...omissions(subject.model).map(({ message }) => message), ...(further.warnings ?? [])];
  if (subject.replaces === "published" && !setsRule) ownErrors.push(OTHER_PUBLISHED);
  if (subject.replaces === "loaded" && !setsRule) ownWarnings.push(OTHER_LOADED);

  const first = pick(result);
  let checked = combined([first, ...checks, findingsOf("warning", ownWarnings)]);
  if (moves !== undefined && messagesOf("error", checked).length === 0) {
    checked = combined([refusals(subject, moves), checked]);
  }
  checked = combined([findingsOf("error", ownErrors), checked]);
  const errors = messagesOf("error", checked);
  const warnings = messagesOf("warning", checked);

  let sentence = result.overview.headline;
  if (errors.length > 0) sentence = "this plan has errors";
  else if (warnings.length > messagesOf("warning", first).length) {
    sentence = `this plan has ${counted(warnings.length, "warning")}`;
  }
  return {
    sentence: `${capitalized(sentence)}.`,
    checked,
    errors,
    warnings,
    risks: result.overview.lines.filter(({ severity }) => severity),
    ...today(subject),
  };
}
