// The risks that come from the loaded inputs: conflicts, skipped lines, and signs of missing topics.
import type { Cluster, Finding, FindingCode } from "podstripe";
import type { Risk } from "podstripe-elements/data";
import type { Source } from "../state/state.js";
import { cached } from "./cache.js";
import { todayOf } from "./cluster.js";
import { mergedInputsOf } from "./inputs.js";
import { isRedacted } from "./redaction.js";
import { auditOf } from "./reports.js";

/** The notes that mean that an input does not count in full. */
const DOUBTS: readonly FindingCode[] = ["INPUTS_CONFLICT", "RULE_REPLACED", "LINES_SKIPPED"];

const DISKS_ASSUMED =
  "where no input shows a disk's size, each log directory has the size that you entered, and holds only the loaded replicas";

const REDACTED = "this cluster is redacted, so its topics have invented names, and its plans cannot be run";

export async function risksOfInputs(source: Source): Promise<Risk[]> {
  if (source.kind !== "loaded") return [];
  const { cluster, outdated } = await todayOf(source);
  const { inputs, notes } = await mergedInputsOf(source.inputs);
  const risks: Risk[] = [];
  if (source.diskBytes !== null) risks.push({ kind: "info", text: DISKS_ASSUMED });
  if (isRedacted(source)) risks.push({ kind: "info", text: REDACTED });
  const warn = (text: string): void => void risks.push({ kind: "warning", text });
  for (const { code, message } of auditOf(cluster)?.findings ?? []) if (code === "INPUTS_CONFLICT") warn(message);
  if (outdated) warn(`the loaded settings are out of date, so the published rule is used: ${outdated}`);
  for (const { code, message } of notes) {
    if (!DOUBTS.includes(code)) risks.push({ kind: "note", text: message });
    else if (code !== "RULE_REPLACED" || !outdated) warn(message);
  }
  for (const [at, input] of inputs.entries()) {
    const name = source.inputs[at]?.name || `input ${at + 1}`;
    if (input.error) warn(`${name} is ignored: ${input.error.message}`);
    for (const { code, message } of input.notes) if (DOUBTS.includes(code)) warn(`${name}: ${message}`);
  }
  return [...risks, ...omissionsOf(cluster)];
}

/**
 * Returns the warnings about a filtered listing. Most calls take such a listing as the user's choice of topics, but the
 * page speaks of the whole cluster. So it asks `drain`, which needs every topic.
 */
const omissionsOf = cached(1, (cluster: Cluster): Risk[] => {
  const [broker] = cluster.brokers;
  if (!broker || !cluster.summary.partitions) return [];
  const { findings } = cluster.drain([broker.id], { maxMoves: 1, rackAware: false, canary: { interval: 0 } });
  const isOmission = ({ code }: Finding): boolean => code === "PARTIAL_VIEW";
  return findings.filter(isOmission).map(({ message }) => ({ kind: "warning", text: message }));
});
