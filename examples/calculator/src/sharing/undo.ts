// Undo and redo. They are the browser's Back and Forward: each edit that has settled is an entry of its history.
import { withSourceKind } from "../state/edits.js";
import { FIRST, isPrivate, type State } from "../state/state.js";
import { keyOf } from "../state/text.js";
import { messageOf } from "../words.js";
import { fragmentOf, stateOfFragment, type Opened } from "./address.js";
import { restored, stored, withFiles } from "./session.js";

/** Milliseconds without an edit after which it has settled. */
const QUIET = 250;
/** Milliseconds within which another edit in the same field joins the one before, as in dragging and typing. */
const SAME = 1500;

/** What an entry of the browser's history holds besides its link. */
interface Entry {
  at: number;
  /** The key of a private state, which the history itself must not hold. */
  key?: string;
  /** The whole state, as versions up to 7 stored it. */
  state?: unknown;
}

export interface UndoListener {
  /** Reduces the texts of a link to what podstripe reads. Rejects if that cannot be done now. */
  reduce(state: State): Promise<Opened>;
  /** The page has started, or the user has returned to another state. */
  opened(opened: Opened): void;
  /** The history has changed. `fault` says why a reload would lose something. */
  recorded(fault?: string): void;
}

/** The state until the first entry has been opened, and that of an entry which cannot be. */
export const BLANK = withSourceKind(FIRST, "loaded");

const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;

/** A text field has an undo of its own. */
const isTextField = (target: EventTarget): boolean =>
  isField(target) && !["range", "checkbox", "radio", "file"].includes((target as HTMLInputElement).type);

export class Undo {
  /** The index of the entry on screen, and of the last one. */
  private at = (history.state as Entry | null)?.at ?? 0;
  private last = this.at;
  /** The states of this visit. They need not be read again. */
  private readonly entries = new Map<number, State>();
  private quiet: ReturnType<typeof setTimeout> | undefined;
  /** The field that made the last edit. */
  private field: Element | null = null;
  /** The field that made the last entry, and when. */
  private author: { field: Element | null; time: number } | undefined;
  private state = BLANK;
  /** The index of the entry that is being opened. */
  private opening: number | undefined;

  constructor(private readonly listener: UndoListener) {}

  /** Opens the current entry. Unless its state is private, the listener gets it at once. */
  start(): void {
    addEventListener("popstate", this.returned);
    addEventListener("keydown", this.pressed);
    if (!history.state) history.replaceState({ at: this.at }, "");
    void this.open(history.state as Entry);
  }

  get isOpening(): boolean {
    return this.opening === this.at;
  }

  get canUndo(): boolean {
    return this.at > 0;
  }

  get canRedo(): boolean {
    return this.at < this.last;
  }

  /** An edit takes the place of an entry that is still being opened. */
  record(state: State): void {
    this.opening = undefined;
    this.state = state;
    this.field = isField(document.activeElement) ? document.activeElement : null;
    clearTimeout(this.quiet);
    this.quiet = setTimeout(() => this.settle(), QUIET);
  }

  go(steps: -1 | 1): void {
    this.settle();
    if (steps < 0 ? this.canUndo : this.canRedo) history.go(steps);
  }

  private settle(): void {
    clearTimeout(this.quiet);
    const { state, field, author } = this;
    if (this.isOpening || keyOf(state) === keyOf(this.entries.get(this.at))) return;
    const time = performance.now();
    const joins = field !== null && author?.field === field && time - author.time < SAME;
    if (!joins) this.at += 1;
    this.last = this.at;
    this.author = { field, time };
    this.entries.set(this.at, state);
    for (const at of this.entries.keys()) if (at > this.last) this.entries.delete(at);
    this.write(state, joins ? "replaceState" : "pushState");
    this.listener.recorded();
  }

  private write(state: State, method: "pushState" | "replaceState"): void {
    const entry: Entry = { at: this.at };
    const replacedKey = method === "replaceState" ? (history.state as Entry | null)?.key : undefined;
    if (isPrivate(state)) entry.key = stored(state, (fault) => this.listener.recorded(fault), replacedKey);
    history[method](entry, "", fragmentOf(state));
  }

  private readonly returned = (event: PopStateEvent): void => {
    clearTimeout(this.quiet);
    this.author = undefined;
    const entry = event.state as Entry | null;
    if (entry) this.at = entry.at;
    else {
      // The user has entered a link, for which the browser made a new entry.
      this.at += 1;
      this.last = this.at;
      this.entries.delete(this.at);
      history.replaceState({ at: this.at }, "");
    }
    this.last = Math.max(this.last, this.at);
    const kept = this.entries.get(this.at);
    if (kept) this.show({ state: kept });
    else void this.open(entry);
  };

  /** Shows the state that an entry stores, or else that of its link. */
  private async open(entry: Entry | null): Promise<void> {
    const { at } = this;
    this.opening = at;
    let opened = stateOfFragment(location.hash);
    // An older link to a design may also have the inputs of a cluster, so every link is written again.
    let isRewritten = location.hash !== "" && opened.fault === undefined && entry?.key === undefined;
    try {
      if (entry?.key !== undefined) opened = { state: await restored(entry.key) };
      else {
        if (entry?.state) opened = { state: await withFiles(entry.state) };
        if (isPrivate(opened.state)) opened = await this.listener.reduce(opened.state);
      }
    } catch (fault) {
      // The link stays, so that a reload tries again.
      isRewritten = false;
      opened = { state: isPrivate(opened.state) ? BLANK : opened.state, fault: messageOf(fault) };
    }
    if (at !== this.at || !this.isOpening) return;
    this.opening = undefined;
    this.show(opened);
    if (isRewritten) this.write(opened.state, "replaceState");
  }

  private show(opened: Opened): void {
    this.state = opened.state;
    this.entries.set(this.at, opened.state);
    this.listener.opened(opened);
  }

  private readonly pressed = (event: KeyboardEvent): void => {
    const key = event.key.toLowerCase();
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.composedPath().some(isTextField)) return;
    if (key !== "z" && key !== "y") return;
    event.preventDefault();
    this.go(key === "y" || event.shiftKey ? 1 : -1);
  };
}
