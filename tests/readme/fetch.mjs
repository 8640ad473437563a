// Replaces `fetch` with the responses of three web consoles for one generated cluster.
import { execFileSync } from "node:child_process";
import { join } from "node:path";

const program = join(import.meta.dirname, "../parity/consoles.py");
const routes = JSON.parse(execFileSync("python", [program], { encoding: "utf8" }));

globalThis.fetch = async (url) => {
  const { pathname, search } = new URL(url);
  const body = routes[pathname + search];
  if (body === undefined) throw new Error(`no console serves ${url}`);
  return Response.json(body);
};
