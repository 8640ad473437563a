// Routes questions to the workers. Of the waiting questions of one kind, only the last is answered.
//
// The diagram, the counts, the explanations, pasted input, recommendations and planning have a worker each, so that
// none waits for another. Each starts on first use.
import type { ErrorDetails } from "podstripe";
import { connect, type Channel } from "podstripe/worker/channel";
import type { AnalystAnswers } from "./workers/analyst.js";
import type { PlacerAnswers } from "./workers/placer.js";
import { ANALYST, PLACER } from "./workers/programs.js";
import type { Step } from "./workers/step.js";

type Answers = PlacerAnswers & AnalystAnswers;
export type Kind = keyof Answers;
export type Question<K extends Kind = Kind> = Parameters<Answers[K]>[0];
export type Answer<K extends Kind = Kind> = ReturnType<Answers[K]>;

/** A worker answers its waiting questions in this order. */
const WORKER_OF: { [K in Kind]: string } = {
  placed: "painter",
  assignment: "painter",
  designPlan: "painter",
  reached: "counter",
  pinned: "counter",
  designRollout: "counter",
  told: "explainer",
  why: "explainer",
  inventory: "reader",
  usage: "reader",
  compliance: "reader",
  stands: "reader",
  drawn: "reader",
  judged: "reader",
  anew: "reader",
  redacted: "reader",
  designedPod: "adviser",
  recommendedAt: "adviser",
  recommended: "adviser",
  outcome: "planner",
  effect: "planner",
  created: "planner",
  mended: "planner",
  rolledOut: "planner",
};

const kindsOf = (name: string): Kind[] => (Object.keys(WORKER_OF) as Kind[]).filter((kind) => WORKER_OF[kind] === name);

/** Milliseconds after which an outdated question is cancelled. */
const PATIENCE = 400;
/** These questions are left to finish, because a new worker would have to parse all input again. */
const PATIENT = new Set<Kind>([
  "usage",
  "effect",
  "compliance",
  "stands",
  "drawn",
  "judged",
  "anew",
  "redacted",
  "recommended",
  "recommendedAt",
  "designedPod",
  "outcome",
  "created",
  "mended",
  "rolledOut",
]);
/** Milliseconds after which progress is shown. */
const LONG = 1000;

export interface Listener<K extends Kind> {
  progress: Step | undefined;
  answered(answer: Answer<K>, question: Question<K>): void;
  failed(fault: ErrorDetails): void;
  cancelled(): void;
}

/** The unanswered questions of one kind. */
class Pending {
  /** The question that has not been sent yet. */
  next: Question | undefined;
  readonly controller = new AbortController();
  since = performance.now();
  step: Step = { done: 0, of: 1, words: "" };
  timer: ReturnType<typeof setTimeout> | undefined;
}

function detailsOf(fault: unknown): ErrorDetails {
  const details = (fault as { toJSON?: () => ErrorDetails }).toJSON?.();
  if (details?.code !== "NOT_INITIALISED") return details ?? { code: "INTERNAL_ERROR", message: String(fault) };
  return { ...details, message: `${details.message}. Change any input or reload the page to try again.` };
}

export class Engine {
  private readonly workers = new Map<string, { call: Channel<Answers>; isBusy: boolean }>();
  private readonly pending = new Map<Kind, Pending>();
  private readonly listeners = new Map<Kind, Listener<Kind>>();

  /** `changed` is called after any listener has been told something. */
  constructor(private readonly changed: () => void) {}

  listen<K extends Kind>(kind: K, listener: Listener<K>): void {
    this.listeners.set(kind, listener);
  }

  /** Downloads both modules. A failure is reported when a question needs the module. */
  async preload(): Promise<void> {
    await Promise.allSettled([PLACER.load(), ANALYST.load()]);
  }

  ask<K extends Kind>(kind: K, question: Question<K>): void {
    const late = this.pending.get(kind);
    if (late && !PATIENT.has(kind) && performance.now() - late.since > PATIENCE) this.stop(kind);
    const pending = this.pending.get(kind) ?? new Pending();
    this.pending.set(kind, pending);
    pending.next = question;
    const name = WORKER_OF[kind];
    const program = name === "painter" ? PLACER : ANALYST;
    if (!this.workers.has(name)) this.workers.set(name, { call: connect(program.start), isBusy: false });
    // The download does not count as work.
    void Promise.allSettled([program.load()]).then(() => {
      if (this.pending.get(kind) === pending) pending.timer ??= setTimeout(() => this.report(kind, pending.step), LONG);
      return this.work(name);
    });
  }

  /** Drops the questions of a kind. */
  stop(kind: Kind): void {
    const pending = this.pending.get(kind);
    pending?.controller.abort();
    clearTimeout(pending?.timer);
    this.pending.delete(kind);
    this.report(kind, undefined);
  }

  /** Cancels every question of the worker that answers this kind. */
  cancel(kind: Kind): void {
    for (const other of kindsOf(WORKER_OF[kind]).filter((own) => this.waitsFor(own))) {
      this.stop(other);
      this.listeners.get(other)?.cancelled();
    }
    this.changed();
  }

  waitsFor(kind: Kind): boolean {
    return this.pending.has(kind);
  }

  private report(kind: Kind, step: Step | undefined): void {
    const listener = this.listeners.get(kind);
    if (!listener || listener.progress === step) return;
    listener.progress = step;
    this.changed();
  }

  /** Has an idle worker answer its next question. */
  private async work(name: string): Promise<void> {
    const [worker, kind] = [this.workers.get(name), kindsOf(name).find((own) => this.waitsFor(own))];
    const pending = kind && this.pending.get(kind);
    if (!worker || worker.isBusy || !kind || !pending?.next) return;
    const [question, { signal }] = [pending.next, pending.controller];
    const onProgress = (step: Step): void => {
      pending.step = step;
      if (performance.now() - pending.since > LONG) this.report(kind, step);
    };
    [worker.isBusy, pending.next] = [true, undefined];
    const [outcome] = await Promise.allSettled([worker.call(kind, question, { signal, onProgress })]);
    worker.isBusy = false;
    if (!signal.aborted) {
      if (pending.next) pending.since = performance.now();
      else this.stop(kind);
      if (outcome.status === "fulfilled") this.listeners.get(kind)?.answered(outcome.value, question);
      else this.listeners.get(kind)?.failed(detailsOf(outcome.reason));
      this.changed();
    }
    void this.work(name);
  }
}
