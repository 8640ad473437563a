// What part of the partitions each interval makes canaries.
import * as Plot from "@observablehq/plot";
import type { Chart } from "./chart.js";
import type { Reached } from "../analysis/reached.js";

type WhatIf = Reached["whatIf"][number];

export function intervalChart(
  { whatIf }: Reached,
  interval: number,
  choose: (interval: number) => void,
): Chart<WhatIf> {
  const percent = ({ isolated }: WhatIf): number => (100 * isolated.part) / Math.max(1, isolated.whole);
  const rows = [...new Map(whatIf.map((row) => [row.interval, row])).values()];
  const own = rows.filter((row) => row.interval === interval);
  return {
    options: {
      ariaLabel: "Share of canary partitions by interval",
      marginRight: 30,
      marginBottom: 38,
      x: { type: "log", label: "interval", labelOffset: 34, ticks: [2, 5, 10, 20, 50], tickFormat: String },
      y: { label: null, grid: true, zero: true },
      marks: [
        Plot.line(rows, { x: "interval", y: percent, stroke: "var(--accent)" }),
        Plot.dot(rows, { x: "interval", y: percent, r: 2.5, fill: "var(--accent)" }),
        Plot.dot(own, { x: "interval", y: percent, r: 6, fill: "var(--accent)" }),
        Plot.tip(
          rows,
          Plot.pointerX({
            x: "interval",
            y: percent,
            title: ({ interval: every, isolated }: WhatIf) =>
              `Interval ${every}: ${isolated.part} of ${isolated.whole} (${isolated.percent}%)\nClick to select.`,
          }),
        ),
      ],
    },
    pressed: (row) => choose(row.interval),
  };
}
