/** A WebAssembly module or its JavaScript could not be loaded. The next call tries again. */
export class LoadError extends Error {}

/** Waits for a download, and reports its failure as a `LoadError`. */
export async function loaded<T>(download: Promise<T>): Promise<T> {
  try {
    return await download;
  } catch (cause) {
    throw new LoadError("Could not load podstripe's WebAssembly module.", { cause });
  }
}
