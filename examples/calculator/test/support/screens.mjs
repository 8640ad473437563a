// A state for each part of the page. `clicks` has the texts of the controls that open it.
import { loaded, page, snapshot, stateOf } from "./model.mjs";
import { recorded } from "./repository.mjs";

const { FIRST, newChange } = page;
const after = (kind, fields) => page.withChangeAdded(FIRST, newChange(kind, fields));
const outage = ["describe-brokers-down.txt", "list-endpoints-fenced.txt"].map(recorded);
const plan = '{"version": 1, "partitions": [{"topic": "orders", "partition": 0, "replicas": [4, 8, 12]}]}';

export const SCREENS = [
  { name: "the first screen", state: "" },
  { name: "a design", state: page.withSourceKind(FIRST, "design"), clicks: ["Edit"] },
  { name: "nothing loaded", state: stateOf(page.NOTHING_LOADED) },
  { name: "an outage", state: stateOf(loaded(...outage)), clicks: ["Inputs", "Health"] },
  { name: "a leader canary", state: page.withSample(FIRST, "3-brokers"), clicks: ["Pin"] },
  { name: "added brokers", state: after("add"), clicks: ["What each change moves", "Throttle and batches"] },
  {
    name: "retired brokers with errors",
    state: stateOf(loaded(snapshot({ topics: 4 })), [newChange("retire", { brokers: [1, 4, 7] })]),
  },
  { name: "a rebalance", state: after("rebalance"), clicks: ["Rack zone-a"] },
  { name: "a new topic", state: after("create") },
  { name: "added partitions", state: after("grow", { topic: "orders", partitions: 10 }) },
  { name: "a pasted plan", state: after("plan", { text: plan }), clicks: ["Share"] },
  { name: "a change that cannot be made", state: after("retire", { brokers: [2] }) },
  { name: "a failed pod", state: page.withView(FIRST, { failed: [2, 6, 7] }) },
  { name: "sixty brokers", state: page.withView(page.withSample(FIRST, "60-brokers"), { picture: "brokers" }) },
];
