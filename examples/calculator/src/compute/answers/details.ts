// The tables below the picture. Each is computed when it is opened.
import type { Cluster, Overview } from "podstripe";
import type { Scenario, View } from "../../state/state.js";
import { capitalized, count, firstOf } from "../../words.js";
import { chainOf, type Chain, type Report } from "../chain.js";
import { auditOf, canariesOf, radiusOf } from "../reports.js";
import { worded } from "../wording.js";

export type Fold = "health" | "topics" | "moves" | "rollout";

export interface DetailsQuestion extends Scenario, Pick<View, "time"> {
  fold: Fold;
}

export interface Details {
  lines: { label: string; text: string }[];
  table?: { columns: string[]; rows: string[][]; omitted: number };
}

const MOST_ROWS = 100;

export async function details(question: DetailsQuestion, report?: Report): Promise<Details> {
  const chain = await chainOf(question, report);
  const shown = question.time === "after" ? chain.end : chain.today;
  const audit = auditOf(shown);
  if (!audit) return { lines: [{ label: "Unknown", text: "no input lists the topics" }] };
  const canaries = canariesOf(chain);
  switch (question.fold) {
    case "health":
      return { lines: linesOf(audit.overview) };
    case "topics":
      return topicsOf(shown, canaries[question.time]);
    case "moves":
      return movesOf(chain);
    case "rollout":
      return rolloutOf(shown, question.time === "after" && canaries.leader !== undefined);
  }
}

const linesOf = ({ lines, notChecked }: Overview): Details["lines"] => [
  ...lines.map(({ label, text }) => ({ label: capitalized(label), text: worded(text) })),
  ...notChecked.map(({ what, needs }) => ({ label: "Not checked", text: worded(`${what} (needs ${needs})`) })),
];

/** Lists the topics with findings first, and then the most exposed. */
function topicsOf(cluster: Cluster, canaries: readonly number[]): Details {
  const radius = radiusOf(cluster, canaries);
  const exposed = new Map(radius?.topics.map(({ topic, hosted }) => [topic, hosted]));
  const findings = new Map<string | undefined, number>();
  for (const { topic, severity } of auditOf(cluster)?.findings ?? []) {
    if (severity !== "info") findings.set(topic, (findings.get(topic) ?? 0) + 1);
  }
  const topics = (cluster.topics ?? []).map(({ name, partitions }) => ({
    name,
    partitions: partitions.length,
    exposed: exposed.get(name) ?? 0,
    findings: findings.get(name) ?? 0,
  }));
  topics.sort((left, right) => right.findings - left.findings || right.exposed - left.exposed);
  const rows = topics
    .slice(0, MOST_ROWS)
    .map((own) => [own.name, count(own.partitions), radius ? count(own.exposed) : "no pod", count(own.findings)]);
  const columns = ["Topic", "Partitions", "Exposed to the pod", "Warnings and errors"];
  return { lines: [], table: { columns, rows, omitted: topics.length - rows.length } };
}

function movesOf({ steps }: Chain): Details {
  const lines: Details["lines"] = [];
  const rows: string[][] = [];
  let omitted = 0;
  for (const [at, { result, leaderCanary, moves }] of steps.entries()) {
    const overview = (result ?? leaderCanary)?.overview;
    const own = overview ? linesOf({ ...overview, notChecked: [] }) : [];
    lines.push(...own.map(({ label, text }) => ({ label: `${at + 1}. ${label}`, text })));
    if (!moves) continue;
    const earlier = new Map(moves.rollback.partitions.map((row) => [`${row.topic}-${row.partition}`, row.replicas]));
    const listed = moves.plan.partitions.slice(0, Math.ceil(MOST_ROWS / steps.length));
    omitted += moves.plan.partitions.length - listed.length;
    for (const { topic, partition, replicas } of listed) {
      const name = `${topic}-${partition}`;
      rows.push([name, String(at + 1), earlier.get(name)?.join(", ") ?? "", replicas.join(", ")]);
    }
  }
  const columns = ["Partition", "Change", "Brokers before", "Brokers after"];
  return { lines, table: rows.length > 0 ? { columns, rows, omitted } : undefined };
}

function rolloutOf(cluster: Cluster, leaderCanary: boolean): Details {
  const { overview, steps } = cluster.rollout({ leaderCanary });
  const risks = overview.risks?.map(({ severity, message }) => ({
    label: capitalized(severity),
    text: worded(message),
  }));
  const rows = steps
    .slice(0, MOST_ROWS)
    .map(({ brokers, pod, hosted }, at) => [String(at + 1), firstOf(brokers, 12), pod ?? "none", `${hosted.percent}%`]);
  const columns = ["Step", "Brokers that restart", "Pod", "Partitions on them"];
  return {
    lines: [...linesOf(overview), ...(risks ?? [])],
    table: { columns, rows, omitted: steps.length - rows.length },
  };
}
