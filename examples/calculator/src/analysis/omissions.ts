// Whether the pasted listing omits topics or partitions. Runs in a worker.
import type { Cluster, Finding, Reassigned } from "podstripe";
import { memo } from "podstripe-elements/data";

const isPartialView = ({ code }: Finding): boolean => code === "PARTIAL_VIEW";

/** Returns a plan for no topic, which has the load of today and the findings that every plan has. */
export const emptyPlan = memo((model: Cluster): Reassigned | undefined =>
  model.summary.partitions ? model.fix({ topics: [], rackAware: false }) : undefined,
);

/**
 * Returns the warnings about a filtered listing. Most calls take such a listing as the user's choice of topics, but the
 * page speaks of the whole cluster. So it asks `drain`, which needs every topic.
 */
export const omissions = memo((model: Cluster): Finding[] => {
  const [common, [broker]] = [emptyPlan(model)?.findings, model.brokers];
  if (!common || !broker) return [];
  const { findings } = model.drain({ brokerIds: [broker.id], maxMoves: 1, rackAware: false });
  return findings.filter((own) => isPartialView(own) && !common.some(({ message }) => message === own.message));
});
