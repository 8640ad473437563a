// Compiles the READMEs' examples as strict TypeScript in a new Vite project, and checks the element's types there.
import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";

import { run, tool, unpacked } from "./setup.mjs";

/** The options of create-vite 9.4.1's vanilla-ts template, with `jsx` from react-ts. `strict` is the default there. */
const compilerOptions = {
  target: "es2023",
  module: "esnext",
  lib: ["ES2023", "DOM"],
  types: ["vite/client"],
  allowArbitraryExtensions: true,
  skipLibCheck: true,
  moduleResolution: "bundler",
  allowImportingTsExtensions: true,
  verbatimModuleSyntax: true,
  moduleDetection: "force",
  noEmit: true,
  noUnusedLocals: true,
  noUnusedParameters: true,
  erasableSyntaxOnly: true,
  noFallthroughCasesInSwitch: true,
  jsx: "react-jsx",
  strict: true,
};

const root = await unpacked("podstripe", "podstripe-elements");

async function compile(name, sources) {
  const files = sources.map((_, at) => `${name}-${at}.tsx`);
  await Promise.all(files.map((file, at) => writeFile(join(root, file), sources[at])));
  await writeFile(join(root, `${name}.json`), JSON.stringify({ compilerOptions, files }));
  await run(process.execPath, [tool("typescript/bin/tsc"), "--project", `${name}.json`], root);
}

/** Returns the code blocks in JavaScript or TypeScript, and the scripts of those in HTML. */
const examplesIn = (markdown) =>
  [/^```(?:[jt]sx?|javascript|typescript)\n(.*?)^```/gms, /<script type="module">(.*?)<\/script>/gs].flatMap((block) =>
    Array.from(markdown.matchAll(block), ([, code]) => code),
  );

for (const path of ["README.md", "bindings-wasm/README.md", "bindings-wasm/elements/README.md"]) {
  test(`the examples of ${path}`, async () => {
    const examples = examplesIn(await readFile(new URL(`../../../${path}`, import.meta.url), "utf8"));
    assert.ok(examples.length > 0);
    await compile(path.replaceAll("/", "-"), examples);
  });
}

test("the types of the element's events and props reject mistakes", () =>
  compile("element", [
    `import { blastRadius } from "podstripe/blast-radius";
    import "podstripe-elements/react";

    const element = document.createElement("podstripe-placement");
    element.assignment = null;
    element.addEventListener("click", (event) => event.clientX);
    element.addEventListener("looked", ({ detail }) => detail.partition.toFixed());
    // @ts-expect-error
    element.addEventListener("looked", ({ detail }) => detail.broken);
    <podstripe-placement ref={{ current: element }} pod={null} onlooked={({ detail }) => detail.topic.length} />;
    // @ts-expect-error
    <podstripe-placement interval="10" />;
    // @ts-expect-error
    <podstripe-placement onbroken={({ detail }) => detail.topic} />;
    // @ts-expect-error
    blastRadius({ current: "text" });`,
    `import type { Cluster } from "podstripe";
    import { PlanView } from "podstripe-elements/react";

    declare const cluster: Cluster;
    const element = document.createElement("podstripe-plan");
    for (const result of [cluster.audit(), cluster.validate(cluster.fix()), cluster.place([]), null]) element.result = result;
    element.addEventListener("selected", ({ detail }) => detail.broker.toFixed());
    <PlanView result={cluster.isolate()} selected={[1]} onselected={({ detail }) => detail.rack?.length} />;
    // @ts-expect-error
    element.result = cluster.drain(3).plan;
    // @ts-expect-error
    element.result = cluster;
    // @ts-expect-error
    <PlanView only="risks" />;`,
  ]));
