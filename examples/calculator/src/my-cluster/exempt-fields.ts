// The fields that exempt topics from the canary rule.
import { html, type TemplateResult } from "lit";
import { checkbox } from "../controls/fields.js";
import type { Cluster } from "../state.js";
import "./list-field.js";

/** `names` are the topics of the cluster. */
export const exemptFields = (
  { exempt }: Cluster,
  names: readonly string[],
  change: (part: Partial<Cluster>) => void,
): TemplateResult =>
  html`<list-field
      label="Exempt topic names, or prefixes that end in *"
      placeholder="payments, billing.*"
      .value=${[...exempt.topics, ...exempt.prefixes.map((prefix) => `${prefix}*`)].join(", ")}
      .accept=${(items: string[]) => change({ exempt: { ...exempt, ...exemptionsOf(items, names) } })}
    ></list-field>
    ${checkbox("Exempt Kafka's internal topics", exempt.internal, (internal) =>
      change({ exempt: { ...exempt, internal } }),
    )}`;

/** Throws if a name or a prefix matches no topic. */
function exemptionsOf(items: readonly string[], names: readonly string[]): { topics: string[]; prefixes: string[] } {
  const topics = items.filter((item) => !item.endsWith("*"));
  const prefixes = items.filter((item) => item.endsWith("*")).map((item) => item.slice(0, -1));
  const unknown = [
    ...topics.filter((topic) => !names.includes(topic)),
    ...prefixes
      .filter((prefix) => !prefix || !names.some((name) => name.startsWith(prefix)))
      .map((prefix) => `${prefix}*`),
  ];
  if (unknown.length > 0) throw new Error(`No topic matches ${unknown.join(", ")}.`);
  return { topics, prefixes };
}
