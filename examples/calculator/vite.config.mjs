import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vite";
import { compactStyles } from "../../tools/compact-styles.mjs";

const elements = new URL("../../bindings-wasm/elements/", import.meta.url);

/** Maps the entries that `podstripe-elements` exports to their sources. Its other modules cannot be imported. */
export const alias = Object.entries(JSON.parse(readFileSync(new URL("package.json", elements), "utf8")).exports).map(
  ([entry, { default: file }]) => ({
    find: new RegExp(`^podstripe-elements${entry.slice(1)}$`),
    replacement: fileURLToPath(new URL(`src/${file.replace(/js$/, "ts")}`, elements)),
  }),
);

/** The service worker, with the names of all files that the page needs, and a name that changes with any of them. */
function offline() {
  return {
    name: "offline",
    apply: "build",
    enforce: "post",
    generateBundle(_options, bundle) {
      const files = Object.keys(bundle).sort();
      const hash = createHash("sha256");
      for (const name of files) {
        const file = bundle[name];
        hash.update(name);
        hash.update(file?.type === "asset" ? file.source : (file?.code ?? ""));
      }
      const source = readFileSync(new URL("src/offline.js", import.meta.url), "utf8")
        .replace('"FILES"', JSON.stringify(["./", ...files.filter((name) => name !== "index.html")]))
        .replace('"NAME"', JSON.stringify(hash.digest("hex").slice(0, 16)));
      this.emitFile({ type: "asset", fileName: "offline.js", source });
    },
  };
}

/** Preloads the module that draws the first answer. */
function early() {
  return {
    name: "early",
    apply: "build",
    transformIndexHtml: {
      order: "post",
      handler: (_html, { bundle }) =>
        Object.keys(bundle ?? {})
          .filter((name) => /podstripe_place.*\.wasm$/.test(name))
          .map((name) => ({
            tag: "link",
            attrs: { rel: "preload", as: "fetch", crossorigin: "anonymous", href: `./${name}` },
            injectTo: "head",
          })),
    },
  };
}

/** svgcanvas parses a font by setting a `style` attribute, which the content security policy blocks. */
function fonts() {
  const blocked = `el.setAttribute("style", 'font:' + this.font);`;
  return {
    name: "fonts",
    transform: (code, id) => (id.includes("/svgcanvas/") ? code.replace(blocked, "el.style.font = this.font;") : null),
  };
}

function styles() {
  return { name: "styles", apply: "build", transform: (code, id) => (id.endsWith(".ts") ? compactStyles(code) : null) };
}

export default defineConfig({
  // Static files, under whatever path; what is not there is not found.
  appType: "mpa",
  base: "./",
  worker: { format: "es" },
  // The picture comes from bindings-wasm/elements/, which has no node_modules.
  resolve: { alias, dedupe: ["lit", "podstripe"] },
  plugins: [early(), fonts(), styles(), offline()],
  build: {
    target: "es2022",
    // Browsers that know light-dark(): what is compiled of it for others does not follow the scheme of paper.
    cssTarget: ["chrome123", "firefox120", "safari17.5"],
    modulePreload: { polyfill: false },
    // The content security policy allows no data: URL.
    assetsInlineLimit: 0,
  },
});
