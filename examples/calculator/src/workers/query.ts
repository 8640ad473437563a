// The latest result of one kind of question, with the question that produced it.
import type { ErrorDetails } from "podstripe";
import type { Answer, Engine, Kind, Listener, Question } from "../engine.js";
import { worded, type Wrong } from "../controls/labels.js";
import type { Step } from "./step.js";

export class Query<K extends Kind> implements Listener<K> {
  /** The last answer. It stays while a newer question is pending or has failed, so that the page does not jump. */
  result: { question: Question<K>; answer: Answer<K> } | undefined;
  fault: Wrong | undefined;
  /** Set while an answer takes long. */
  progress: Step | undefined;
  private inputs: readonly unknown[] | undefined;
  private waiting: { resolve: (answer: Answer<K>) => void; reject: (fault: Error) => void }[] = [];

  constructor(
    private readonly engine: Engine,
    readonly kind: K,
    /** Names the work in progress messages. */
    readonly label: string,
  ) {
    engine.listen(kind, this);
  }

  get answer(): Answer<K> | undefined {
    return this.result?.answer;
  }

  /** The answer, if it belongs to the last question. Only this may be copied or saved. */
  get current(): Answer<K> | undefined {
    return this.fault || this.engine.waitsFor(this.kind) ? undefined : this.answer;
  }

  /** Whether the answer is out of date for long enough to show it. */
  get isStale(): boolean {
    return this.fault !== undefined || this.progress !== undefined;
  }

  /** Asks a question, unless the values that it depends on are the same as last time. */
  ask(question: Question<K>, inputs: readonly unknown[]): void {
    if (this.inputs?.every((input, at) => input === inputs[at])) return;
    this.inputs = inputs;
    this.engine.ask(this.kind, question);
  }

  /** Asks a question once. */
  fetch(question: Question<K>): Promise<Answer<K>> {
    this.engine.ask(this.kind, question);
    return new Promise((resolve, reject) => this.waiting.push({ resolve, reject }));
  }

  /** Discards the result and any pending question. */
  clear(): void {
    this.engine.stop(this.kind);
    [this.result, this.fault, this.inputs] = [undefined, undefined, undefined];
  }

  answered(answer: Answer<K>, question: Question<K>): void {
    [this.result, this.fault] = [{ question, answer }, undefined];
    if (this.current !== undefined) for (const { resolve } of this.waiting.splice(0)) resolve(answer);
  }

  failed(fault: Partial<ErrorDetails> & Pick<ErrorDetails, "message">): void {
    this.fault = worded(fault);
    for (const { reject } of this.waiting.splice(0)) reject(new Error(this.fault.message));
  }

  cancelled(): void {
    this.failed({ message: `${this.label} was cancelled.` });
  }
}
