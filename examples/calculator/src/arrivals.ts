// Texts that arrive anywhere on the page: files that are dropped, a paste beside all fields.
import { message, type Text } from "./state.js";
import { count } from "./controls/words.js";

/** Bytes of a file that podstripe reads at most; a larger one is not even read. */
const MOST_BYTES = 256 << 20;
/** Characters up to which a text is kept as such: in links, and to be mended in the field. */
const MOST_SHORT = 20_000;

/** How many long texts were pasted: each is a file of its own. */
let pastes = 0;

/** Characters that are written into a file at once: some milliseconds of work. */
const PART = 2 << 20;

/** A text as the state holds it. Frames come between the parts of a long one. */
export async function textOfWords(words: string, name?: string): Promise<Text> {
  if (words.length <= MOST_SHORT) return words;
  const parts: Blob[] = [];
  for (let from = 0, end = 0; from < words.length; from = end) {
    end = from + PART;
    // A character of two units is not cut in half.
    if ((words.codePointAt(end - 1) ?? 0) > 0xffff) end += 1;
    parts.push(new Blob([words.slice(from, end)]));
    await new Promise((resume) => setTimeout(resume));
  }
  pastes += 1;
  return new File(parts, name ?? `pasted text ${pastes}`);
}

/** A file as the state holds it, or why it is too large. */
export async function textOfFile(file: File): Promise<Text> {
  if (file.size > MOST_BYTES) {
    throw new Error(`${file.name} is ${count(file.size)} bytes; the limit is ${count(MOST_BYTES)}`);
  }
  return file.size <= MOST_SHORT && !(await isZip(file)) ? wordsOfFile(file) : file;
}

export const isZip = async (file: Blob): Promise<boolean> => (await file.slice(0, 4).text()) === "PK\x03\x04";

/** Unlike `Blob.text`, this follows a byte order mark, so it reads the UTF-16 that PowerShell writes. */
export function wordsOfFile(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener("load", () => resolve(reader.result as string));
    reader.addEventListener("error", () => reject(reader.error));
    reader.readAsText(file);
  });
}

/** From now on texts are given to `arrived`, and what is wrong with a file to `refused`. */
export function listen(arrived: (texts: Text[]) => void, refused: (fault: string) => void): void {
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  addEventListener("drop", (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    Promise.all(files.map(textOfFile)).then(arrived, (fault) => refused(message(fault)));
  });
  addEventListener("paste", (event) => {
    const words = event.clipboardData?.getData("text") ?? "";
    // Into a field it goes by itself, but a long text into none, and into the empty one for texts neither.
    const isField = event
      .composedPath()
      .some(
        (at) =>
          at instanceof HTMLInputElement ||
          (at instanceof HTMLTextAreaElement && at.value !== "" && words.length <= MOST_SHORT),
      );
    if (isField || words.trim() === "") return;
    event.preventDefault();
    void textOfWords(words).then((text) => arrived([text]));
  });
}
