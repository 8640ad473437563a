// The element's default engine, which downloads nothing until the first of them.
import type { BlastRadius, Cluster, Document, Plan } from "podstripe";
import type { BlastRadiusObjects } from "podstripe/blast-radius";
import { loaded } from "./load-error.js";

type Calls = typeof import("./wasm.js");

/** Jest defines this in each module that it has converted to CommonJS. */
declare const jest: { requireActual: (path: string) => Calls } | undefined;

async function importCalls(): Promise<Calls> {
  try {
    return await import("./wasm.js");
  } catch (error) {
    // Jest rejects `import()` if its transform converts only static imports.
    if (typeof jest === "undefined") throw error;
    return jest.requireActual("./wasm.js");
  }
}

const wasm = (): Promise<Calls> => loaded(importCalls());

export const defaultEngine = {
  parse: async (text: string): Promise<Document> => (await wasm()).parse(text),
  blastRadius: async (request: BlastRadiusObjects): Promise<BlastRadius> => (await wasm()).blastRadius(request),
  after: async (cluster: Cluster, plan: Plan): Promise<Cluster> => (await wasm()).after(cluster, plan),
};

/** Returns whether the default engine can answer without downloading a module. */
export async function isLoaded(): Promise<boolean> {
  const calls = await wasm().catch(() => undefined);
  return calls?.hasFullModule() ?? false;
}
