// Sorts new inputs into facts, plans and rejections, and decides what they replace.
import type { ErrorDetails, Merged, MergedInput, Snapshot } from "podstripe";
import type { Change } from "../state/changes.js";
import type { Input, State } from "../state/state.js";
import { contentOf, type Text } from "../state/text.js";
import { firstOf, messageOf } from "../words.js";
import { mergedInputsOf, mergedOf, textsOf } from "./inputs.js";
import { reducedInput, reducedPlan } from "./reading.js";
import { RETIRED, unpacked } from "./unzip.js";
import { rejectionText } from "./wording.js";

export interface Admission {
  inputs: Input[];
  /** The plans among the new inputs, which become changes. */
  plans: Text[];
  /** What no longer counts of the older inputs, in words. */
  replaced: string[];
  /** Whether the new inputs list the topics again, and so may show the result of plans that have run. */
  isNewer: boolean;
  /** Whether the new inputs have another cluster id. Nothing of the older inputs is kept then. */
  isOtherCluster: boolean;
  rejected: Rejection[];
  /** What was taken from each zip. */
  notes: string[];
}

export interface Rejection {
  message: string;
  /** The faulty line, and below it a caret at the column. */
  excerpt?: string;
}

export interface Arrival {
  inputs: readonly Input[];
  added: readonly Input[];
  /** Whether the new inputs complete the older ones of their kind. */
  keepsAll: boolean;
}

/** An input with what podstripe has read from it alone. */
interface Read {
  input: Input;
  merged: Merged;
  facts: MergedInput;
}

/** Adds inputs. Those that arrive together never replace each other. */
export async function admit({ inputs, added, keepsAll }: Arrival): Promise<Admission> {
  const known = inputs.length > 0 ? await mergedInputsOf(inputs) : undefined;
  const older = known?.inputs ?? [];
  const opened = await Promise.all(added.map(unpacked));
  const accepted: Read[] = [];
  const plans: Text[] = [];
  const rejected: Rejection[] = [];
  for (const input of opened.flatMap((own) => own.inputs)) {
    const merged = await mergedOf([input.text]);
    const [facts] = merged.inputs;
    if (facts?.error) rejected.push(await rejectionOf(facts.error, input));
    else if (merged.plan) plans.push(await reducedPlan(input.text));
    else if (facts) accepted.push({ input: await reducedInput(input, merged), merged, facts });
  }

  const notes = opened.flatMap(({ note }) => note ?? []);
  const ownId = known && clusterIdOf(known);
  const isOtherCluster = ownId !== undefined && accepted.some(({ merged }) => (clusterIdOf(merged) ?? ownId) !== ownId);
  const common = { plans, isOtherCluster, rejected, notes };
  if (isOtherCluster) return { ...common, inputs: accepted.map(({ input }) => input), replaced: [], isNewer: false };

  const complete = keepsAll ? [] : accepted.filter(({ input, merged }) => input.name !== RETIRED && !isPartial(merged));
  const isReplaced = (at: number): boolean => complete.some(({ facts }) => facts.what === older[at]?.what);
  const kept = inputs.filter((_, at) => !isReplaced(at));
  const replaced = inputs.flatMap(({ name }, at) => (isReplaced(at) ? name || (older[at]?.what ?? "") : []));
  for (const part of ["topics", "brokers"] as const) {
    const listings = complete.filter(({ facts }) => listsAll(facts, part));
    const gone = await goneFrom(kept, listings, part);
    const [first] = listings;
    if (!first || gone.length === 0) continue;
    first.input = { ...first.input, replaces: [...first.input.replaces, part] };
    replaced.push(`the earlier ${part}, and lacks ${firstOf(gone)}`);
  }
  const isNewer = older.some(({ topics }) => topics !== null) && complete.some(({ facts }) => facts.topics !== null);
  return { ...common, inputs: [...kept, ...accepted.map(({ input }) => input)], replaced, isNewer };
}

