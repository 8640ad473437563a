// The first answer, from the small module of `podstripe/place`, which only has Kafka's placer.
//
// It places the topics without the rule and with it. The exposure is that of the later plan, because the rule decides it.
// The plan moves fewer replicas, so it arranges them differently within each pod.
import type { FlatTopic, Share } from "podstripe";
import { columnsOfPlaced, exposureFigure, exposureHeadline } from "podstripe-elements/data";
import { placeFlat } from "podstripe/place";
import type { Design } from "../../state/design.js";
import { placeRequestOf, withMembers } from "../place-request.js";
import { hostedColumns, type Diagram } from "./diagram.js";
import type { Picture } from "./picture.js";
import type { Summary } from "./summary.js";

export interface PreviewQuestion {
  design: Design;
  pod: string;
  members: number[];
  interval: number;
}

export interface Preview {
  summary: Summary;
  picture: Picture;
}

export function preview({ design, pod, members, interval }: PreviewQuestion): Preview {
  const brokers = withMembers(design.brokers, pod, members);
  const placements = {
    today: placeFlat(placeRequestOf(design, design.brokers, null)),
    after: placeFlat(placeRequestOf(design, brokers, { pod, interval })),
  };
  const diagramsOf = (time: Diagram["time"]): Diagram[] =>
    (placements[time].topics as FlatTopic[]).map((topic) => {
      const columns = columnsOfPlaced({ eligible: placements[time].eligible, topics: [topic] });
      return { time, brokers, columns, exposed: hostedColumns(columns, members) };
    });
  const today = diagramsOf("today");
  const after = diagramsOf("after");
  const exposed = { before: exposureOf(today), now: exposureOf(after), newPodSize: members.length };
  const diagrams = [...today.slice(0, 1), ...after.slice(0, 1)];
  return {
    summary: { headline: exposureHeadline(exposed), about: "pod", figures: [exposureFigure(exposed)] },
    picture: { brokers, pod, partitions: { topic: placements.today.topics[0]?.name ?? "", diagrams } },
  };
}

function exposureOf(diagrams: readonly Diagram[]): Share {
  const columns = diagrams.flatMap(({ exposed = [] }) => exposed);
  const part = columns.filter(Boolean).length;
  const percentNumber = Math.round((1000 * part) / Math.max(1, columns.length)) / 10;
  return { part, whole: columns.length, percent: String(percentNumber), percentNumber };
}
