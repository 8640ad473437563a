// Collects the risks of a result into one list. Core has written every sentence.
import type { OverviewLine } from "podstripe";
import type { PlanResult } from "./result.js";

/** The kinds of entries in the list of risks, the most important first. Each has a word and a sign. */
export const RISK_KINDS = {
  error: { word: "Error", sign: "×" },
  warning: { word: "Warning", sign: "!" },
  unknown: { word: "Not checked", sign: "?" },
  info: { word: "Info", sign: "i" },
  note: { word: "Note", sign: "i" },
};

export interface Risk {
  kind: keyof typeof RISK_KINDS;
  text: string;
  advice?: string | null;
}

/** Returns whether a line is listed among the risks. An audit's errors and warnings are there already. */
export function isRisk({ label, severity }: OverviewLine, result: PlanResult): boolean {
  // A placement has a line that only counts its findings.
  if (label === "verdict") return false;
  return severity === "info" || (severity !== undefined && !("health" in result));
}

/** Orders risks by importance. */
export function byImportance(left: Risk, right: Risk): number {
  const order = Object.keys(RISK_KINDS);
  return order.indexOf(left.kind) - order.indexOf(right.kind);
}

/** Returns the risks, the skipped checks and the notes of a result, the most important first. */
export function risksOf(result: PlanResult): Risk[] {
  const { overview, notes = [] } = result;
  const entries: Risk[] = [];
  for (const { severity, message, advice } of overview?.risks ?? []) {
    entries.push({ kind: severity, text: message, advice });
  }
  for (const { label, text, severity = "info" } of overview?.lines.filter((line) => isRisk(line, result)) ?? []) {
    entries.push({ kind: severity, text: `${label}: ${text}` });
  }
  const skipped = overview?.notChecked.map(({ what }) => what).join("; ");
  if (skipped) entries.push({ kind: "unknown", text: skipped });
  // A rollback and an election have no findings, so their doubts are notes. A note of 0.7 has no severity.
  for (const { message, severity = "info" } of notes) {
    if (overview?.lines.some(({ text }) => text === message)) continue;
    entries.push({ kind: severity === "info" ? "note" : severity, text: message });
  }
  return entries.sort(byImportance);
}
