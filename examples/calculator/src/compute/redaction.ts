// The state without hosts, configs or the names of topics, for sharing.
import { merge, type Snapshot } from "podstripe";
import type { Change } from "../state/changes.js";
import type { Exempt } from "../state/fields.js";
import { isEmpty, isPrivate, type Source, type State } from "../state/state.js";
import { contentOf } from "../state/text.js";
import { withPlanOfInputs } from "./chain.js";
import { todayOf } from "./cluster.js";
import { seedOf } from "./steps/topics.js";

const INPUT_NAME = "redacted snapshot";

/** Returns whether the cluster comes from a redacted link or file. */
export const isRedacted = (source: Source): boolean =>
  source.kind === "loaded" && source.inputs.some(({ name }) => name === INPUT_NAME);

/** Gives each topic the name that it has after redaction. */
class Names {
  private readonly names: Map<string, string>;

  constructor(names: readonly string[], redactedNames: readonly string[]) {
    this.names = new Map(names.map((name, at) => [name, redactedNames[at] ?? ""]));
  }

  of(name: string): string {
    if (name === "") return "";
    const own = this.names.get(name) ?? `new-topic-${this.names.size + 1}`;
    this.names.set(name, own);
    return own;
  }

  /** A prefix becomes the list of the topics that have it. */
  exempt({ topics, prefixes, internal }: Exempt): Exempt {
    const matching = [...this.names.keys()].filter((name) => prefixes.some((prefix) => name.startsWith(prefix)));
    return { topics: [...new Set([...topics, ...matching])].map((name) => this.of(name)), prefixes: [], internal };
  }
}

/** Replaces the inputs with one redacted snapshot, and renames the topics of the changes to match. */
export async function redacted(state: State): Promise<State> {
  if (!isPrivate(state)) return state;
  const { cluster: source, changes, view, pinned } = state;
  const { cluster, names } = await redactedSource(source);
  // A prefix may match a topic that a later change creates.
  for (const change of changes)
    if (change.kind === "create") for (const { name } of change.topics) names.of(name.trim());
  const one = async (change: Change): Promise<Change> => redactedChange(await withPlanOfInputs(change, source), names);
  const all = (own: readonly Change[]): Promise<Change[]> => Promise.all(own.map(one));
  return {
    ...state,
    cluster,
    changes: await all(changes),
    view: { ...view, topic: names.of(view.topic) },
    pinned: pinned && { ...pinned, changes: await all(pinned.changes) },
  };
}

async function redactedSource(source: Source): Promise<{ cluster: Source; names: Names }> {
  if (isEmpty(source)) return { cluster: { ...source, assumed: null }, names: new Names([], []) };
  const { cluster } = await todayOf(source);
  const real = cluster.topics?.map(({ name }) => name) ?? [];
  // A sample or a design is private only for its pasted plans.
  if (source.kind !== "loaded") return { cluster: source, names: new Names(real, real) };
  const text = cluster.toJson({ redact: true });
  // Redaction keeps the order of the topics.
  const renamed = (JSON.parse(text) as Snapshot).topics?.map(({ name }) => name) ?? [];
  const inputs = [{ text, read: { what: "a cluster snapshot", notes: [] }, name: INPUT_NAME, replaces: [] }];
  return { cluster: { ...source, inputs, assumed: null }, names: new Names(real, renamed) };
}

async function redactedChange(change: Change, names: Names): Promise<Change> {
  switch (change.kind) {
    case "canary":
      return { ...change, exempt: change.exempt && names.exempt(change.exempt) };
    case "create":
      return {
        ...change,
        seed: seedOf(change),
        topics: change.topics.map((own) => ({ ...own, name: names.of(own.name.trim()), configs: "" })),
      };
    case "grow":
      return { ...change, seed: seedOf(change), topic: names.of(change.topic) };
    case "plan": {
      const { plan } = merge({ inputs: [await contentOf(change.text || "{}")] });
      const rows = plan?.partitions.map(({ topic, partition, replicas }) => ({
        topic: names.of(topic),
        partition,
        replicas,
      }));
      return { ...change, text: rows ? JSON.stringify({ version: 1, partitions: rows }) : "" };
    }
    default:
      return change;
  }
}