/** Parsing the snapshot of a large cluster takes seconds, so the id is taken from its start. */
const clusterIdOf = ({ snapshot }: Merged): string | undefined =>
  /^\{"podstripeSnapshot":\d+,"clusterId":"([^"]*)"/.exec(snapshot)?.[1];

/** Reduces the texts of a link or a file, which up to version 7 were the originals. Unreadable ones are dropped. */
export async function reduced(state: State): Promise<{ state: State; rejected: Rejection[] }> {
  const { cluster, changes, pinned } = state;
  const rejected: Rejection[] = [];
  const inputOf = async (input: Input): Promise<Input[]> => {
    if (input.read) return [input];
    const merged = await mergedOf([input.text]);
    const error = merged.inputs[0]?.error;
    if (error) rejected.push(await rejectionOf(error, input));
    return error ? [] : [await reducedInput(input, merged)];
  };
  const changeOf = async (change: Change): Promise<Change> => {
    if (change.kind !== "plan" || change.text === null) return change;
    try {
      return { ...change, text: await reducedPlan(change.text) };
    } catch (fault) {
      rejected.push({ message: `A pasted plan was not loaded: ${messageOf(fault)}` });
      return { ...change, text: "" };
    }
  };
  const inputs = cluster.kind === "loaded" && { inputs: (await Promise.all(cluster.inputs.map(inputOf))).flat() };
  const own = {
    ...state,
    cluster: { ...cluster, ...inputs },
    changes: await Promise.all(changes.map(changeOf)),
    pinned: pinned && { ...pinned, changes: await Promise.all(pinned.changes.map(changeOf)) },
  };
  return { state: own, rejected };
}

/** A list of brokers that someone has written, such as an inventory or a map of pods, may have only some. */
function listsAll({ what, topics, brokers }: MergedInput, part: "topics" | "brokers"): boolean {
  if (part === "topics") return topics !== null;
  return brokers !== null && (topics !== null || Boolean(what?.startsWith("the output of")));
}

/** Returns the topics or the brokers that the older inputs have, and the new listings lack. */
async function goneFrom(
  older: readonly Input[],
  listings: readonly Read[],
  part: "topics" | "brokers",
): Promise<(string | number)[]> {
  if (older.length === 0 || listings.length === 0) return [];
  const namesIn = ({ snapshot }: Merged): (string | number)[] => {
    const { topics = [], brokers = [] } = JSON.parse(snapshot) as Snapshot;
    return part === "topics" ? topics.map(({ name }) => name) : brokers.map(({ id }) => id);
  };
  const present = new Set(listings.flatMap(({ merged }) => namesIn(merged)));
  return namesIn(await mergedOf(textsOf(older))).filter((name) => !present.has(name));
}

/** Returns whether a listing shows that it has only some of the topics, as one page or a filtered one does. */
function isPartial({ inputs: [read], notes, snapshot }: Merged): boolean {
  if (!read || read.topics === null) return false;
  if (read.topics === 0 && read.brokers === null) return true;
  if ([...read.notes, ...notes].some(({ code }) => code === "PARTIAL_VIEW" || code === "TOPICS_FILTERED")) return true;
  // Parsing the snapshot of a large cluster takes seconds, so it is searched first.
  if (!snapshot.includes('"partial":true')) return false;
  return (JSON.parse(snapshot) as Snapshot).topics?.some(({ partial }) => partial) ?? false;
}

const EXPECTED =
  "a snapshot, a plan, or the output of a tool that podstripe knows. Your own list of brokers can be CSV with the header id,rack";

async function rejectionOf(error: ErrorDetails, { name, text }: Input): Promise<Rejection> {
  const { line, column = 1 } = error;
  const reason = rejectionText(error, EXPECTED);
  const message = `${name || "The text"} was not loaded: ${reason}`;
  const faulty = line === undefined ? undefined : (await contentOf(text)).split("\n", line)[line - 1];
  if (faulty === undefined) return { message };
  const start = Math.max(0, column - 40);
  const shown = faulty.slice(start, start + 100).replaceAll("\t", " ");
  return { message, excerpt: `${shown}\n${" ".repeat(column - 1 - start)}^` };
}
