// The code of `podstripe-elements/react`. Its types are in react.d.ts.
"use client";

// @ts-expect-error: React is an optional peer dependency, which the build does not install.
import { createElement, useSyncExternalStore } from "react";
import { PodstripePlacement } from "./index.js";

export { PodstripePlacement };

const subscribe = () => () => {};
const needsScript = (name: string): boolean => PodstripePlacement.elementProperties.has(name) || name.startsWith("on");

/**
 * React sets a custom element's properties and listeners when they change, but not when it hydrates. So they are held
 * back until then. The wrapper of @lit/react sets none in Node, where it would leave component tests empty.
 */
export function PlacementDiagram(props: Record<string, unknown>): unknown {
  const isHydrated: boolean = useSyncExternalStore(
    subscribe,
    () => true,
    () => false,
  );
  const passed = Object.entries(props).filter(([name]) => isHydrated || !needsScript(name));
  return createElement("podstripe-placement", Object.fromEntries(passed));
}
