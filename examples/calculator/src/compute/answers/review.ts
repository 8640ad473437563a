// The risks of the cluster and its changes, and the errors that an export needs consent for.
import type { Cluster } from "podstripe";
import { RISK_KINDS, byImportance, risksOf, type Risk } from "podstripe-elements/data";
import type { PlanResult } from "podstripe-elements/plan";
import type { Scenario, View } from "../../state/state.js";
import { firstOf } from "../../words.js";
import { cached } from "../cache.js";
import { chainOf, type Chain, type Report } from "../chain.js";
import { risksInChain } from "../chain-risks.js";
import { risksOfInputs } from "../input-risks.js";
import { auditOf, existing, impactOf, radiusOf, withFailure } from "../reports.js";
import { ignoresRacks, rackOption, type Step } from "../steps/step.js";
import { worded } from "../wording.js";

export interface ResultQuestion extends Scenario, Pick<View, "time" | "failed"> {
  throttle: number | null;
}

export interface ListedRisk extends Risk {
  /** The number of the change that causes it. Absent if it is about the cluster. */
  change?: number;
}

export interface Review {
  /** For the selected time or failure, the most important first. */
  risks: ListedRisk[];
  /** The errors of all plans, for which the command would refuse them. */
  errors: ListedRisk[];
  /** The warnings and errors that must be read first: doubts about the input, and then what the changes cause. */
  urgent: ListedRisk[];
  /** Whether the risks are those of a whole audit and of every change, so that none means that all is well. */
  isChecked: boolean;
}

const RACKS_UNKNOWN =
  "broker racks are unknown, so the replicas of a partition may share a rack; load the list of brokers";

export async function review(question: ResultQuestion, report?: Report): Promise<Review> {
  const chain = await chainOf(question, report);
  const planned = risksOfPlans(chain, question.throttle);
  const errors = planned.filter(({ kind }) => kind === "error");
  const shown = question.time === "after" ? chain.end : chain.today;
  const failure = radiusOf(shown, existing(shown, question.failed));
  if (failure) {
    const effects = failure.overview.lines.filter(
      ({ label, severity }) => !severity && ["indirectly", "groups"].includes(label),
    );
    const infos = effects.map(({ text }): Risk => ({ kind: "info", text }));
    const stopped = stoppedPartitions(withFailure(shown, existing(shown, question.failed)));
    return { risks: tidied([...risksIn(failure), ...stopped, ...infos]), errors, urgent: [], isChecked: false };
  }

  const ofInputs = await risksOfInputs(question.cluster);
  const ofChanges = question.time === "after" ? [...planned, ...outagesBefore(chain)] : [];
  const ofCluster = risksOfCluster(shown);
  const known = new Set(risksOfCluster(chain.today).map(({ text }) => text));
  // An error of the cluster is urgent, even if no change has caused it.
  const fresh = ofCluster.filter(({ kind, text }) => kind === "error" || !known.has(text));
  const urgent = tidied([...ofInputs, ...ofChanges, ...fresh].filter(isSerious));
  const isStuck = question.time === "after" && chain.obstacle !== undefined;
  return {
    risks: tidied([...ofInputs.filter(isSerious), ...ofChanges, ...ofCluster, ...ofInputs]),
    errors,
    urgent,
    isChecked: !isStuck && auditOf(shown) !== undefined,
  };
}

export const isSerious = ({ kind }: Risk): boolean => kind === "error" || kind === "warning";

/** Returns a risk such as "Warning in change 2: …", without its advice. */
export const riskLine = ({ kind, change, text }: ListedRisk): string =>
  `${RISK_KINDS[kind].word}${change ? ` in change ${change}` : ""}: ${text}`;

const STOPPED = { OFFLINE_PARTITION: "offline", UNDER_MIN_ISR: "rejecting writes with acks=all" };

