// The client components of `podstripe-elements/react`.
"use client";

// @ts-expect-error: React is an optional peer dependency, which the build does not install.
import { createElement, useSyncExternalStore, version } from "react";
import { PodstripePlacement } from "./index.js";
import { PodstripePlan, type PlanResult } from "./plan.js";

export { PodstripePlacement, PodstripePlan };

type Props = Record<string, unknown>;

const subscribe = () => () => {};

/**
 * React sets a custom element's properties and listeners when they change, but not when it hydrates. So they are held
 * back until then. The wrapper of @lit/react sets none in Node, where it would leave component tests empty.
 */
function useProps(component: string, element: typeof PodstripePlacement | typeof PodstripePlan, props: Props): Props {
  // The peer range is open, so that npm also installs the plain element beside an older React.
  if (Number.parseInt(version, 10) < 19) {
    throw new Error(`${component} needs React 19, because React ${version} does not set an element's properties`);
  }
  const isHydrated: boolean = useSyncExternalStore(
    subscribe,
    () => true,
    () => false,
  );
  const needsScript = (name: string): boolean => element.elementProperties.has(name) || name.startsWith("on");
  return Object.fromEntries(Object.entries(props).filter(([name]) => isHydrated || !needsScript(name)));
}

export function ClientDiagram(props: Props): unknown {
  return createElement("podstripe-placement", useProps("PlacementDiagram", PodstripePlacement, props));
}

export function ClientPlan({ children, ...props }: Props): unknown {
  const passed = useProps("PlanView", PodstripePlan, props);
  // The server's HTML has the verdict, which shows until the element is defined.
  const headline = "result" in passed ? undefined : (props.result as PlanResult | undefined)?.overview?.headline;
  return createElement("podstripe-plan", passed, headline && createElement("p", null, headline), children);
}
