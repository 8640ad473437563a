// The leaders and replicas of each broker, or of each band of brokers where there are many.
import * as Plot from "@observablehq/plot";
import type { Broker } from "podstripe";
import { inRows, linesOf, nameOf, wordOf, type Line } from "podstripe-elements/data";
import type { Load } from "./broker-load.js";
import { short, type Chart } from "./chart.js";
import { NO_POD, podColours } from "podstripe-elements/data";

/** Brokers that have a bar each, and pixels that one needs. */
const [MOST, NARROWEST] = [60, 9];
/** Letters of a name under a bar. */
const LETTERS = 10;

interface Bar {
  ids: number[];
  label: string;
  pod: string;
  /** Of one broker: the average in a band. */
  leaders: number;
  replicas: number;
  least: number;
  most: number;
  title: string;
}

export function loadChart(
  brokers: readonly Broker[],
  pod: string,
  loads: readonly Load[],
  width: number,
  breaks: (ids: readonly number[]) => void,
): Chart<Bar> {
  const loadOf = new Map(loads.map((load) => [load.broker, load]));
  const rows = inRows(brokers);
  const isEach = rows.length <= MOST && rows.length * NARROWEST <= width;
  const lines: Line[] = isEach ? rows.map((broker) => ({ brokers: [broker], path: [] })) : linesOf(rows, []);
  const bars = lines.map((line) => barOf(line, loadOf));
  const isBanded = bars.some(({ ids }) => ids.length > 1);
  const longest = Math.max(...bars.map(({ label }) => label.length));
  const isTight = bars.length * (8 + 7 * longest) > width;
  return {
    options: {
      ariaLabel: "Leaders and replicas per broker",
      width,
      marginBottom: isTight ? 62 : 38,
      height: isTight ? 204 : 180,
      x: {
        type: "band",
        domain: bars.map((_, at) => at),
        label: isBanded ? "brokers by rack" : "broker",
        labelOffset: isTight ? 58 : 34,
        tickFormat: (at: number) => bars[at]?.label ?? "",
        tickRotate: isTight ? -90 : 0,
        tickSize: 0,
      },
      y: { label: null, grid: true },
      color: podColours(brokers, pod),
      marks: [
        Plot.barY(bars, { x: (_, at) => at, y: "replicas", fill: "pod", fillOpacity: 0.35 }),
        Plot.barY(bars, { x: (_, at) => at, y: "leaders", fill: "pod" }),
        Plot.ruleX(bars, {
          x: (_, at) => at,
          y1: "least",
          y2: "most",
          stroke: "var(--ink)",
          filter: ({ ids }: Bar) => ids.length > 1,
        }),
        Plot.ruleY([0], { stroke: "var(--line)" }),
        Plot.tip(bars, Plot.pointerX({ x: (_, at) => at, y: "replicas", title: "title" })),
      ],
    },
    pressed: ({ ids }) => breaks(ids),
  };
}

function barOf(line: Line, loads: ReadonlyMap<number, Load>): Bar {
  const own = line.brokers.map(({ id }) => loads.get(id) ?? { broker: id, leaders: 0, replicas: 0 });
  const replicas = own.map((load) => load.replicas);
  const mean = (values: number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const each = {
    leaders: mean(own.map(({ leaders, currentLeaders }) => currentLeaders ?? leaders)),
    replicas: mean(replicas),
  };
  const [least, most] = [Math.min(...replicas), Math.max(...replicas)];
  const isOne = own.length === 1;
  const [{ rack, pod } = {}] = line.brokers;
  const label = isOne || !rack ? wordOf(line) : rack;
  const counts = `${short(each.leaders)} leaders, ${short(each.replicas)} replicas`;
  return {
    ids: line.brokers.map(({ id }) => id),
    label: label.length > LETTERS ? `${label.slice(0, LETTERS - 1)}…` : label,
    pod: pod ?? NO_POD,
    ...each,
    least,
    most,
    title: `${nameOf(line)}\n${counts}${isOne ? "" : ` each (${least} to ${most})`}\nClick to fail or restore.`,
  };
}
