import * as Plot from "@observablehq/plot";
import type { Chart } from "./chart.js";

const SIZE = { width: 420, height: 180, style: { background: "transparent", fontSize: "11px" } };

/** A chart that answers when it is pressed. */
export function drawn<T>({ options, pressed }: Chart<T>): Element {
  const chart = Plot.plot({ ...SIZE, ...options });
  // The content security policy blocks Plot's own style sheet, so `chartStyles` has its rules.
  chart.querySelector("style")?.remove();
  // The caption says what it shows; the names that Plot gives to groups of marks are for no reader.
  chart.setAttribute("role", "img");
  for (const group of chart.querySelectorAll("g[aria-label]")) group.removeAttribute("aria-label");
  // Plot would hold on to what is pressed.
  chart.addEventListener("pointerdown", (event) => event.stopImmediatePropagation(), { capture: true });
  chart.addEventListener("click", () => {
    const value = (chart as { value?: T | null }).value;
    if (value) pressed(value);
  });
  return chart;
}
