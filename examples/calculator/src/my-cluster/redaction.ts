// The pasted cluster without hosts, configs or names, for sharing. Runs in a worker.
import type { Snapshot } from "podstripe";
import { known } from "../analysis/inventory.js";
import type { Cluster } from "../state.js";

/** Returns the cluster with one redacted snapshot as its input. A pasted plan is left out. */
export function redacted(cluster: Cluster): Cluster {
  const { model, topics } = known(cluster.texts);
  const anonymous = model.toJson({ redact: true });
  // Redaction keeps the order of the topics.
  const { topics: renamed = [] } = JSON.parse(anonymous) as Snapshot;
  const newNames = (matches: (name: string) => boolean): string[] =>
    renamed.filter((_, at) => matches(topics[at]?.name ?? "")).map(({ name }) => name);
  const { exempt, task } = cluster;
  const isExempt = (name: string): boolean =>
    exempt.topics.includes(name) || exempt.prefixes.some((prefix) => name.startsWith(prefix));
  return {
    ...cluster,
    texts: [anonymous],
    topic: newNames((name) => name === cluster.topic)[0] ?? "",
    as: cluster.as === "planned" ? "current" : cluster.as,
    exempt: { topics: newNames(isExempt), prefixes: [], internal: exempt.internal },
    ...(task && {
      task: {
        ...task,
        topic: newNames((name) => name === task.topic)[0] ?? "",
        newTopics: task.newTopics.map((topic, at) => ({ ...topic, name: `new-topic-${at + 1}`, configs: "" })),
      },
    }),
  };
}
