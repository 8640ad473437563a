// Writes a package.json as it is published: node tools/npm-manifest.mjs SOURCE FOLDER [PLATFORM | --local]
// It gets the version of Cargo.toml, in its dependencies too where they say `workspace:*`. With PLATFORM, such as linux-x64-gnu, it is
// that of the package that has the addon for that platform. With --local, it is for installing from a tarball and has no optional
// dependencies: npm would look for each on a registry, and `npm ci` rejects a lock file that lacks one.
// It also writes the files that the `require` conditions name.
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const LIBRARIES = { gnu: "glibc", musl: "musl" };

const withVersion = (dependencies, version) =>
  Object.fromEntries(
    Object.entries(dependencies).map(([name, wanted]) => [name, wanted === "workspace:*" ? version : wanted]),
  );

/** The package.json of a package of this repository. */
export function whole({ name, ...source }, version) {
  const manifest = { name, version, ...source };
  delete manifest.scripts;
  for (const kind of ["dependencies", "optionalDependencies", "peerDependencies"]) {
    if (manifest[kind]) manifest[kind] = withVersion(manifest[kind], version);
  }
  return manifest;
}

/** The package.json of the package with the addon for one platform, which npm installs nowhere else. */
export function ofPlatform({ name, license, engines }, version, platform) {
  const [os, cpu, abi] = platform.split("-");
  const addon = `podstripe.${platform}.node`;
  return {
    name: `${name}-${platform}`,
    version,
    description: `The native addon of ${name} for ${platform}`,
    license,
    engines,
    os: [os],
    cpu: [cpu],
    ...(os === "linux" && { libc: [LIBRARIES[abi]] }),
    main: `./${addon}`,
    files: [addon, "NOTICE"],
  };
}

/**
 * Writes the CommonJS files of `exports`. Each forwards to the ES module beside it, so a program has one copy of the package.
 * Every supported Node can require an ES module, but TypeScript rejects that under `module: node16`.
 * The `module-sync` conditions keep Node itself on the ES module, so that `import(require.resolve(name))` has named exports.
 */
function writeForwarders(exports, folder) {
  for (const [condition, target] of Object.entries(exports)) {
    if (typeof target !== "string") writeForwarders(target, folder);
    else if (condition === "require") {
      mkdirSync(dirname(join(folder, target)), { recursive: true });
      writeFileSync(join(folder, target), forwarder(target));
    }
  }
}

function forwarder(path) {
  const required = `require("./${basename(path).replace(/\.(cjs|d\.cts)$/, ".js")}")`;
  return path.endsWith(".cjs")
    ? `module.exports = ${required};\n`
    : `// @ts-ignore: Node 20.19 and later can require an ES module.\nimport api = ${required};\nexport = api;\n`;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [source, folder, variant] = process.argv.slice(2);
  const local = variant === "--local";
  const version = execFileSync(fileURLToPath(new URL("version", import.meta.url)), { encoding: "utf8" }).trim();
  // An installation from source has the built files in dist/npm. A tarball has them at its top level.
  const described = JSON.parse(readFileSync(source, "utf8").replaceAll("dist/npm/", ""));
  if (local) delete described.optionalDependencies;
  const manifest = variant && !local ? ofPlatform(described, version, variant) : whole(described, version);
  // npm accepts a trusted publisher's package only if it names the repository whose workflow built it.
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository } = process.env;
  if (server && repository) manifest.repository = { type: "git", url: `git+${server}/${repository}.git` };
  writeForwarders(manifest.exports ?? {}, folder);
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
}
