// The text of an input or a plan.
import { count } from "podstripe-elements/data";

/** A long text is a file, which reaches a worker without a copy, and which no link carries. */
export type Text = string | File;

/** The characters up to which a text stays a string. */
export const MOST_SHORT = 20_000;
/** The size of the largest file that podstripe reads. */
const MOST_BYTES = 256 << 20;
/** The characters that are encoded at once, which takes a few milliseconds. */
const PART = 2 << 20;

/** Makes the names of pasted files unique. */
let pastes = 0;

/** Converts a long string to a file in parts, so that the page stays responsive. */
export async function textOfString(content: string, name = ""): Promise<Text> {
  if (content.length <= MOST_SHORT) return content;
  const parts: Blob[] = [];
  for (let from = 0, end = 0; from < content.length; from = end) {
    end = from + PART;
    // A surrogate pair must not be split.
    if ((content.codePointAt(end - 1) ?? 0) > 0xffff) end += 1;
    parts.push(new Blob([content.slice(from, end)]));
    await new Promise((resume) => setTimeout(resume));
  }
  pastes += 1;
  return new File(parts, name || `pasted text ${pastes}`);
}

/** Throws if the file is too large, without reading it. */
export async function textOfFile(file: File): Promise<Text> {
  if (file.size > MOST_BYTES) {
    throw new Error(`${file.name} is ${count(file.size)} bytes; the limit is ${count(MOST_BYTES)}`);
  }
  return file.size <= MOST_SHORT && !(await isZip(file)) ? contentOf(file) : file;
}

export const isZip = async (file: Blob): Promise<boolean> => (await file.slice(0, 4).text()) === "PK\x03\x04";

/** Unlike `Blob.text`, this follows a byte order mark, so it reads the UTF-16 that PowerShell writes. */
export async function contentOf(text: string | Blob): Promise<string> {
  if (typeof text === "string") return text;
  const bytes = new Uint8Array(await text.arrayBuffer());
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return new TextDecoder("utf-16le").decode(bytes);
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return new TextDecoder("utf-16be").decode(bytes);
  return new TextDecoder().decode(bytes);
}

/** Returns the same string for equal values. Each message to a worker has new `File` objects, so their facts count. */
export const keyOf = (value: unknown): string =>
  JSON.stringify(value, (_, own) => (own instanceof File ? [own.name, own.size, own.lastModified] : own));
