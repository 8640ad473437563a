// Undo and redo. They are the browser's Back and Forward: each edit that has settled is an entry of its history.
import type { State } from "../state/state.js";
import { keyOf } from "../state/text.js";
import { messageOf } from "../words.js";
import { fragmentOf, stateOfFragment, type Opened } from "./address.js";
import { restored, stored } from "./session.js";

/** Milliseconds without an edit after which it has settled. */
const QUIET = 250;
/** Milliseconds within which another edit in the same field joins the one before, as in dragging and typing. */
const SAME = 1500;

/** What an entry of the browser's history holds besides its link. */
interface Entry {
  at: number;
  state?: unknown;
}

export interface UndoListener {
  /** The user has returned to another state. */
  opened(opened: Opened): void;
  /** The history has changed. `fault` says why a reload would lose something. */
  recorded(fault?: string): void;
}

const isField = (target: EventTarget | null): boolean =>
  target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement;

/** A text field has an undo of its own. */
const isTextField = (target: EventTarget): boolean =>
  isField(target) && !["range", "checkbox", "radio", "file"].includes((target as HTMLInputElement).type);

export class Undo {
  /** The index of the entry on screen, and of the last one. */
  private at = (history.state as Entry | null)?.at ?? 0;
  private last = this.at;
  /** The states of this visit. Unlike a link, they have the long inputs. */
  private readonly entries = new Map<number, State>();
  private quiet: ReturnType<typeof setTimeout> | undefined;
  /** The field that made the last edit. */
  private field: Element | null = null;
  /** The field that made the last entry, and when. */
  private author: { field: Element | null; time: number } | undefined;

  constructor(
    private state: State,
    private readonly listener: UndoListener,
  ) {
    this.entries.set(this.at, state);
    const entry = history.state as Entry | null;
    if (entry?.state) void this.open(entry);
    else history.replaceState({ at: this.at }, "");
    addEventListener("popstate", this.returned);
    addEventListener("keydown", this.pressed);
  }

  get canUndo(): boolean {
    return this.at > 0;
  }

  get canRedo(): boolean {
    return this.at < this.last;
  }

  record(state: State): void {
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
    if (keyOf(state) === keyOf(this.entries.get(this.at))) return;
    const time = performance.now();
    const joins = field !== null && author?.field === field && time - author.time < SAME;
    if (!joins) this.at += 1;
    this.last = this.at;
    this.author = { field, time };
    this.entries.set(this.at, state);
    for (const at of this.entries.keys()) if (at > this.last) this.entries.delete(at);
    const entry: Entry = { at: this.at, state: stored(state, (fault) => this.listener.recorded(fault)) };
    if (joins) history.replaceState(entry, "", fragmentOf(state));
    else history.pushState(entry, "", fragmentOf(state));
    this.listener.recorded();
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
    let opened = stateOfFragment(location.hash);
    try {
      if (entry?.state) opened = { state: await restored(entry.state) };
    } catch (fault) {
      opened.fault = messageOf(fault);
    }
    if (at === this.at) this.show(opened);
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
