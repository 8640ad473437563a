// The fields of the canary rule, which both modes use.
import { html, type TemplateResult } from "lit";
import type { Broker } from "podstripe";
import { numberField, selectField, sliderField } from "./fields.js";
import type { Wrong } from "./labels.js";
import type { Judged } from "../state.js";

type Change = (part: Partial<Judged>) => void;

const INTERVALS = [...Array(51).keys()];
/** Percentages that correspond to a whole interval. */
const SHARES = [1, 2, 5, 10, 20, 50];

export const intervalField = ({ interval }: Judged, change: Change, wrong?: Wrong): TemplateResult =>
  sliderField("Canary interval", interval, INTERVALS, (interval) => change({ interval }), { wrong });

export const exposureField = ({ interval }: Judged, change: Change): TemplateResult =>
  selectField(
    "Target exposure",
    String(100 / interval),
    SHARES.map((percent) => [String(percent), `at most ${percent}% of each topic`]),
    (percent) => change({ interval: 100 / Number(percent) }),
    "set by the interval",
  );

export const minIsrField = ({ minIsr }: Judged, change: Change, wrong?: Wrong, min = 1): TemplateResult =>
  numberField("Min in-sync replicas", minIsr, (minIsr) => change({ minIsr }), { min, wrong });

export function podField({ pod }: Judged, brokers: readonly Broker[], change: Change): TemplateResult {
  const pods = [...new Set([pod, ...brokers.flatMap((broker) => broker.pod ?? [])])].sort();
  return selectField(
    "Canary pod",
    pod,
    pods.map((name) => [name, name]),
    (pod) => change({ pod }),
  );
}

const RULES = new Intl.PluralRules("en", { type: "ordinal" });
const ENDINGS: Record<string, string> = { one: "st", two: "nd", few: "rd", other: "th" };

export function intervalInWords({ interval }: Judged): string {
  if (interval === 0) return "There are no canary partitions, and any partition can be placed on any broker.";
  if (interval === 1) return "Every partition is a canary partition.";
  const ordinal = `${interval}${ENDINGS[RULES.select(interval)]}`;
  return `Every ${ordinal} partition is a canary. A topic with fewer than ${interval} partitions has none.`;
}

export const definitions: TemplateResult = html`<details>
  <summary>Definitions</summary>
  <p><b>Pod</b>: a set of brokers that are deployed together. The canary pod is deployed first.</p>
  <p><b>Canary partition</b>: a partition with all its replicas in the canary pod. Other partitions have none there.</p>
  <p><b>Canary interval</b>: 10 makes every 10th partition of each topic a canary partition.</p>
  <p><b>Exposure</b>: the share of partitions with a replica in the canary pod.</p>
  <p><b>Coverage</b>: the share of topics with a canary partition. Exempt topics are not counted.</p>
  <p><b>ISR</b>: the replicas of a partition that are in sync with its leader.</p>
  <p><b>Min ISR</b>: with fewer in-sync replicas, a partition rejects writes with <code>acks=all</code>.</p>
</details>`;
