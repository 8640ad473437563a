// @ts-check
// Removes the comments and line breaks from Lit's `css` templates, which minifiers leave as they are.
// As a program, it rewrites files: node tools/compact-styles.mjs FILE...
import { readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/** @type {(code: string) => string} */
export const compactStyles = (code) =>
  code.replace(/\bcss ?`[^`]*`/g, (template) =>
    template.replace(/\/\*.*?\*\//gs, "").replace(/(?<=[`{};])\s*\n\s*/g, ""),
  );

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const file of process.argv.slice(2)) writeFileSync(file, compactStyles(readFileSync(file, "utf8")));
}
