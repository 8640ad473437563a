// Starts the workers and routes questions to them.
//
// The diagram, the counts, the explanations, pasted input, recommendations and planning have a worker each, so that
// none waits for another. Each starts on first use. A worker that is slow on an outdated question is restarted.
import type { ErrorDetails } from "podstripe";
import placerModule from "podstripe/place/wasm?url";
import analystModule from "podstripe/wasm?url";
import type { AnalystAnswers } from "./workers/analyst.js";
import analystScript from "./workers/analyst.ts?worker&url";
import type { PlacerAnswers } from "./workers/placer.js";
import placerScript from "./workers/placer.ts?worker&url";
import type { Asked, Reply, Step } from "./workers/serve.js";

type Answers = PlacerAnswers & AnalystAnswers;
export type Kind = keyof Answers;
export type Question<K extends Kind = Kind> = Parameters<Answers[K]>[0];
export type Answer<K extends Kind = Kind> = ReturnType<Answers[K]>;

const WORKER_OF: { [K in Kind]: string } = {
  placed: "painter",
  assignment: "painter",
  designPlan: "painter",
  reached: "counter",
  pinned: "counter",
  designRollout: "counter",
  told: "explainer",
  why: "explainer",
  sample: "reader",
  inventory: "reader",
  stands: "reader",
  drawn: "reader",
  judged: "reader",
  anew: "reader",
  redacted: "reader",
  recommended: "adviser",
  recommendedAt: "adviser",
  outcome: "planner",
  mended: "planner",
  rolledOut: "planner",
};

/** Milliseconds after which a worker on an outdated question is restarted. */
const PATIENCE = 400;
/** These questions never restart their worker, which would have to parse all input again. */
const PATIENT = new Set<Kind>([
  "stands",
  "drawn",
  "judged",
  "anew",
  "redacted",
  "recommended",
  "recommendedAt",
  "outcome",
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
  readonly questions = new Map<number, Question>();
  since = performance.now();
  step: Step = { done: 0, of: 1, words: "" };
  timer: ReturnType<typeof setTimeout> | undefined;
}

async function fetched(address: string): Promise<Response> {
  const response = await fetch(address);
  if (!response.ok) throw new Error(`HTTP ${response.status} for ${address}`);
  return response;
}

/** Returns a function that downloads a module and its worker's script once. A failed download is tried again. */
function program(module: string, script: string): () => Promise<[WebAssembly.Module, string]> {
  let loaded: Promise<[WebAssembly.Module, string]> | undefined;
  return () =>
    (loaded ??= Promise.all([
      fetched(module).then(async (response) => WebAssembly.compile(await response.arrayBuffer())),
      fetched(script).then(async (response) =>
        URL.createObjectURL(new Blob([await response.blob()], { type: "text/javascript" })),
      ),
    ]).catch((fault) => {
      loaded = undefined;
      throw fault;
    }));
}

const PLACER = program(placerModule, placerScript);
const ANALYST = program(analystModule, analystScript);

export class Engine {
  private readonly workers = new Map<string, Promise<Worker>>();
  private readonly pending = new Map<Kind, Pending>();
  private readonly listeners = new Map<Kind, Listener<Kind>>();
  private id = 0;

  /** `changed` is called after any listener has been told something. */
  constructor(private readonly changed: () => void) {}

  listen<K extends Kind>(kind: K, listener: Listener<K>): void {
    this.listeners.set(kind, listener);
  }

  /** Downloads both modules. A failure is reported when a question needs the module. */
  async preload(): Promise<void> {
    await Promise.allSettled([PLACER(), ANALYST()]);
  }

  ask<K extends Kind>(kind: K, question: Question<K>): void {
    const late = this.pending.get(kind);
    if (late && !PATIENT.has(kind) && performance.now() - late.since > PATIENCE) this.stop(kind);
    const pending = this.pending.get(kind) ?? new Pending();
    this.pending.set(kind, pending);
    this.id += 1;
    pending.questions.set(this.id, question);
    void this.post(kind, pending, { id: this.id, kind, question });
  }

  /** Drops the questions of a kind. Their worker is ended, and its other questions are asked again. */
  stop(kind: Kind): void {
    if (!this.pending.has(kind)) return;
    for (const [other, question] of this.end(WORKER_OF[kind])) if (other !== kind) this.ask(other, question);
  }

  /** Cancels every question of the worker that answers this kind. */
  cancel(kind: Kind): void {
    for (const [other] of this.end(WORKER_OF[kind])) this.listeners.get(other)?.cancelled();
    this.changed();
  }

  waitsFor(kind: Kind): boolean {
    return this.pending.has(kind);
  }

  /** Ends a worker. Returns the last unanswered question of each kind. */
  private end(name: string): [Kind, Question][] {
    this.workers.get(name)?.then(
      (worker) => worker.terminate(),
      () => {},
    );
    this.workers.delete(name);
    const own = [...this.pending].filter(([kind]) => WORKER_OF[kind] === name);
    for (const [kind] of own) this.forget(kind);
    return own.map(([kind, { questions }]) => [kind, [...questions.values()].at(-1) as Question]);
  }

  private forget(kind: Kind): void {
    clearTimeout(this.pending.get(kind)?.timer);
    this.pending.delete(kind);
    this.report(kind, undefined);
  }

  private report(kind: Kind, step: Step | undefined): void {
    const listener = this.listeners.get(kind);
    if (!listener || listener.progress === step) return;
    listener.progress = step;
    this.changed();
  }

  private async post(kind: Kind, pending: Pending, asked: Asked): Promise<void> {
    const name = WORKER_OF[kind];
    const worker = this.workers.get(name) ?? this.started(name);
    this.workers.set(name, worker);
    try {
      (await worker).postMessage(asked);
      // The download does not count as work.
      if (this.pending.get(kind) === pending) pending.timer ??= setTimeout(() => this.report(kind, pending.step), LONG);
    } catch (fault) {
      if (this.workers.get(name) === worker) this.workers.delete(name);
      const message = `podstripe failed to load (${String(fault)}). Change any input or reload the page to try again.`;
      this.heard({ id: asked.id, kind, fault: { code: "NOT_INITIALISED", message } });
    }
  }

  private async started(name: string): Promise<Worker> {
    const [module, address] = await (name === "painter" ? PLACER : ANALYST)();
    const worker = new Worker(address, { type: "module" });
    worker.addEventListener("message", ({ data }: MessageEvent<Reply>) => {
      this.heard(data);
      // A worker that failed internally, such as by running out of memory, is replaced.
      if ("fault" in data && data.fault.code === "INTERNAL_ERROR") {
        for (const [kind, question] of this.end(name)) this.ask(kind, question);
      }
    });
    worker.postMessage(module);
    return worker;
  }

  private heard(reply: Reply): void {
    const [id, kind] = [reply.id, reply.kind as Kind];
    const pending = this.pending.get(kind);
    if (!pending?.questions.has(id)) return;
    if ("step" in reply) {
      pending.step = reply.step;
      if (performance.now() - pending.since > LONG) this.report(kind, reply.step);
      return;
    }
    const question = pending.questions.get(id) as Question;
    for (const other of pending.questions.keys()) if (other <= id) pending.questions.delete(other);
    if (pending.questions.size === 0) this.forget(kind);
    else pending.since = performance.now();
    if ("answer" in reply) this.listeners.get(kind)?.answered(reply.answer as Answer, question);
    else this.listeners.get(kind)?.failed(reply.fault);
    this.changed();
  }
}
