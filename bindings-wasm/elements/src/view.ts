// The types that connect the element with the functions that compute what it shows.
import type { Broker, Cluster, Exemptions } from "podstripe";
import type { PlannerResult } from "./change.js";
import { EMPTY, type Grid } from "./grid.js";
import type { Engine } from "./index.js";
import type { AnyCluster, Input } from "./input.js";

/** The element's properties, with their defaults applied. */
export interface Properties {
  assignment: Input | PlannerResult | Cluster | string | null | undefined;
  brokers: readonly Broker[] | AnyCluster;
  topic: string;
  pod: string;
  interval: number;
  exempt: Exemptions | null;
  minIsr: number | undefined;
  broken: readonly number[];
  engine: Engine | undefined;
}

/** What the element shows. */
export interface View {
  topic: string;
  sentence: string;
  /** `EMPTY` if there is nothing to draw. */
  grid: Grid;
}

export const BLANK: View = { topic: "", sentence: "", grid: EMPTY };

/** Returns whether a property sets a failure, a rule or a setting, whose effect only podstripe can compute. */
export function needsAnalysis({ broken, interval, exempt, minIsr }: Properties): boolean {
  return broken.length > 0 || interval !== 0 || (exempt ?? minIsr ?? null) !== null;
}

export function missingTopic(topic: string): Error {
  return new Error(topic === "" ? "The assignment has no topics." : `The assignment has no topic named ${topic}.`);
}
