// Reads the loaded inputs.
import { load, merge, type Cluster, type Merged, type MergedInput } from "podstripe";
import type { Input } from "../state/state.js";
import { contentOf, type Text } from "../state/text.js";
import { counted } from "../words.js";
import { cachedByValue } from "./cache.js";

export const mergedOf = cachedByValue(3, async (texts: readonly Text[]): Promise<Merged> => {
  return merge({ inputs: await Promise.all(texts.map(contentOf)) });
});

export const textsOf = (inputs: readonly Input[]): Text[] => inputs.map(({ text }) => text);

/** Like `mergedOf`, but describes each input as it was before it was reduced. */
export async function mergedInputsOf(inputs: readonly Input[]): Promise<Merged> {
  const merged = await mergedOf(textsOf(inputs));
  const original = (own: MergedInput, at: number) => ({ ...own, ...(!own.error && inputs[at]?.read) }) as MergedInput;
  return { ...merged, inputs: merged.inputs.map(original) };
}

export async function clusterOfInputs(inputs: readonly Input[], minInsyncReplicas: number | null): Promise<Cluster> {
  const { snapshot, plan } = await mergedOf(textsOf(inputs));
  const newest = async (part: Input["replaces"][number]): Promise<string | null> => {
    const at = inputs.findLastIndex(({ replaces }) => replaces.includes(part));
    return at > 0 ? (await mergedOf(textsOf(inputs.slice(at)))).snapshot : null;
  };
  // Inputs add up, but these two options decide which topics and brokers exist.
  const cluster = load(snapshot, {
    current: await newest("topics"),
    brokers: await newest("brokers"),
    minInsyncReplicas,
  });
  // Versions 1 to 6 kept a plan among the inputs. Without other topics, it was the cluster.
  return plan && cluster.summary.topics === null ? cluster.after(plan) : cluster;
}

/** Returns what an input holds, such as "a cluster snapshot: 6 brokers, 3 topics". */
export function described({ what, brokers, topics, sizes }: MergedInput): string {
  // The library has one name for a list of brokers, whether it is JSON or a table.
  const kind = what === "brokers as JSON" ? "a list of brokers" : (what ?? "");
  const counts = Object.entries({ broker: brokers, topic: topics, "replica size": sizes });
  const known = counts.flatMap(([noun, number]) => (number === null ? [] : counted(number, noun)));
  return known.length > 0 ? `${kind}: ${known.join(", ")}` : kind;
}
