// Input that arrives anywhere on the page: dropped files, and text that is pasted outside a field.
import { stateOfFile } from "../sharing/file.js";
import { withInputs, withOutcomes, withPlan, withSourceKind } from "../state/edits.js";
import { isEmpty, type Input } from "../state/state.js";
import { MOST_SHORT, textOfFile, textOfString } from "../state/text.js";
import { messageOf } from "../words.js";
import type { Notice, Page } from "./page.js";

export const PASTE_BOX = "paste-box";

const REPLANNED = "The changes are planned again. Remove each one whose plan has run.";
const OTHER_CLUSTER = "This is another cluster, so the earlier inputs and changes are removed. Undo brings them back.";
const LOAD_THE_ZIP = "Kafka does not know the canary pod, so load the exported zip too.";

export const faultNotice = (fault: unknown): Notice => ({ faults: [{ message: messageOf(fault) }], notes: [] });

export async function takeFiles(page: Page, files: readonly File[]): Promise<void> {
  try {
    const inputs = files.map(async (file) => ({
      text: await textOfFile(file),
      name: file.name,
      replaces: [],
    }));
    await page.take(await Promise.all(inputs));
  } catch (fault) {
    page.show({ notice: faultNotice(fault) });
  }
}

export async function takeText(page: Page, content: string): Promise<void> {
  await page.take([{ text: await textOfString(content), name: "", replaces: [] }]);
}

export function listen(page: Page): void {
  addEventListener("dragover", (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
  addEventListener("drop", (event) => {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    void takeFiles(page, files);
  });
  addEventListener("paste", (event) => {
    const content = event.clipboardData?.getData("text") ?? "";
    const { target } = event;
    if (content.trim() === "" || target instanceof HTMLInputElement) return;
    // A text area gets a short text as usual. The empty box for inputs loads it at once.
    const isEdited = target instanceof HTMLTextAreaElement && (target.id !== PASTE_BOX || target.value !== "");
    if (isEdited && content.length <= MOST_SHORT) return;
    event.preventDefault();
    void takeText(page, content);
  });
}

/** Opens a file of the calculator, or else adds the inputs. Rejects if that fails, and then changes nothing. */
export async function admit(page: Page, added: readonly Input[]): Promise<void> {
  const saved = (await Promise.all(added.map(({ text }) => stateOfFile(text)))).find(Boolean);
  if (saved) {
    const { state, rejected } = await page.answers.planner.call("reduced", saved);
    page.set(state);
    return page.show({ open: undefined, notice: { faults: rejected, notes: [] }, editsCluster: false });
  }
  const { cluster } = page.state;
  await add(page, cluster.kind === "loaded" ? cluster.inputs : [], added, false);
}

async function add(page: Page, older: readonly Input[], added: readonly Input[], keepsAll: boolean): Promise<void> {
  const admission = await page.answers.planner.call("admit", { inputs: older, added, keepsAll });
  const { inputs, plans, replaced, isNewer, isOtherCluster, rejected, notes } = admission;
  const hasNew = rejected.length + plans.length < added.length;
  const outcomes = page.answers.planner.get("steps").current?.map(({ made }) => made) ?? [];
  const former = isOtherCluster ? withSourceKind(page.state, "loaded") : withOutcomes(page.state, outcomes);
  const loaded = hasNew ? withInputs(former, inputs) : page.state;
  // The plans were added the first time.
  const state = keepsAll ? loaded : plans.reduce(withPlan, loaded);
  page.set(state);

  // The zip that the previous notice asked for must not remove its button.
  const isReplanned = page.ui.notice?.isReplanned && state.changes.length > 0;
  const notice: Notice = { faults: rejected, notes, isReplanned };
  if (isOtherCluster) notice.notes.push(OTHER_CLUSTER);
  if (plans.length > 0 && isEmpty(state.cluster))
    notice.notes.push("The plan is kept. Load the cluster that it is for.");
  if (replaced.length > 0) {
    notice.notes.push(`The new input has replaced ${replaced.join("; ")}.`);
    notice.keepAll = () =>
      void add(page, older, added, true).catch((fault) => page.show({ notice: faultNotice(fault) }));
  }
  if (isNewer && plans.length === 0 && state.changes.length > 0) {
    const hasPod = state.changes.some((change) => change.kind === "canary" && change.way !== "leader");
    notice.notes.push(hasPod ? `${REPLANNED} ${LOAD_THE_ZIP}` : REPLANNED);
    notice.isReplanned = true;
  }
  // A pasted text that was rejected stays in the box, so that it can be corrected.
  const [{ name, text } = { name: "", text: "" }] = added;
  const draft = rejected.length > 0 && name === "" && typeof text === "string" ? text : "";
  const open = plans.length > 0 ? state.changes.findLastIndex(({ kind }) => kind === "plan") : page.ui.open;
  page.show({ notice, draft, open, ...(hasNew && { editsCluster: true, selected: [] }) });
}
