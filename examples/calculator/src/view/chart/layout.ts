// Places the chart's marks and labels so that they do not cover each other. Lengths are percentages of a phone's plot.

export interface Mark {
  x: number;
  y: number;
  /** A needed mark is moved aside if its place is taken. Any other is left out. */
  isNeeded: boolean;
  /** The lines of its label. */
  lines: readonly string[];
}

/** A rectangle, by its centre. */
interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export interface Placed {
  /** The distance from its true position. */
  lift: number;
  /** The direction of its label. */
  side: readonly [x: number, y: number];
}

const [MARK_WIDTH, MARK_HEIGHT, LETTER, LINE] = [7.5, 10, 2.8, 6];
/** The curve rises to the right, so the first directions are usually empty. */
const SIDES: readonly Placed["side"][] = [
  [0, 1],
  [-1, 0],
  [1, 0],
  [0, -1],
  [-1, 1],
  [1, -1],
  [1, 1],
  [-1, -1],
];

export function laidOut<Own extends Mark>(marks: readonly Own[]): (Own & Placed)[] {
  const taken: Box[] = [];
  const claim = (box: Box): boolean => {
    const isFree = taken.every(
      (other) =>
        2 * Math.abs(other.x - box.x) >= other.width + box.width ||
        2 * Math.abs(other.y - box.y) >= other.height + box.height,
    );
    if (isFree) taken.push(box);
    return isFree;
  };
  const place = (mark: Own): (Own & { lift: number })[] => {
    const lifts = (mark.isNeeded ? [0, 1, 2, 3, 4, 5] : [0]).map((step) => step * (mark.y > 50 ? -13 : 13));
    const lift = lifts.find((own) => claim({ x: mark.x, y: mark.y + own, width: MARK_WIDTH, height: MARK_HEIGHT }));
    return lift === undefined && !mark.isNeeded ? [] : [{ ...mark, lift: lift ?? 0 }];
  };
  const label = (mark: Own & { lift: number }): Own & Placed => {
    const [width, height] = [LETTER * Math.max(0, ...mark.lines.map(({ length }) => length)), LINE * mark.lines.length];
    const side = SIDES.find(([right, up]) => {
      const x = mark.x + (right * (MARK_WIDTH + width + 1)) / 2;
      const y = mark.y + mark.lift + (up * (MARK_HEIGHT + height + 1)) / 2;
      return width > 0 && x - width / 2 > -3 && x + width / 2 < 103 && y > 0 && claim({ x, y, width, height });
    });
    return { ...mark, side: side ?? [mark.x < 50 ? 1 : -1, 0] };
  };
  return [true, false].flatMap((isNeeded) =>
    marks
      .filter((mark) => mark.isNeeded === isNeeded)
      .flatMap(place)
      .map(label),
  );
}
