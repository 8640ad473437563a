// Describes the moves at a place in the picture, for the pointer, the keyboard and screen readers.
import type { Cell } from "./cell-words.js";
import type { Change, Effects, Move } from "./change.js";
import { sentencesOf } from "./condition.js";
import type { Sheet, Window } from "./layout.js";
import { tilesOf, type Marked, type Tile } from "./move-tiles.js";
import { count, counted } from "./words.js";

/** Returns the words for a cell. `usual` describes it as if there were no plan. */
export function describeMove(
  marked: Marked,
  usual: string,
  sheet: Sheet,
  cell: Cell,
  window: Window,
  column: number,
): string {
  const { kind, moves } = marked;
  const move = moves.get(sheet.partitions[cell.column] ?? -1);
  const sentences: string[] = [];
  if (!move) sentences.push(usual, "The plan does not change it.");
  else if (!move.before) sentences.push(usual, "These are its target replicas.");
  else {
    const pod = sheet.pods[cell.column];
    sentences.push(describePartition(move, kind));
    for (const { id } of sheet.lines[cell.row]?.brokers ?? []) sentences.push(...describeBroker(move, id, kind));
    if (typeof pod === "string") sentences.push(`The partition is a canary, confined to pod ${pod}.`);
    if (sheet.conditions) sentences.push(...sentencesOf(sheet.conditions, cell.column));
  }
  const tile = tilesOf(marked, sheet, window, column).find(
    ({ row, start, end }) => row === cell.row && start <= cell.column && cell.column < end,
  );
  if (tile && tile.end - tile.start > 1) sentences.push(describeTile(tile, sheet));
  return sentences.join(" ");
}

function describePartition({ partition, before = [], after }: Move, kind: Change["kind"]): string {
  const target = after.join(", ");
  if (kind === "election") return `Partition ${partition} stays on ${target}, and elects its preferred leader.`;
  if (before.length === 0) return `Partition ${partition} is new, and is assigned to ${target}.`;
  if (before.join(", ") === target) return `Partition ${partition} stays on ${target}.`;
  return `Partition ${partition} moves from ${before.join(", ")} to ${target}.`;
}

/** Returns a sentence about a broker, or none if it has no replica before or after the move. */
function describeBroker(move: Move & Effects, id: number, kind: Change["kind"]): string[] {
  if (move.leaves.includes(id)) return [`A replica leaves broker ${id}.`];
  if (!move.after.includes(id)) return [];
  const arrives = move.arrives.includes(id);
  const replica = arrives ? `A replica arrives on broker ${id}` : `The replica stays on broker ${id}`;
  if (!move.leads.includes(id)) return [`${replica}.`];
  return [`${replica}, which becomes the ${kind === "election" ? "leader" : "preferred leader"}.`];
}

function describeTile({ start, end, arrives, leaves, leads }: Tile, { partitions }: Sheet): string {
  const range = `${count(partitions[start] ?? 0)} to ${count(partitions[end - 1] ?? 0)}`;
  const parts: string[] = [];
  if (arrives > 0) parts.push(counted(arrives, "arriving replica"));
  if (leaves > 0) parts.push(counted(leaves, "leaving replica"));
  if (leads > 0) parts.push(counted(leads, "new leader"));
  return `The mark here stands for partitions ${range}: ${parts.join(", ")}.`;
}
