// Files and programs of the repository.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

export const inRepository = (path) => fileURLToPath(new URL(`../../../../${path}`, import.meta.url));

export const read = (path) => readFileSync(inRepository(path), "utf8");

/** Returns the output of one of Kafka's tools. */
export const recorded = (name) => read(`examples/data/kafka-4.4/${name}`);

/** Returns what the command prints. */
export const printed = (options, cwd) =>
  execFileSync(inRepository(".venv/bin/podstripe"), options, { encoding: "utf8", cwd, stdio: "pipe" }).trim();
