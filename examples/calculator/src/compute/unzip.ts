// Opens the settings and the retired brokers in an exported zip file.
import { strFromU8, unzipSync, type UnzipFileInfo } from "fflate";
import type { Input } from "../state/state.js";
import { contentOf, isZip, textOfString } from "../state/text.js";
import { messageOf } from "../words.js";

const SETTINGS = /^(?<folder>.*[/\\]|)(?<name>pods\.json|podstripe\.toml)$/;
/** The folder of one change, which may be inside others if the export was packed again. */
const NUMBERED = /(?:^|[/\\])(\d+)-[a-z-]+[/\\]$/;
const DRAIN = /(?:^|[/\\])\d+-retire-brokers[/\\]plan\.json$/;
const MOST_BYTES = 1 << 20;
const MOST_PLAN_BYTES = 64 << 20;

/** The name of the input that marks the brokers which an export retires. It only adds to other settings. */
export const RETIRED = "retired brokers";

export interface Unpacked {
  inputs: Input[];
  note?: string;
}

/** Returns the last settings of a zip file, or any other input as it is. Its plans are skipped, as they may have run. */
export async function unpacked(input: Input): Promise<Unpacked> {
  const { text } = input;
  if (typeof text === "string" || !(await isZip(text))) return { inputs: [input] };
  try {
    const bytes = new Uint8Array(await text.arrayBuffer());
    const folder = lastFolder(bytes);
    const marks = marksIn(bytes);
    const marked = marks.length > 0 ? " The brokers that it retires get no replicas." : "";
    if (folder === undefined)
      return { inputs: marks, note: `${text.name} has no pods or rule, and its plans are not loaded.${marked}` };
    const filter = ({ name, size, originalSize }: UnzipFileInfo): boolean => {
      if (SETTINGS.exec(name)?.groups?.["folder"] !== folder) return false;
      if (Math.max(size, originalSize) > MOST_BYTES) throw new Error(`its ${name} is over the limit of 1 MiB`);
      return true;
    };
    const inputs = Object.entries(unzipSync(bytes, { filter })).map(async ([name, content]) => ({
      name: name.slice(folder.length),
      text: await textOfString(await contentOf(new Blob([content as Uint8Array<ArrayBuffer>]))),
      replaces: [],
    }));
    const note = `Loaded the pods and the rule of ${text.name}. The cluster follows them only once all of its plans have run.`;
    return { inputs: [...(await Promise.all(inputs)), ...marks], note: note + marked };
  } catch (cause) {
    throw new Error(`Cannot open ${text.name}: ${messageOf(cause)}. Nothing was changed.`, { cause });
  }
}

/** Returns an input that marks the brokers of the export's drains, if it has any. Kafka's tools leave no such mark. */
function marksIn(zip: Uint8Array): Input[] {
  const filter = ({ name, size, originalSize }: UnzipFileInfo): boolean => {
    if (!DRAIN.test(name)) return false;
    if (Math.max(size, originalSize) > MOST_PLAN_BYTES) throw new Error(`its ${name} is over the limit of 64 MiB`);
    return true;
  };
  const plans = Object.values(unzipSync(zip, { filter }));
  const ids = plans.flatMap((plan) => (JSON.parse(strFromU8(plan)) as { drains?: number[] }).drains ?? []);
  return ids.length > 0 ? [{ name: RETIRED, text: `retiring = ${JSON.stringify(ids)}\n`, replaces: [] }] : [];
}

/** Returns the folder with the settings of the last change, or undefined for an export that has none. */
function lastFolder(zip: Uint8Array): string | undefined {
  const found = new Set<string>();
  let isExport = false;
  const filter = ({ name }: UnzipFileInfo): boolean => {
    isExport ||= NUMBERED.test(name.replace(/plan\.json$/, ""));
    const folder = SETTINGS.exec(name)?.groups?.["folder"];
    if (folder !== undefined) found.add(folder);
    return false;
  };
  unzipSync(zip, { filter });
  const numberOf = (folder: string): number => Number(NUMBERED.exec(folder)?.[1] ?? 0);
  const [last, second] = [...found].sort((left, right) => numberOf(right) - numberOf(left));
  if (last === undefined && isExport) return undefined;
  if (last === undefined) throw new Error("it has no pods.json or podstripe.toml; unpack it to load other files");
  if (second !== undefined && numberOf(second) === numberOf(last))
    throw new Error("it has settings in several folders");
  return last;
}
