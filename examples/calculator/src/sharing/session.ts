// Keeps the whole state in the browser's history, so that a reload loses nothing. Long inputs go to IndexedDB.
import { createStore, delMany, get, keys, set } from "idb-keyval";
import type { State, Text } from "../state.js";

/** A state whose files are replaced by their keys in IndexedDB. */
export type Stored = Omit<State, "cluster"> & {
  cluster: Omit<State["cluster"], "texts"> & { texts: (string | { key: string })[] };
};

/** Milliseconds after which a stored file is deleted. */
const LIFETIME = 24 * 60 * 60 * 1000;

const store = createStore("podstripe", "inputs");
const keysOfFiles = new WeakMap<File, string>();

/** Starts to save any new files. `failed` is called if the browser refuses one. */
export function stored(state: State, failed: (message: string) => void): Stored {
  const keyOf = (file: File): string => {
    let key = keysOfFiles.get(file);
    if (key === undefined) {
      key = `${Date.now()}:${crypto.getRandomValues(new Uint32Array(2)).join("")}`;
      keysOfFiles.set(file, key);
      save(key, file).catch(() => failed(`The browser did not store ${file.name}, so a reload would lose it.`));
    }
    return key;
  };
  const texts = state.cluster.texts.map((text) => (typeof text === "string" ? text : { key: keyOf(text) }));
  return { ...state, cluster: { ...state.cluster, texts } };
}

const save = async (key: string, file: File): Promise<void> => set(key, file, store);

/** Rejects if a file is no longer stored. */
export async function restored(state: Stored): Promise<State> {
  const textOf = async (text: string | { key: string }): Promise<Text> => {
    if (typeof text === "string") return text;
    const file = await get<File>(text.key, store);
    if (!file) throw new Error("The input of this page is no longer stored. Load it again.");
    keysOfFiles.set(file, text.key);
    return file;
  };
  return { ...state, cluster: { ...state.cluster, texts: await Promise.all(state.cluster.texts.map(textOf)) } };
}

export async function deleteExpired(): Promise<void> {
  const expired = (await keys<string>(store)).filter((key) => Date.now() - Number.parseInt(key) > LIFETIME);
  await delMany(expired, store);
}
