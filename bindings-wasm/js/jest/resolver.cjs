// @ts-check
// `podstripe/jest`: a resolver that gives Jest, which cannot require ES modules, the CommonJS copy in this folder.
// A `require` condition in package.json would also select that copy in bundlers, beside the one that they import.
const { existsSync } = require("node:fs");
const { createRequire } = require("node:module");
const { dirname, join, relative } = require("node:path");

const root = dirname(__dirname);
const { resolve } = createRequire(join(root, "package.json"));

/**
 * @param {string} request
 * @param {{ conditions?: string[], defaultResolver: (request: string, options: any) => string }} options
 * @returns {string}
 */
module.exports = (request, options) => {
  const { conditions, defaultResolver } = options;
  if (!/^podstripe(-node$|\/|$)/.test(request) || conditions?.includes("import")) {
    return defaultResolver(request, options);
  }
  // Node's resolution also applies with jsdom, which cannot fetch the .wasm file.
  const file = resolve(request === "podstripe-node" ? "podstripe" : request);
  const copy = join(__dirname, relative(root, file));
  return existsSync(copy) ? copy : file;
};
