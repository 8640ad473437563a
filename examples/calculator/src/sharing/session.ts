// Keeps private states in the storage of the tab, so that a reload loses nothing. Long inputs go to IndexedDB.
import { createStore, delMany, get, keys, set } from "idb-keyval";
import type { State } from "../state/state.js";
import { stateOfFields } from "./address.js";
import { replaced } from "./texts.js";

/** Milliseconds after which a stored file is deleted. */
const LIFETIME = 24 * 60 * 60 * 1000;

/** The prefix of the keys of states. */
const STATE = "podstripe-state-";
const GONE = "The input of this page is no longer stored. Load it again.";

const store = createStore("podstripe", "inputs");
const keysOfFiles = new WeakMap<File, string>();

/** Keys begin with the time, so they sort by age. */
const newKey = (): string => `${Date.now()}:${crypto.getRandomValues(new Uint32Array(2)).join("")}`;

/** Stores a state and returns its key, which `replacedKey` may supply. `failed` is called if the browser refuses. */
export function stored(state: State, failed: (message: string) => void, replacedKey?: string): string {
  const keyOf = (file: File): string => {
    let key = keysOfFiles.get(file);
    if (key === undefined) {
      key = newKey();
      keysOfFiles.set(file, key);
      save(key, file).catch(() => failed(`The browser did not store ${file.name}, so a reload would lose it.`));
    }
    return key;
  };
  const key = replacedKey ?? STATE + newKey();
  const json = JSON.stringify(state, (_, own) => (own instanceof File ? { key: keyOf(own) } : own));
  try {
    write(key, json);
  } catch {
    failed("The browser did not store your work, so a reload would lose it.");
  }
  return key;
}

const save = async (key: string, file: File): Promise<void> => set(key, file, store);

/** If the storage is full, the oldest states make room. */
function write(key: string, json: string): void {
  try {
    sessionStorage.setItem(key, json);
  } catch (fault) {
    const [oldest] = Object.keys(sessionStorage)
      .filter((own) => own.startsWith(STATE))
      .sort();
    if (oldest === undefined) throw fault;
    sessionStorage.removeItem(oldest);
    write(key, json);
  }
}

/** Rejects if the state or one of its files is no longer stored. */
export async function restored(key: string): Promise<State> {
  const json = sessionStorage.getItem(key);
  if (json === null) throw new Error(GONE);
  return withFiles(JSON.parse(json));
}

/** Reads a state that has a key in place of each file. It may be that of an older version. */
export async function withFiles(state: unknown): Promise<State> {
  const fileOf = async (own: unknown): Promise<File | undefined> => {
    const { key } = Object(own) as { key?: unknown };
    if (typeof key !== "string") return undefined;
    const file = await get<File>(key, store);
    if (!file) throw new Error(GONE);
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
