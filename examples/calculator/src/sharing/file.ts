// The file that stores a state, with inputs of any length.
import type { State } from "../state/state.js";
import { contentOf, textOfString, type Text } from "../state/text.js";
import { messageOf } from "../words.js";
import { stateOfFields } from "./address.js";
import { VERSION } from "./link.js";
import { replaced } from "./texts.js";

const MADE_BY = "podstripe calculator";
/** The characters that tell what a file is. */
const START = 200;
/** The fields of version 1, whose files did not name themselves. */
const VERSION_1 = ['"pinned"', '"interval"', '"spread"'];

export async function fileOf(state: State): Promise<string> {
  const inlined = await replaced(state, (own) => (own instanceof File ? contentOf(own) : undefined));
  return JSON.stringify({ madeBy: MADE_BY, version: VERSION, ...(inlined as object) }, null, 2);
}

/** Returns undefined if the text is no file of the calculator. Throws if it is a damaged one. */
export async function stateOfFile(text: Text): Promise<State | undefined> {
  const start = await contentOf(text.slice(0, START));
  if (!/^\s*\{\s*"(madeBy|brokers)":/.test(start)) return undefined;
  const content = await contentOf(text);
  if (!start.includes(`"${MADE_BY}"`) && !VERSION_1.every((name) => content.includes(name))) return undefined;
  try {
    const fields = JSON.parse(content) as { version?: number };
    if ((fields.version ?? VERSION) > VERSION) throw new Error("it was made by a newer version of the calculator");
    const shorten = (own: unknown, name: string): unknown =>
      name === "text" && typeof own === "string" ? textOfString(own) : undefined;
    return (await replaced(stateOfFields(fields), shorten)) as State;
  } catch (cause) {
    throw new Error(`Cannot read this calculator file: ${messageOf(cause)}. Nothing was changed.`, { cause });
  }
}
