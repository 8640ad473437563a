// Runs your own functions in a worker, with the queue, cancellation and errors of `podstripe/worker`.

/** A Web Worker, a Node worker, or the port inside either. */
export interface Port {
  postMessage(message: unknown): void;
}

/** The functions of a worker. Each takes one argument, and may report its progress. */
export type Functions = Record<string, (argument: never, report: (progress: unknown) => void) => unknown>;

/** A new worker, and the compiled module for it. A restart then needs no download. */
export interface Started {
  worker: Port & { terminate(): unknown };
  module: WebAssembly.Module;
}

/** Calls a function of the worker. Calls run one at a time, in order. */
export type Channel<Own extends Functions> = <Name extends keyof Own & string, Progress>(
  name: Name,
  argument: Parameters<Own[Name]>[0],
  options?: { signal?: AbortSignal | null | undefined; onProgress?: (progress: Progress) => void },
) => Promise<Awaited<ReturnType<Own[Name]>>>;

/** Returns a channel. `start` runs for the first call, and again after a running call was cancelled or crashed. */
export function connect<Own extends Functions>(start: () => Promise<Started>): Channel<Own>;

/** Answers calls inside a worker. `init` is that of `podstripe/slim`. In Node, pass `parentPort`. */
export function serve(init: (module: WebAssembly.Module) => unknown, functions: Functions, port?: Port): void;
