// How much a canary broker carries beside any other, by interval and by how many brokers the pod has.
import * as Plot from "@observablehq/plot";
import { short, type Chart } from "./chart.js";
import type { Reached } from "../analysis/reached.js";

type WhatIf = Reached["whatIf"][number];

export function sizeChart(
  { whatIf }: Reached,
  interval: number,
  size: number,
  choose: (interval: number, size: number) => void,
): Chart<WhatIf> {
  const rows = whatIf.map((row) => ({ ...row, times: timesOf(row) }));
  const own = rows.filter((row) => row.interval === interval && row.podSize === size);
  const place = { x: "interval", y: "podSize" };
  return {
    options: {
      ariaLabel: "Canary broker load by interval and pod size",
      marginBottom: 38,
      height: 56 + 22 * new Set(rows.map(({ podSize }) => podSize)).size,
      x: { type: "band", label: "interval", labelOffset: 34, tickSize: 0 },
      y: { type: "band", label: "brokers", tickSize: 0, reverse: true },
      // From light to dark, so that a little and a lot differ without their colours too.
      color: { type: "log", domain: [1 / 16, 16], range: ["#fff3d6", "#5a1a00"], interpolate: "hcl", clamp: true },
      marks: [
        Plot.cell(rows, { ...place, fill: ({ times }) => Math.max(times, 1 / 16), filter: "fits", inset: 0.5 }),
        Plot.text(rows, {
          ...place,
          fontSize: 9,
          text: ({ fits, times }) => (fits ? short(times) : "✕"),
          fill: ({ fits, times }) => (!fits ? "var(--faint)" : times < 2 ? "#16181c" : "white"),
        }),
        Plot.cell(own, { ...place, fill: "none", stroke: "var(--accent)", strokeWidth: 3 }),
        Plot.tip(
          rows,
          Plot.pointer({
            ...place,
            title: ({ interval: every, podSize, fits, times }) =>
              `Interval ${every}, pod size ${podSize}:\n${fits ? `${short(times)} times the load of other brokers` : "too few brokers"}\nClick to select.`,
          }),
        ),
      ],
    },
    pressed: (row) => choose(row.interval, row.podSize),
  };
}

/** How many times the replicas of a broker outside a broker of the pod has. */
function timesOf({ isolatedReplicasPerBroker: inside, otherReplicasPerBroker: outside }: WhatIf): number {
  return inside.part / Math.max(1, inside.whole) / Math.max(1e-9, outside.part / Math.max(1, outside.whole));
}
