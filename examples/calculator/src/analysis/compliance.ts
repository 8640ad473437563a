// Whether the cluster follows the pods and rules of its input, whatever the page has selected. Runs in a worker.
import type { Audit, Finding } from "podstripe";
import type { Text } from "../state.js";
import { known } from "./inventory.js";
import { isViolation } from "./judged.js";
import { omissions } from "./omissions.js";

export interface Compliance extends Pick<Audit["isolation"], "holds" | "violations" | "partitions" | "podless"> {
  /** The topics that break a rule. */
  topics: string[];
  /** The causes of the audit's other errors and warnings. */
  causes: Audit["causes"];
}

export function compliance(texts: readonly Text[]): Compliance {
  const { model } = known(texts);
  const { isolation, findings, causes } = model.audit({ allowEmpty: true, skipRemedies: true });
  const violations: Finding[] = findings.filter(isViolation);
  const explained = new Set(violations.map(({ cause }) => cause));
  return {
    ...isolation,
    holds: isolation.holds && omissions(model).length > 0 ? null : isolation.holds,
    topics: [...new Set(violations.flatMap(({ topic }) => topic ?? []))],
    causes: causes.filter(({ severity, code }) => severity !== "info" && !explained.has(code)),
  };
}
