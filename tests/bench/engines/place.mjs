// The JavaScript worker of tests/bench/placement.py: node place.mjs ENTRY
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { crc32 } from "node:zlib";

const { placeFlat, engine } = await import(pathToFileURL(process.argv[2]));
if (engine?.().reason) throw engine().reason;
const kept = [];

// The event loop turns between calls, as in a server. Until it does, Node frees no buffer of an addon.
for await (const line of createInterface({ input: process.stdin })) {
  const space = line.indexOf(" ");
  const [mode, request] = [line.slice(0, space), JSON.parse(line.slice(space))];
  const start = process.cpuUsage();
  const placed = placeFlat(request);
  const { user, system } = process.cpuUsage(start);
  if (mode === "keep") kept.push(placed);
  console.log(String(mode === "crc" ? crc32(placed.topics[0].replicas) : (user + system) / 1000));
}
