// The code of `podstripe-elements/react`. Its types are in react.d.ts.
//
// These components also run as server components. React sends only plain data from there, but results and clusters
// have methods. So they pass a copy to the client components.

// @ts-expect-error: React is an optional peer dependency, which the build does not install.
import { createElement, useMemo } from "react";
import { faultOf, withoutUnshown, type PlanResult } from "./plan/result.js";
import { ClientDiagram, ClientPlan } from "./react-client.js";

export { PodstripePlacement, PodstripePlan } from "./react-client.js";

const isResult = (value: unknown): value is PlanResult => faultOf(value) === undefined;

/** On a server, returns a result or a cluster without its methods. In a browser, the diagram can use them. */
function sendable(value: unknown): unknown {
  const hasMethods = Object.hasOwn(Object(value), "toString") || "podstripeCluster" in Object(value);
  return typeof window === "undefined" && hasMethods ? structuredClone(value) : value;
}

export function PlacementDiagram({ assignment, brokers, ...props }: Record<string, unknown>): unknown {
  return createElement(ClientDiagram, { ...props, assignment: sendable(assignment), brokers: sendable(brokers) });
}

export function PlanView({ result, ...props }: Record<string, unknown>): unknown {
  const copy: unknown = useMemo(() => (isResult(result) ? withoutUnshown(result) : result), [result]);
  return createElement(ClientPlan, { ...props, result: copy });
}
