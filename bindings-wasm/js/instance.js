import { bind } from "./api.js";
import { inertCopy } from "./arguments.js";
import { PlacementError } from "./error.js";

/** What runs the calls: this package always runs WebAssembly. */
export const engine = () => ({ name: "wasm", reason: null });

/** The module reads options with serde-wasm-bindgen, and returns the other values as objects. */
const CONVERT = {
  options: (options) => [inertCopy(options)],
  head: (head) => head,
  details: (thrown) => (thrown?.constructor === Object ? thrown : undefined),
};

/** The runtime's own words for a source that is no .wasm, or cannot be fetched, do not say what to give. */
function unusable(failure, wanted) {
  if (!(failure instanceof TypeError)) return failure;
  const message = `podstripe is not ready: ${wanted}; the source failed to load (${failure.message})`;
  return Object.assign(new PlacementError({ code: "NOT_INITIALISED", message }), { cause: failure });
}

/** A .wasm by the glue that was made for it: made ready once, and its functions. */
export function instance(glue, conversions = {}) {
  let ready = false;

  /** Makes the engine ready from bytes or a compiled module, at once. A second call does nothing. */
  function initSync(source) {
    if (ready) return;
    try {
      glue.initSync({ module: source });
    } catch (failure) {
      throw unusable(failure, "initSync takes the .wasm's bytes or compiled module");
    }
    ready = true;
  }

  /** The same from whatever can be awaited or fetched: a URL, a Response, bytes, a module. */
  async function load(source) {
    if (ready) return;
    try {
      await glue.default({ module_or_path: source });
    } catch (failure) {
      throw unusable(failure, "init takes the .wasm's URL, Response, bytes or compiled module");
    }
    ready = true;
  }

  /** Loads once, however often it is asked; a failed load may be tried again. */
  function once(source) {
    let loading;
    return (given) => {
      loading ??= Promise.resolve()
        .then(() => load(given ?? source()))
        .catch((failure) => {
          loading = undefined;
          throw failure;
        });
      return loading;
    };
  }

  /** @type {(bytes: number) => void} Gives the allocator one free region of this size, if the memory can grow so far. */
  function reserve(bytes) {
    const { __wbindgen_malloc: allocate, __wbindgen_free: free } = glue.initSync();
    try {
      free(allocate(bytes, 1), bytes, 1);
    } catch (error) {
      if (!(error instanceof WebAssembly.RuntimeError)) throw error;
    }
  }

  const api = bind(
    () => {
      if (ready) return glue;
      throw new PlacementError({
        code: "NOT_INITIALISED",
        message: "podstripe is not ready: await init() (or call initSync with the .wasm) before any other function",
      });
    },
    { ...CONVERT, ...conversions },
  );
  return { initSync, once, reserve, api };
}

/** For an entry without a .wasm of its own, which init must be given. */
export function wanted(entry) {
  throw new PlacementError({
    code: "NOT_INITIALISED",
    message: `${entry} has no bundled .wasm: pass its bytes, module, URL or Response to init`,
  });
}

/** The .wasm of a packed.js, as what init takes. */
export function unpacked(text) {
  const bytes = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"));
  return new Response(stream, { headers: { "content-type": "application/wasm" } });
}
