// The native addon, from the package for this platform. Where it does not load, the WebAssembly package runs in its place:
// engine() says which, and why.
import { createRequire } from "node:module";

import { bind } from "./api.js";
import { argumentsText } from "./arguments.js";
import { withClusters } from "./cluster.js";
import { PlacementError as NativeError } from "./error.js";
import { platform } from "./platform.js";

const require = createRequire(import.meta.url);

// By their whole names, so that what copies an application's files for its deployment sees them.
const ADDONS = {
  "darwin-arm64": () => require("podstripe-node-darwin-arm64"),
  "darwin-x64": () => require("podstripe-node-darwin-x64"),
  "linux-arm64-gnu": () => require("podstripe-node-linux-arm64-gnu"),
  "linux-arm64-musl": () => require("podstripe-node-linux-arm64-musl"),
  "linux-x64-gnu": () => require("podstripe-node-linux-x64-gnu"),
  "linux-x64-musl": () => require("podstripe-node-linux-x64-musl"),
  "win32-x64-gnu": () => require("podstripe-node-win32-x64-gnu"),
};

/** The addon exchanges these values as JSON text. It throws the core's error as the message of an Error. */
const CONVERT = {
  options: (options) => argumentsText([options]),
  head: JSON.parse,
  details: (thrown) => (thrown?.message?.startsWith('{"code":') ? JSON.parse(thrown.message) : undefined),
};

function native() {
  const name = platform();
  if (name in ADDONS) return ADDONS[name]();
  throw new Error(`no addon is available for ${name}`);
}

/** Without the list of who asked for a module, which Node adds. */
const sentence = ({ message }) => message.split(/\r?\n/, 1)[0];

function wasm(reason) {
  let module;
  try {
    module = require("podstripe");
  } catch (error) {
    const message =
      `podstripe-node has no engine. The native addon failed to load: ${sentence(reason)}. ` +
      `The WebAssembly fallback also failed: ${sentence(error)}`;
    throw new AggregateError([reason, error], message);
  }
  process.emitWarning(
    `podstripe-node runs as WebAssembly because its native addon failed to load: ${sentence(reason)}`,
    {
      code: "PODSTRIPE_NODE_FALLBACK",
    },
  );
  return { ...module, engine: () => ({ name: "wasm", reason }) };
}

function load() {
  let addon;
  try {
    addon = native();
  } catch (reason) {
    return wasm(reason);
  }
  return {
    ...withClusters(bind(() => addon, CONVERT)),
    PlacementError: NativeError,
    engine: () => ({ name: "native", reason: null }),
  };
}

export const api = load();
