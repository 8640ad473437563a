// The element's default engine, which loads WebAssembly modules on demand.
import * as full from "podstripe";
import type { BlastRadius, Document } from "podstripe";
import * as small from "podstripe/blast-radius";

/** A WebAssembly module could not be loaded. The next call tries again. */
export class LoadError extends Error {}

async function load(init: () => Promise<void>): Promise<void> {
  try {
    await init();
  } catch (cause) {
    throw new LoadError("Could not load podstripe's WebAssembly module.", { cause });
  }
}

/** Downloads the full module only to parse text. */
export const defaultEngine = {
  async parse(text: string): Promise<Document> {
    await load(full.init);
    return full.parse(text);
  },

  async blastRadius(request: small.BlastRadiusObjects): Promise<BlastRadius> {
    try {
      // Needs no download if the page or `parse` has already loaded the full module.
      return full.blastRadius(request);
    } catch (error) {
      if (!(error instanceof full.PlacementError && error.code === "NOT_INITIALISED")) throw error;
    }
    await load(small.init);
    return small.blastRadius(request);
  },
};
