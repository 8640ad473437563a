// Says how much of a change the diagram shows.
import { effectsOf, type Change, type Move } from "./change.js";
import { count, counted } from "./words.js";

/** The part of a change that is drawn. */
interface Part {
  topic: string;
  moves: readonly Move[];
  /** Whether the topic's unchanged partitions are drawn too. */
  isWhole: boolean;
}

const NOUNS = { reassignment: "move", election: "leader election", growth: "new partition" };

export function describeChange(change: Change, part: Part): string {
  const { moves, isWhole } = part;
  const share = describeShare(change, part);
  if (moves.length === 0 || change.kind !== "reassignment") return `${share}.`;
  const omitted = isWhole ? "" : " Unchanged partitions are not shown.";
  if (moves.some(({ before }) => !before)) {
    return `${share}. Where the current replicas are unknown, only the target replicas are shown.${omitted}`;
  }
  return `${share}: ${describeEffects(moves)}.${omitted}`;
}

function describeShare({ kind, moves: all, isBlocked }: Change, { topic, moves, isWhole }: Part): string {
  if (all.length === 0) {
    const reason = isBlocked ? "There is no plan" : "The plan changes nothing";
    return isWhole ? `${reason}, so topic ${topic} stays as it is` : reason;
  }
  const total = all.length === 1 ? `the plan's only ${NOUNS[kind]}` : `the plan's ${counted(all.length, NOUNS[kind])}`;
  if (all.length === 1) return `Topic ${topic} ${moves.length === 1 ? "has" : "does not have"} ${total}`;
  if (moves.length === all.length) return `Topic ${topic} has all of ${total}`;
  return `Topic ${topic} has ${moves.length === 0 ? "none" : count(moves.length)} of ${total}`;
}

function describeEffects(moves: readonly Move[]): string {
  const effects = moves.map((move) => effectsOf(move, "reassignment"));
  const arriving = effects.flatMap(({ arrives }) => arrives).length;
  const leaving = effects.flatMap(({ leaves }) => leaves).length;
  const leading = effects.flatMap(({ leads }) => leads).length;
  const parts: string[] = [];
  if (arriving > 0) parts.push(counted(arriving, "replica arrives", "replicas arrive"));
  if (leaving > 0) parts.push(counted(leaving, "replica leaves", "replicas leave"));
  if (leading > 0) parts.push(counted(leading, "preferred leader changes", "preferred leaders change"));
  return parts.join(", ") || "every replica stays on its broker";
}

/** Joins the topic's share with a sentence about a failure or a pod, and says which partitions that one counts. */
export function describeConsequence(change: Change, part: Part, sentence: string): string {
  const clause = sentence.charAt(0).toLowerCase() + sentence.slice(1);
  const scope = part.isWhole ? "In the whole cluster after the plan" : "Counting only the moved partitions";
  const caveat = part.isWhole ? "" : " The rest of the cluster is not simulated.";
  return `${describeShare(change, part)}. ${scope}, ${clause}${caveat}`;
}
