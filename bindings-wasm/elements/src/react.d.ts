// The types of `podstripe-elements/react`: the package, plus a component and JSX props for each element, for React 19.
import type { DetailedHTMLProps, HTMLAttributes, ReactElement } from "react";
import type { AnyCluster, PodstripePlacement, PodstripePlacementEventMap } from "./index.js";
import type { PodstripePlan, PodstripePlanEventMap } from "./plan.js";

export * from "./index.js";

type Property = "assignment" | "topic" | "pod" | "interval" | "exempt" | "minIsr" | "broken" | "engine";

export type PodstripePlacementProps = DetailedHTMLProps<HTMLAttributes<PodstripePlacement>, PodstripePlacement> & {
  [Name in Property]?: PodstripePlacement[Name] | null | undefined;
} & {
  brokers?: PodstripePlacement["brokers"] | AnyCluster | null | undefined;
} & {
  [Name in "broken" | "looked" as `on${Name}`]?: ((event: PodstripePlacementEventMap[Name]) => void) | undefined;
};

/** Renders `<podstripe-placement>`. Unlike the tag, it also receives its props after server rendering. */
export function PlacementDiagram(props: PodstripePlacementProps): ReactElement;

type PlanProperty =
  "result" | "brokers" | "placement" | "pod" | "selected" | "selectedLabel" | "groupBy" | "only" | "selectableGroups";

export type PodstripePlanProps = DetailedHTMLProps<HTMLAttributes<PodstripePlan>, PodstripePlan> & {
  [Name in PlanProperty]?: PodstripePlan[Name];
} & {
  [Name in "selected" | "inspected" | "groupselected" as `on${Name}`]?:
    ((event: PodstripePlanEventMap[Name]) => void) | undefined;
};

/** Renders `<podstripe-plan>`. Unlike the tag, it also receives its props after server rendering. */
export function PlanView(props: PodstripePlanProps): ReactElement;

declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "podstripe-placement": PodstripePlacementProps;
      "podstripe-plan": PodstripePlanProps;
    }
  }
}
