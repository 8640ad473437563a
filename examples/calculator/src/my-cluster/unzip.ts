// Opens the settings in an exported zip file.
import { unzipSync, type UnzipFileInfo } from "fflate";
import { isZip, textOfFile } from "../arrivals.js";
import { firstOf } from "../controls/words.js";
import { message, type Text } from "../state.js";

/** They may be in a folder, if the export was unpacked and packed again. */
const SETTINGS = /(^|[/\\])(pods\.json|podstripe\.toml)$/;
const MOST_BYTES = 1 << 20;

export interface Unpacked {
  texts: Text[];
  /** Names the files that were not opened. */
  note?: string;
}

/** Returns the settings of a zip file, or any other input as it is. An old plan is skipped, as it is out of date. */
export async function unpacked(text: Text): Promise<Unpacked> {
  if (typeof text === "string" || !(await isZip(text))) return { texts: [text] };
  const [skipped, found] = [[] as string[], new Set<string>()];
  const filter = ({ name, size, originalSize }: UnzipFileInfo): boolean => {
    const kind = SETTINGS.exec(name)?.[2];
    if (!kind) skipped.push(name);
    else if (found.has(kind)) throw new Error(`it has more than one ${kind}`);
    else if (Math.max(size, originalSize) > MOST_BYTES) throw new Error(`its ${kind} is over the limit of 1 MiB`);
    else found.add(kind);
    return kind !== undefined;
  };
  try {
    const files = Object.entries(unzipSync(new Uint8Array(await text.arrayBuffer()), { filter }));
    if (files.length === 0) throw new Error("it has no pods.json or podstripe.toml; unpack it to add other files");
    const texts = files.map(([name, bytes]) => textOfFile(new File([bytes as Uint8Array<ArrayBuffer>], name)));
    const note = `Opened the settings in ${text.name}. Skipped: ${firstOf(skipped)}. To check a plan, add it by itself.`;
    return { texts: await Promise.all(texts), note: skipped.length > 0 ? note : undefined };
  } catch (cause) {
    throw new Error(`Cannot open ${text.name}: ${message(cause)}. Nothing was changed.`, { cause });
  }
}
