// @ts-check
// node server.js [BOOTSTRAP]. Without an address, it shows previews on a snapshot. PORT sets the port.
import { readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { extname } from "node:path";
import { json } from "node:stream/consumers";
import { Admin } from "@platformatic/kafka";
import { PlacementError } from "podstripe";
import { ClusterError, create, load, read } from "podstripe/kafka";
import { placeTopic } from "./place.js";

// The client needs this function of Node 22.
Promise.withResolvers ??= (/** @type {any} */ own = {}) =>
  Object.assign(own, { promise: new Promise((resolve, reject) => Object.assign(own, { resolve, reject })) });

const bootstrap = process.argv[2];
// Add your cluster's `tls` and `sasl` options here.
const admin = bootstrap ? new Admin({ clientId: "console", bootstrapBrokers: bootstrap.split(",") }) : undefined;
const parts = /** @type {const} */ (["brokers", "topics", "logDirs"]);

const file = (/** @type {string} */ path) => readFileSync(new URL(path, import.meta.url));
const assets = readdirSync(new URL("dist/assets", import.meta.url)).map((name) => `/assets/${name}`);
const files = new Map([...assets, "/index.html", "/retire.html"].map((path) => [path, file(`dist${path}`)]));
/** @type {Record<string, string>} */
const TYPES = { ".html": "text/html", ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm" };
const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; frame-ancestors 'none'";

/**
 * @param {import("node:http").IncomingMessage} request
 * @returns {Promise<[status: number, body: object, type?: string]>}
 */
async function answer(request) {
  const { method, url, headers, socket } = request;
  // Any page that the user visits can send requests to loopback, also under its own host name.
  const isOwnHost = ["127.0.0.1", "localhost"].some((host) => headers.host === `${host}:${socket.localPort}`);
  const origin = headers.origin ?? (method === "GET" ? `http://${headers.host}` : "");
  if (!isOwnHost || origin !== `http://${headers.host}`) return [403, { error: "Only this console's page is served." }];

  const path = url?.replace(/^\/(\?.*)?$/, "/index.html") ?? "";
  const asset = method === "GET" && files.get(path);
  if (asset) return [200, asset, TYPES[extname(path)]];
  if (method === "GET" && path === "/favicon.ico") return [204, Buffer.alloc(0)];
  if (method === "GET" && path === "/cluster") {
    const snapshot = admin ? await read(admin, { parts }) : String(file("snapshot.json"));
    return [200, { snapshot, isLive: admin !== undefined }];
  }
  if (method !== "POST" || path !== "/topics") return [404, { error: "Not found." }];
  if (!admin) return [409, { error: "This console is in preview mode." }];
  if (!(Number(headers["content-length"]) <= 4096)) return [413, { error: "The request is too large." }];
  // The page sends only the form. Its preview may be out of date, and a user could change it.
  const form = Object(await json(request));
  const placed = placeTopic(await load(admin, { parts }), form);
  const { ok, topics } = await create(admin, placed, { throwErrors: false });
  return ok ? [201, placed] : [409, { error: topics[0].error }];
}

/** @type {(error: Error) => [status: number, body: object]} */
function failure(error) {
  if (error instanceof ClusterError) return [502, { error: error.message }];
  if ([PlacementError, RangeError, SyntaxError].some((kind) => error instanceof kind))
    return [400, { error: error.message }];
  console.error(error);
  return [500, { error: "The server failed." }];
}

const server = createServer(async (request, response) => {
  const [status, body, type = "application/json"] = await answer(request).catch(failure);
  response.writeHead(status, {
    "content-type": type,
    "content-security-policy": POLICY,
    "x-content-type-options": "nosniff",
  });
  response.end(body instanceof Buffer ? body : JSON.stringify(body));
});
server.listen(Number(process.env.PORT ?? 8080), "127.0.0.1", () => {
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  console.log(
    `http://127.0.0.1:${port}/ ${admin ? `creates topics on ${bootstrap}` : "previews topics on a snapshot"}`,
  );
});
