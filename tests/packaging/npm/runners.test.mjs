// The packages in Jest and Vitest, with only the configuration that their READMEs give.
import { cp, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";

import { ADDON, PACKAGES, example, run, tool, unpacked } from "./setup.mjs";

const { resolve } = createRequire(new URL("jest/", import.meta.url));

/** Returns a project with the suite and these files. */
async function projectWith(files) {
  const folder = await unpacked(...PACKAGES, ADDON, "podstripe-elements");
  await cp(new URL("project/runner-suite.cjs", import.meta.url), join(folder, "suite.cjs"));
  for (const [name, text] of Object.entries({ "package.json": "{}", ...files })) {
    await writeFile(join(folder, name), text);
  }
  return folder;
}

async function jest(readme, options, files = {}) {
  const folder = await projectWith({ "app.test.js": `require("./suite.cjs")(globalThis, require);`, ...files });
  await writeFile(join(folder, "jest.config.json"), await example(folder, readme, "json"));
  await run(process.execPath, [resolve("jest/bin/jest"), "--cacheDirectory=.cache", ...options], folder);
}

for (const environment of ["node", "jsdom"]) {
  test(`vitest, ${environment}`, async () => {
    const folder = await projectWith({
      "app.test.js": `import * as vitest from "vitest";
        import suite from "./suite.cjs";
        suite(vitest, (name) => import(name));`,
    });
    await run(process.execPath, [tool("vitest/vitest.mjs"), "run", "--environment", environment], folder);
  });

  test(`jest, ${environment}`, () => jest("podstripe", [`--env=${environment}`, "--testNamePattern=^(?!.*React)"]));
}

test("jest, with Babel and the React component", () =>
  jest("podstripe-elements", ["--env=jsdom"], {
    "babel.config.json": JSON.stringify({ plugins: [resolve("@babel/plugin-transform-modules-commonjs")] }),
  }));
