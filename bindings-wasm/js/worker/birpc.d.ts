// tools/wasm-package replaces this file with the library, because a worker cannot resolve a package without a bundler.
export * from "../../../tools/npm/node_modules/birpc/dist/index.mjs";
