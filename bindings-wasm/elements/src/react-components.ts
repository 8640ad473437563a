// The code of `podstripe-elements/react`. Its types are in react.d.ts.
//
// These components also run as server components. React sends only plain data from there, but a result has a method
// that prints it. So they pass a copy to the client components.

// @ts-expect-error: React is an optional peer dependency, which the build does not install.
import { createElement, useMemo } from "react";
import { faultOf, withoutUnshown, type PlanResult } from "./plan/result.js";
import { ClientDiagram, ClientPlan } from "./react-client.js";

export { PodstripePlacement, PodstripePlan } from "./react-client.js";

const isResult = (value: unknown): value is PlanResult => faultOf(value) === undefined;
const printsItself = (value: unknown): value is object => Object.hasOwn(Object(value), "toString");

export function PlacementDiagram({ assignment, ...props }: Record<string, unknown>): unknown {
  const copy: unknown = useMemo(() => (printsItself(assignment) ? { ...assignment } : assignment), [assignment]);
  return createElement(ClientDiagram, { ...props, assignment: copy });
}

export function PlanView({ result, ...props }: Record<string, unknown>): unknown {
  const copy: unknown = useMemo(() => (isResult(result) ? withoutUnshown(result) : result), [result]);
  return createElement(ClientPlan, { ...props, result: copy });
}
