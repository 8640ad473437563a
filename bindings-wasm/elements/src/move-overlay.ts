// Adds the moves of one topic to its grid.
import { effectsOf, type Change } from "./change.js";
import type { Overlay } from "./grid.js";
import { paintMoves } from "./move-painter.js";
import type { Marked } from "./move-tiles.js";
import { describeMove } from "./move-words.js";

export function moveOverlay({ kind, moves }: Change): Overlay {
  const marked: Marked = {
    kind,
    moves: new Map(moves.map((move) => [move.partition, { ...move, ...effectsOf(move, kind) }])),
  };
  return {
    paint: (...given) => paintMoves(marked, ...given),
    words: (...given) => describeMove(marked, ...given),
  };
}
