// Calls into podstripe's WebAssembly modules. engine.ts imports this file on first use.
import * as full from "podstripe";
import type { BlastRadius, Cluster, Document, Plan } from "podstripe";
import * as small from "podstripe/blast-radius";
import { loaded } from "./load-error.js";

export async function parse(text: string): Promise<Document> {
  await loaded(full.init());
  return full.parse(text);
}

export async function after(cluster: Cluster, plan: Plan): Promise<Cluster> {
  await loaded(full.init());
  return full.load(cluster).after(plan);
}

/** Returns whether the page or an earlier call has loaded the full module. */
export function hasFullModule(): boolean {
  try {
    full.blastRadius({ current: [] });
    return true;
  } catch (error) {
    return !isNotInitialised(error);
  }
}

function isNotInitialised(error: unknown): boolean {
  return error instanceof full.PlacementError && error.code === "NOT_INITIALISED";
}

export async function blastRadius(request: small.BlastRadiusObjects): Promise<BlastRadius> {
  try {
    // Needs no download if the page or another call has already loaded the full module.
    return full.blastRadius(request);
  } catch (error) {
    if (!isNotInitialised(error)) throw error;
  }
  await loaded(small.init());
  return small.blastRadius(request);
}
