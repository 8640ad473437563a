// JSON in a form that compresses well: a list is written by columns, and numbers by how much each is more than the last.
//
// A hundred brokers have a hundred ids one after another and a few racks in turn: then there is little left to say.

export type Json = null | boolean | number | string | Json[] | { [name: string]: Json };

/** How a list is written: its first item. */
const NUMBERS = 0;
const ROWS = 1;
const CHOICES = 2;

/** Characters and values of which an unpacked value consists at most: a short link must not fill the memory. */
const MOST = 4_000_000;

export function pack(value: Json): Json {
  if (Array.isArray(value)) return packList(value);
  return isObject(value) ? mapped(value, pack) : value;
}

/** `undefined` stands for what a row does not have. */
function packList(list: readonly (Json | undefined)[]): Json {
  if (list.every((value) => Number.isSafeInteger(value))) {
    const steps = (list as number[]).map((value, at) => value - ((list[at - 1] as number) ?? 0));
    if (steps.every(Number.isSafeInteger)) return [NUMBERS, ...steps];
  }
  if (list.every((row) => isObject(row) && Object.keys(row).length > 0)) {
    const rows = list as { [name: string]: Json }[];
    const names = [...new Set(rows.flatMap((row) => Object.keys(row)))];
    const column = (name: string) => packList(rows.map((row) => (Object.hasOwn(row, name) ? row[name] : undefined)));
    return [ROWS, names, ...names.map(column)];
  }
  const texts = list.map((value) => JSON.stringify(value));
  const places = new Map([...new Set(texts)].filter((text) => text !== undefined).map((text, at) => [text, at]));
  const choices = [...places.keys()].map((text) => pack(JSON.parse(text) as Json));
  return [CHOICES, choices, texts.map((text) => signOf(places.get(text) ?? NONE)).join("")];
}

/** What was packed; throws where that cannot be. */
export function unpack(packed: Json): Json {
  let left = MOST;
  const spend = (size: number): void => {
    left -= size;
    if (left < 0) throw new Error("it is too large");
  };
  const value = (from: Json): Json => {
    spend(typeof from === "string" ? from.length + 1 : 1);
    if (Array.isArray(from)) return list(from) as Json[];
    return isObject(from) ? mapped(from, value) : from;
  };
  const list = (from: Json | undefined): (Json | undefined)[] => {
    const [kind, ...items] = Array.isArray(from) ? from : [];
    spend(items.length);
    if (kind === NUMBERS) {
      let last = 0;
      return items.map((step) => (last += Number(step)));
    }
    const [first, ...others] = items;
    if (!Array.isArray(first)) throw new Error("it contains a malformed list");
    if (kind === CHOICES) {
      return [...String(others[0])].map((sign) => {
        const choice = first[placeOf(sign)];
        return choice === undefined ? undefined : value(choice);
      });
    }
    const columns = others.map(list);
    return (columns[0] ?? []).map((_, row) =>
      Object.fromEntries(
        first.flatMap((name, at) => {
          const own = columns[at]?.[row];
          return own === undefined ? [] : [[String(name), own]];
        }),
      ),
    );
  };
  return value(packed);
}

/** A place as a character: from "1" on, "0" for none, without the halves of UTF-16, which are no characters. */
const NONE = -1;
const [START, HALVES, HALVES_END] = [0x31, 0xd800, 0xe000];

function signOf(place: number): string {
  const code = START + place;
  return String.fromCodePoint(code < HALVES ? code : code + HALVES_END - HALVES);
}

function placeOf(sign: string): number {
  const code = sign.codePointAt(0) ?? 0;
  return (code < HALVES ? code : code - HALVES_END + HALVES) - START;
}

const isObject = (value: unknown): value is { [name: string]: Json } =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const mapped = (value: { [name: string]: Json }, by: (own: Json) => Json): Json =>
  Object.fromEntries(Object.entries(value).map(([name, own]) => [name, by(own)]));
