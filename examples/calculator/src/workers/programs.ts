// Downloads the two kinds of worker. A restarted worker makes no request.
import placerModule from "podstripe/place/wasm?url";
import analystModule from "podstripe/wasm?url";
import type { Started } from "podstripe/worker/channel";
import analystScript from "./analyst.ts?worker&url";
import placerScript from "./placer.ts?worker&url";

async function fetched(address: string): Promise<Response> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`HTTP ${response.status} for ${address}`);
  return response;
}

class Program {
  private loaded: Promise<[WebAssembly.Module, string]> | undefined;

  constructor(
    private readonly module: string,
    private readonly script: string,
  ) {}

  /** Downloads the module and the script once. A failed download is tried again. */
  load(): Promise<[WebAssembly.Module, string]> {
    return (this.loaded ??= Promise.all([
      fetched(this.module).then(async (response) => WebAssembly.compile(await response.arrayBuffer())),
      fetched(this.script).then(async (response) =>
        URL.createObjectURL(new Blob([await response.blob()], { type: "text/javascript" })),
      ),
    ]).catch((fault) => {
      this.loaded = undefined;
      throw fault;
    }));
  }

  readonly start = async (): Promise<Started> => {
    const [module, address] = await this.load();
    return { module, worker: new Worker(address, { type: "module" }) };
  };
}

export const PLACER = new Program(placerModule, placerScript);
export const ANALYST = new Program(analystModule, analystScript);
