// How leaders fall over many seeds, pod by pod.
import * as Plot from "@observablehq/plot";
import type { Broker } from "podstripe";
import type { Chart } from "./chart.js";
import { podColours } from "podstripe-elements/data";
import type { Skew } from "../analysis/told.js";

interface Row {
  /** Null: all pods without a rule. */
  own: string | null;
}

export function seedChart(
  skew: Skew,
  brokers: readonly Broker[],
  canary: string,
  breaks: (ids: readonly number[]) => void,
): Chart<Row> {
  const ruled = new Set(skew.map(({ pod }) => pod));
  const rows = skew.map(({ pod, leaders, brokers, partitions }) => ({
    ...leaders,
    own: pod,
    even: partitions / Math.max(1, brokers),
    pod: pod ?? OTHERS,
    title: `${pod === null ? OTHERS : `pod ${pod}`}: ${leaders.min} to ${leaders.max} leaders, median ${leaders.median}\nClick to fail or restore these brokers.`,
  }));
  const colours = podColours(brokers, canary);
  const colour = ({ own }: (typeof rows)[number]): string => colours.range[colours.domain.indexOf(own ?? "")] ?? "gray";
  return {
    options: {
      ariaLabel: "Leaders per broker over seeds",
      height: 44 + 44 * rows.length,
      marginLeft: 12,
      marginRight: 24,
      marginBottom: 38,
      x: { label: "leaders per broker", labelOffset: 34, grid: true, zero: true },
      y: { type: "band", axis: null, domain: rows.map(({ pod }) => pod) },
      marks: [
        Plot.ruleY(rows, { y: "pod", x1: "min", x2: "max", stroke: colour, strokeWidth: 4 }),
        Plot.tickX(rows, { y: "pod", x: "even", stroke: "var(--ink)", strokeDasharray: "3 2", inset: 10 }),
        Plot.tickX(rows, { y: "pod", x: "p95", stroke: colour, strokeWidth: 2, inset: 12 }),
        Plot.dot(rows, { y: "pod", x: "median", r: 6, fill: colour }),
        // Above its line a name has the whole width, and what is longer ends in dots.
        Plot.text(rows, {
          y: "pod",
          text: ({ pod, min, max }) => `${pod}: ${min} to ${max}`,
          frameAnchor: "left",
          dy: -14,
          lineWidth: 34,
          textOverflow: "ellipsis",
        }),
        Plot.tip(rows, Plot.pointer({ y: "pod", x: "median", title: "title" })),
      ],
    },
    pressed: ({ own }) => {
      const isIn = ({ pod }: Broker): boolean => (own === null ? !pod || !ruled.has(pod) : pod === own);
      breaks(brokers.filter(isIn).map(({ id }) => id));
    },
  };
}

const OTHERS = "other brokers";
