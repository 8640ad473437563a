// The view of an assignment: the current topics, a list of target replicas, or a placement.
import { analyse, podOf, type Subject } from "./analysis.js";
import { columnsOfRows } from "./grid.js";
import { inRows } from "./in-rows.js";
import { confinedIn, rowsOf } from "./rows.js";
import { ofPod } from "./sentence.js";
import { missingTopic, needsAnalysis, type Properties, type View } from "./view.js";

export async function assignmentView(subject: Subject, properties: Properties): Promise<View> {
  const { current, brokers, settings } = subject;
  const recorded = recordedSentence(subject, properties);
  const analysis = recorded === undefined ? await analyse(subject, properties) : undefined;
  const topics = rowsOf(current);
  const topic = properties.topic || ([...topics.keys()][0] ?? "");
  const rows = topics.get(topic);
  const conditions = analysis?.topics.find((own) => own.topic === topic);
  if (!rows || (analysis && !conditions)) throw missingTopic(topic);
  // A placement records its own canary partitions, which apply unless a rule is given.
  const hasRule = properties.interval !== 0 || Boolean(settings?.rules.length);
  const pods = (hasRule ? undefined : confinedIn(current, topic)) ?? conditions?.pods ?? [];
  const columns = columnsOfRows(rows, { pods });
  const known = brokers.length > 0 ? brokers : [...new Set(columns.ids)].filter((id) => id >= 0).map((id) => ({ id }));
  const grid = { ...columns, rows: inRows(known, columns.ids), broken: properties.broken, conditions };
  // A placement that grows a topic has only the new partitions.
  const isGrowth = "eligible" in current && (columns.partitions[0] ?? 0) > 0;
  return { topic, sentence: analysis?.sentence ?? recorded ?? "", grid: isGrowth ? { ...grid, firstAdded: 0 } : grid };
}

/** Returns the summary of a placement from its own figures, or undefined if it takes an analysis. */
function recordedSentence(subject: Subject, properties: Properties): string | undefined {
  const { current } = subject;
  // Other brokers may be fenced, or be in other pods than the placement assumed.
  const hasOwnBrokers = "load" in current && Array.isArray(properties.brokers) && properties.brokers.length === 0;
  if (!hasOwnBrokers || properties.engine || needsAnalysis(properties)) return undefined;
  const [topic, ...others] = current.topics;
  if (!topic?.replicas?.length || others.some((other) => !other.replicas?.length)) return undefined;
  const pod = podOf(subject, properties.pod);
  if (pod === "") return "";
  // A placement has the share of each topic, but not that of all topics together.
  if (others.length > 0 || !subject.brokers.some((broker) => broker.pod === pod)) return undefined;
  const exposure = topic.exposure.find((own) => own.pod === pod);
  return exposure && ofPod(pod, exposure.exposed);
}
