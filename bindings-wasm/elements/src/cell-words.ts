// What there is to say of a place in the picture: its partition, and the brokers of its row.
import { sentencesOf } from "./condition.js";
import type { Sheet } from "./layout.js";
import { nameOf, wordOf } from "./lines.js";
import { LEADER, PREFERRED, wordsOf } from "./replica.js";
import { count, counted } from "./words.js";

export interface Cell {
  row: number;
  column: number;
}

/** `why`: why the replicas of a partition are there, as far as that is known. `shade`: where pixels stand for several partitions. */
export function wordsAt(
  sheet: Sheet,
  { row, column }: Cell,
  why?: { partition: number; words: readonly string[] },
  shade?: { from: number; wide: number },
): string {
  const { lines, partitions, ids, replicas, factor, pods, conditions } = sheet;
  const line = lines[row];
  if (!line) return "";
  const partition = partitions[column];
  const own = [...ids.subarray(column * factor, (column + 1) * factor)].filter((id) => id >= 0);
  const isHere = new Set(line.brokers.map(({ id }) => id));
  const here = own.filter((id) => isHere.has(id));
  const roleOf = (id: number): string => {
    const place = own.indexOf(id);
    const reason = why?.partition === partition ? why?.words[place] : undefined;
    return `Broker ${id} ${reason ?? wordsOf(replicas[column * factor + place] ?? 0, place === 0)}.`;
  };
  const none =
    line.brokers.length === 1
      ? `Broker ${wordOf(line)} has no replica of this partition.`
      : `It has no replica in this band (${nameOf(line)}).`;
  const pod = pods[column];
  const misplaced = sheet.violations?.get(partition ?? -1);
  return [
    `Partition ${partition} is${typeof pod === "string" ? ` a canary, confined to pod ${pod}, and` : ""} assigned to ${own.join(", ")}.`,
    ...(conditions ? sentencesOf(conditions, column) : []),
    ...(misplaced ? [`It violates the rule on ${counted(misplaced.length, "broker")}: ${misplaced.join(", ")}.`] : []),
    ...(here.length > 0 ? here.map(roleOf) : [none]),
    ...(shade ? [sharedBy(sheet, isHere, column, shade)] : []),
  ].join(" ");
}

/** What the shade under a column stands for. */
function sharedBy(
  { partitions, ids, replicas, factor }: Sheet,
  isHere: ReadonlySet<number>,
  column: number,
  { from, wide }: { from: number; wide: number },
): string {
  const pixel = Math.floor((column - from) * wide);
  const isSame = (other: number): boolean => Math.floor((other - from) * wide) === pixel;
  let [first, last] = [column, column];
  while (first > from && isSame(first - 1)) first -= 1;
  while (last + 1 < partitions.length && isSame(last + 1)) last += 1;
  let [leaders, followers] = [0, 0];
  for (let at = first * factor; at < (last + 1) * factor; at += 1) {
    if (!isHere.has(ids[at] ?? -1)) continue;
    if ((replicas[at] ?? 0) & (LEADER | PREFERRED)) leaders += 1;
    else followers += 1;
  }
  const [start = 0, end = 0] = [partitions[first], partitions[last]];
  return `Partitions ${count(start)} to ${count(end)} have ${counted(leaders, "leader")} and ${counted(followers, "follower")} here.`;
}
