// Keeps the answers of one worker up to date with the page's questions.
//
// The page asks every question on each render. A question that is unchanged costs nothing, and of several that arrive
// while the worker is busy, only the last is answered.
import { connect, type Channel, type Functions } from "podstripe/worker/channel";
import { faultText } from "../compute/wording.js";
import { keyOf } from "../state/text.js";
import type { Program } from "./programs.js";

/** Milliseconds after which progress is shown. */
const LONG = 1000;
const CANCELLED = "the computation was cancelled";

type Question<Own extends Functions, Name extends keyof Own> = Parameters<Own[Name]>[0];
type Answer<Own extends Functions, Name extends keyof Own> = Awaited<ReturnType<Own[Name]>>;

export interface Slot<Q, A> {
  /** The last answer, with its question. It stays while a newer one is pending, so that nothing jumps. */
  last?: { question: Q; answer: A };
  /** The answer to the question on screen. Only this may be exported. */
  current?: A;
  /** Why the question on screen has no answer. */
  fault?: string;
}

interface Entry extends Slot<unknown, unknown> {
  question: unknown;
  key: string;
  isPending: boolean;
}

/** Also drops the last answer, which would pass for the answer to this question. */
function fail(entry: Entry, fault: string): void {
  Object.assign(entry, { isPending: false, fault, last: undefined });
}

export class Engine<Own extends Functions> {
  /** What the worker is doing, once it has been busy for long. */
  progress: string | undefined;
  private readonly entries = new Map<string, Entry>();
  private readonly channel: Channel<Own>;
  private controller = new AbortController();
  private isWorking = false;
  private calls = 0;
  private reported = "";
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** `order` has the names of the questions, the most urgent first. `changed` is called after every answer. */
  constructor(
    private readonly program: Program,
    private readonly order: readonly (keyof Own & string)[],
    private readonly changed: () => void,
  ) {
    this.channel = connect(program.start);
  }

  get isBusy(): boolean {
    return this.isWorking || this.calls > 0;
  }

  /** Asks a question, or withdraws it if it is undefined. */
  ask<Name extends keyof Own & string>(name: Name, question: Question<Own, Name> | undefined): void {
    if (question === undefined) return void this.entries.delete(name);
    const key = keyOf(question);
    const entry = this.entries.get(name);
    if (entry?.key === key) return;
    this.entries.set(name, { question, key, isPending: true, last: entry?.last });
    // The other questions of this render come first, if they are more urgent.
    queueMicrotask(() => void this.work());
  }

  get<Name extends keyof Own & string>(name: Name): Slot<Question<Own, Name>, Answer<Own, Name>> {
    return (this.entries.get(name) ?? {}) as Slot<Question<Own, Name>, Answer<Own, Name>>;
  }

  /** Calls the worker once, after the question that it is answering. */
  async call<Name extends keyof Own & string>(name: Name, question: Question<Own, Name>): Promise<Answer<Own, Name>> {
    const { signal } = this.controller;
    this.calls += 1;
    try {
      // The download does not count as work. The channel reports its failure.
      await this.program.load().catch(() => {});
      this.timer ??= setTimeout(() => this.show(this.reported), LONG);
      return await this.channel(name, question, { signal, onProgress: this.report });
    } catch (fault) {
      throw new Error(signal.aborted ? CANCELLED : faultText(fault), { cause: fault });
    } finally {
      this.calls -= 1;
      this.rest();
    }
  }

  /** Stops the worker. Its questions stay unanswered until they change, or until `reset`. */
  cancel(): void {
    for (const entry of this.entries.values()) if (entry.isPending) fail(entry, CANCELLED);
    this.controller.abort();
    this.controller = new AbortController();
  }

  /** Forgets all answers, so that the next render asks again. */
  reset(): void {
    this.entries.clear();
    this.changed();
  }

  private readonly report = (words: string): void => {
    this.reported = words;
    if (this.progress !== undefined) this.show(words);
  };

  private show(progress: string | undefined): void {
    this.progress = progress;
    this.changed();
  }

  private rest(): void {
    if (this.isBusy) return;
    clearTimeout(this.timer);
    this.timer = undefined;
    this.reported = "";
    this.show(undefined);
  }

  private async work(): Promise<void> {
    if (this.isWorking) return;
    this.isWorking = true;
    for (;;) {
      const name = this.order.find((own) => this.entries.get(own)?.isPending);
      const entry = name && this.entries.get(name);
      if (!name || !entry) break;
      const question = entry.question as Question<Own, typeof name>;
      const [outcome] = await Promise.allSettled([this.call(name, question)]);
      entry.isPending = false;
      if (outcome.status === "rejected") fail(entry, (outcome.reason as Error).message);
      else this.keep(name, entry, outcome.value);
      this.changed();
    }
    this.isWorking = false;
    this.rest();
  }

  private keep(name: string, entry: Entry, answer: unknown): void {
    entry.current = answer;
    entry.last = { question: entry.question, answer };
    // While a slider is dragged, each answer is already out of date, and is shown all the same.
    const newer = this.entries.get(name);
    if (newer?.last) newer.last = entry.last;
  }
}