/** Names the partitions of a cluster that are offline, or cannot be written to. */
function stoppedPartitions(cluster: Cluster): Risk[] {
  const findings = auditOf(cluster)?.findings ?? [];
  return Object.entries(STOPPED).flatMap(([code, state]): Risk[] => {
    const names = findings.filter((own) => own.code === code).map(({ topic, partition }) => `${topic}-${partition}`);
    return names.length > 0 ? [{ kind: "warning", text: `${state}: ${firstOf(names, 10)}` }] : [];
  });
}

function risksOfPlans(chain: Chain, throttle: number | null): ListedRisk[] {
  const risks = chain.steps.flatMap((step, at) => {
    const impact = impactOf(step, throttle);
    const own = [...risksOfStep(step), ...(impact ? risksIn(impact) : [])];
    own.push(...risksInChain(chain, step));
    return own.map((risk) => ({ ...risk, change: at + 1 }));
  });
  return tidied(risks);
}

/** Returns the plan as `podstripe apply` reads it. The page itself asks before it exports one with errors. */
export const savedPlanOf = cached(1, ({ start, plan }: Step) =>
  plan ? start.savePlan(plan, { allowErrors: true }) : undefined,
);

const risksOfStep = cached(1, (step: Step): Risk[] => {
  const { start, result, leaderCanary } = step;
  const risks = risksIn(result ?? leaderCanary ?? {});
  const saved = savedPlanOf(step);
  if (saved === undefined) return risks;
  if (ignoresRacks(start)) risks.push({ kind: "error", text: RACKS_UNKNOWN });
  if (risks.some(({ kind }) => kind === "error")) return risks;
  // `apply` also refuses some plans that only have warnings. The export resolves a conflict with the published rule.
  const { overview } = start.validate(saved, { forApply: true, ...rackOption(start) });
  const refusals = overview.risks?.filter(({ code, severity }) => severity === "error" && !code.startsWith("RULE_"));
  return [...risksIn({ overview: { ...overview, risks: refusals, lines: [], notChecked: [] } }), ...risks];
});

/** Plans assume that their new replicas get in sync, which would hide today's outages. */
function outagesBefore({ today, end }: Chain): Risk[] {
  const [before, after] = [today, end].map((cluster) =>
    auditOf(cluster)?.overview.lines.find(({ label, severity }) => label === "availability" && severity),
  );
  return before && !after ? [{ kind: "warning", text: `today, ${before.text}` }] : [];
}

function risksOfCluster(cluster: Cluster): Risk[] {
  const audit = auditOf(cluster);
  if (audit) return risksIn(audit);
  return [{ kind: "unknown", text: "the health of the cluster", advice: "needs its topics and brokers" }];
}

/** Returns the risks of a result. Each skipped check has its own entry, which says what it needs. */
function risksIn(result: PlanResult): Risk[] {
  // Without a rule, there is no isolation to check.
  const checks = result.overview?.notChecked.filter(({ what }) => what !== "isolation");
  const skipped = checks?.map(({ what, needs }): Risk => ({
    kind: "unknown",
    text: what,
    advice: `needs ${needs}`,
  }));
  // The export resolves a conflict with the published rule, and says so itself.
  const risks = result.overview?.risks?.filter(({ code }) => code !== "RULE_CONFLICT");
  // The doubts about the input are listed once for all results.
  const lines = result.overview?.lines.filter(({ label }) => label !== "input") ?? [];
  const overview = result.overview && { ...result.overview, risks, lines };
  return [...risksOf({ ...result, overview }).filter(({ kind }) => kind !== "unknown"), ...(skipped ?? [])];
}

/** Sorts the risks, and lists each once. Only errors and warnings are repeated for each change that has them. */
function tidied(risks: readonly ListedRisk[]): ListedRisk[] {
  const listed: ListedRisk[] = [];
  for (const risk of risks.toSorted(byImportance)) {
    const text = worded(risk.text);
    const isOwn = risk.change !== undefined && isSerious(risk);
    const isListed = listed.some((other) => other.text === text && (!isOwn || other.change === risk.change));
    if (!isListed) listed.push({ ...risk, text, advice: risk.advice && worded(risk.advice) });
  }
  return listed;
}
