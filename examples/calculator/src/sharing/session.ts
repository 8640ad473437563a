// Keeps the whole state in the browser's history, so that a reload loses nothing. Long inputs go to IndexedDB.
import { createStore, delMany, get, keys, set } from "idb-keyval";
import type { State } from "../state/state.js";
import { stateOfFields } from "./address.js";
import { replaced } from "./texts.js";

/** Milliseconds after which a stored file is deleted. */
const LIFETIME = 24 * 60 * 60 * 1000;

const store = createStore("podstripe", "inputs");
const keysOfFiles = new WeakMap<File, string>();

/** Returns the state with a key in place of each file, and starts to save the new ones. `failed` hears of a refusal. */
export function stored(state: State, failed: (message: string) => void): unknown {
  const keyOf = (file: File): string => {
    let key = keysOfFiles.get(file);
    if (key === undefined) {
      key = `${Date.now()}:${crypto.getRandomValues(new Uint32Array(2)).join("")}`;
      keysOfFiles.set(file, key);
      save(key, file).catch(() => failed(`The browser did not store ${file.name}, so a reload would lose it.`));
    }
    return key;
  };
  return JSON.parse(JSON.stringify(state, (_, own) => (own instanceof File ? { key: keyOf(own) } : own)));
}

const save = async (key: string, file: File): Promise<void> => set(key, file, store);

/** Rejects if a file is no longer stored. The entry may be that of an older version. */
export async function restored(state: unknown): Promise<State> {
  const fileOf = async (own: unknown): Promise<File | undefined> => {
    const { key } = Object(own) as { key?: unknown };
    if (typeof key !== "string") return undefined;
    const file = await get<File>(key, store);
    if (!file) throw new Error("The input of this page is no longer stored. Load it again.");
    keysOfFiles.set(file, key);
    return file;
  };
  return stateOfFields((await replaced(state, fileOf)) as Record<string, unknown>);
}

export async function deleteExpired(): Promise<void> {
  const expired = (await keys<string>(store)).filter((key) => Date.now() - Number.parseInt(key) > LIFETIME);
  await delMany(expired, store);
}

const DESIGN = "podstripe-design";

/** Keeps a design for this tab, so that it survives a reload while another cluster is on screen. */
export function keepDesign(state: State): void {
  try {
    sessionStorage.setItem(DESIGN, JSON.stringify(state));
  } catch {
    // The browser may forbid storage. The design is still in the history.
  }
}

export function lastDesign(): State | undefined {
  try {
    return stateOfFields(JSON.parse(sessionStorage.getItem(DESIGN) ?? ""));
  } catch {
    return undefined;
  }
}
