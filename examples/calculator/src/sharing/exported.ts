// The file that the page writes to keep a state, and reads again.
import { textOfWords, wordsOfFile } from "../arrivals.js";
import { VERSION } from "./link.js";
import { checked, message, visible, type State, type Text } from "../state.js";

const MADE_BY = "podstripe calculator";

/** Returns the visible mode, with its input of any length. */
export async function exported(state: State): Promise<string> {
  const { cluster } = state;
  const texts = state.mode === "cluster" ? await Promise.all(cluster.texts.map(wordsOf)) : [];
  const shown = visible({ ...state, cluster: { ...cluster, texts } });
  return JSON.stringify({ madeBy: MADE_BY, version: VERSION, ...shown }, null, 2);
}

/** The state that a text holds, if it was exported here; throws if it is damaged. */
export async function stateIn(text: Text, base: State): Promise<State | undefined> {
  // A long text of a tool is not read for that.
  const start = typeof text === "string" ? text : await wordsOfFile(text.slice(0, START));
  if (!/^\s*\{\s*"(madeBy|brokers)":/.test(start)) return undefined;
  const words = await wordsOf(text);
  const isNamed = start.includes(`"${MADE_BY}"`);
  if (!isNamed && !VERSION_BEFORE.every((name) => words.includes(name))) return undefined;
  try {
    const value = JSON.parse(words) as { version?: number };
    if ((value.version ?? VERSION) > VERSION) throw new Error("it was made by a newer version of the calculator");
    const state = checked(value, base);
    const texts = await Promise.all(
      state.cluster.texts.map((own) => (typeof own === "string" ? textOfWords(own) : own)),
    );
    return { ...state, cluster: { ...state.cluster, texts } };
  } catch (fault) {
    throw new Error(`Cannot read this calculator export: ${message(fault)}. Nothing was changed.`);
  }
}

/** Characters that tell what a file is. */
const START = 200;
/** What files have that did not name themselves yet. */
const VERSION_BEFORE = ['"pinned"', '"interval"', '"spread"'];

const wordsOf = (text: Text): string | Promise<string> => (typeof text === "string" ? text : wordsOfFile(text));

/** The state of a file that is to be one that was exported here; throws with what else it is. */
export async function imported(name: string, text: Text, base: State): Promise<State> {
  const state = await stateIn(text, base);
  if (state) return state;
  const words = await wordsOf(text);
  const kind = jsonOf(words) ?? (words.trim() === "" ? "empty" : "not valid JSON");
  throw new Error(
    `${name} is ${kind}; expected a calculator export. Nothing was changed. ` +
      "To load the output of Kafka's tools, paste it or drop it on the page.",
  );
}

/** Why JSON that podstripe knows no use for is not taken; undefined if a text is no JSON. */
export function refusal(text: Text): string | undefined {
  const kind = typeof text === "string" ? jsonOf(text) : undefined;
  return (
    kind && `The input is ${kind}; expected the output of Kafka's tools or a calculator export. Nothing was changed.`
  );
}

/** How many names of fields are said. */
const NAMED = 4;

/** "a JSON list of 2", "a JSON object with name, version and 9 more"; undefined if it is no JSON. */
function jsonOf(words: string): string | undefined {
  let value: unknown;
  try {
    value = JSON.parse(words);
  } catch {
    return undefined;
  }
  if (Array.isArray(value)) return `a JSON array of length ${value.length}`;
  if (typeof value !== "object" || value === null) return `the JSON value ${JSON.stringify(value).slice(0, 40)}`;
  const names = Object.keys(value);
  if (names.length === 0) return "an empty JSON object";
  const more = names.length > NAMED ? ` and ${names.length - NAMED} more` : "";
  return `a JSON object with the keys ${names.slice(0, NAMED).join(", ")}${more}`;
}
