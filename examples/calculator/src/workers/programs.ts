// Downloads the two kinds of worker. A restarted worker gets the compiled module, and its script from the cache.
import placerModule from "podstripe/place/wasm?url";
import plannerModule from "podstripe/wasm?url";
import type { Started } from "podstripe/worker/channel";
import plannerScript from "./planner.ts?worker&url";
import placerScript from "./placer.ts?worker&url";

async function fetched(address: string): Promise<Response> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`HTTP ${response.status} for ${address}`);
  return response;
}

export class Program {
  private loaded: Promise<WebAssembly.Module> | undefined;

  constructor(
    private readonly module: string,
    private readonly script: string,
  ) {}

  /** Downloads the module once. A failed download is tried again. */
  load(): Promise<WebAssembly.Module> {
    return (this.loaded ??= fetched(this.module)
      .then(async (response) => WebAssembly.compile(await response.arrayBuffer()))
      .catch((fault) => {
        this.loaded = undefined;
        throw fault;
      }));
  }

  readonly start = async (): Promise<Started> => ({
    module: await this.load(),
    worker: new Worker(this.script, { type: "module" }),
  });
}

export const PLACER = new Program(placerModule, placerScript);
export const PLANNER = new Program(plannerModule, plannerScript);
