// The package, its worker and the calculator in Firefox, under the strict content security policy.
// Playwright cannot drive a stock Firefox, so firefox-page.mjs does the work and posts its results.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { placeJson } from "podstripe";
import { inRepository } from "../support/repository.mjs";

const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; report-uri /violation";
const TYPES = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".mjs": "text/javascript",
  ".css": "text/css",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};
const FOLDERS = { podstripe: "node_modules/podstripe", calculator: "dist", test: "test/browser" };
const REQUEST = {
  brokers: [1, 2, 3, 4, 5, 6].map((id) => ({ id, rack: "abc"[id % 3], pod: id <= 3 ? "stable" : "canary" })),
  topics: [{ name: "t", partitions: 20, replicationFactor: 3 }],
  canary: { pod: "canary", interval: 10 },
  seed: 42,
};

test(
  "Firefox places a topic in the page, in the worker and in the calculator",
  { timeout: 240_000 },
  async (context) => {
    const violations = [];
    const server = createServer(async (request, response) => {
      const [, folder, path] = /^\/(\w+)((?:\/[\w-][\w.-]*)*)/.exec(request.url) ?? [];
      const send = (name, body) =>
        response.writeHead(200, { "content-type": TYPES[extname(name)], "content-security-policy": POLICY }).end(body);
      if (folder === "start")
        return send("start.html", '<!doctype html><script type="module" src="/test/firefox-page.mjs"></script>');
      if (folder === "request") return response.end(JSON.stringify(REQUEST));
      if (folder === "violation") violations.push(await text(request));
      if (folder === "results") server.emit("results", JSON.parse(await text(request)));
      const body = await readFile(inRepository(`examples/calculator/${FOLDERS[folder]}${path}`)).catch(() => undefined);
      return body ? send(path, body) : response.writeHead(404).end();
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const { port } = server.address();

    // Firefox's own requests go to this server as a proxy, which rejects them.
    const profile = mkdtempSync(join(tmpdir(), "podstripe-"));
    const proxy = ["http", "ssl"].flatMap((kind) => [
      [`network.proxy.${kind}`, "127.0.0.1"],
      [`network.proxy.${kind}_port`, port],
    ]);
    const settings = [
      ...proxy,
      ["network.proxy.type", 1],
      ["network.proxy.failover_direct", false],
      ["network.proxy.allow_bypass", false],
      ["network.connectivity-service.enabled", false],
      ["network.dns.disablePrefetch", true],
    ];
    writeFileSync(
      join(profile, "user.js"),
      settings.map((pair) => `user_pref(${pair.map((it) => JSON.stringify(it))});\n`).join(""),
    );
    const options = ["--headless", "--no-remote", "--profile", profile, `http://127.0.0.1:${port}/start`];
    const firefox = spawn(process.env.FIREFOX ?? "firefox-esr", options, {
      env: { ...process.env, HOME: profile },
      stdio: "ignore",
    });
    const closed = once(firefox, "close");
    context.after(async () => {
      firefox.kill();
      await closed;
      server.close().closeAllConnections();
      rmSync(profile, { recursive: true, force: true, maxRetries: 10 });
    });

    const [results] = await Promise.race([once(server, "results"), closed.then(() => ["Firefox exited"])]);
    assert.deepEqual(results, {
      page: placeJson(REQUEST),
      worker: placeJson(REQUEST),
      first: "A bad build on 3 brokers can reach 57.1% of partitions today, and 9.1% with a canary pod.",
      creation: "After 1 of the 12 partitions of new-topic exposed",
      isDrawn: true,
    });
    assert.deepEqual(violations, []);
  },
);
