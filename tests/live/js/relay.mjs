// Sends each line of standard input, a JSON list of records, and then prints "sent": relay.mjs CLIENT BOOTSTRAP stock|plugin
import { createInterface } from "node:readline";
import { openProducer } from "./clients.mjs";

const [client, bootstrap, mode] = process.argv.slice(2);
const rule = mode === "plugin" ? { canary: { interval: 0 }, preserveKeys: true } : undefined;
const producer = await openProducer(client, bootstrap, [`${mode}-a`, `${mode}-b`], rule);
const messageOf = ({ header, ...record }) => ({ ...record, headers: { trace: header } });
for await (const line of createInterface({ input: process.stdin })) {
  await producer.send(JSON.parse(line).map(messageOf));
  console.log("sent");
}
await producer.close();
