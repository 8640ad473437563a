// The code of `podstripe-elements/react`. Its types are in react.d.ts.
"use client";

// @ts-expect-error: React is an optional peer dependency, which the build does not install.
import { createElement, useSyncExternalStore, version } from "react";
import { PodstripePlacement } from "./index.js";

export { PodstripePlacement };

const subscribe = () => () => {};
const needsScript = (name: string): boolean => PodstripePlacement.elementProperties.has(name) || name.startsWith("on");

/**
 * React sets a custom element's properties and listeners when they change, but not when it hydrates. So they are held
 * back until then. The wrapper of @lit/react sets none in Node, where it would leave component tests empty.
 */
export function PlacementDiagram(props: Record<string, unknown>): unknown {
  // The peer range is open, so that npm also installs the plain element beside an older React.
  if (Number.parseInt(version, 10) < 19) {
    throw new Error(`PlacementDiagram needs React 19, because React ${version} does not set an element's properties`);
  }
  const isHydrated: boolean = useSyncExternalStore(
    subscribe,
    () => true,
    () => false,
  );
  const passed = Object.entries(props).filter(([name]) => isHydrated || !needsScript(name));
  return createElement("podstripe-placement", Object.fromEntries(passed));
}
