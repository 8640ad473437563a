// The message loop of a worker. Of the waiting questions of one kind, only the last is answered.
//
// The first message is the compiled module, so a restarted worker makes no request.
import type { ErrorDetails } from "podstripe";

/** The progress of a long computation. */
export interface Step {
  done: number;
  of: number;
  words: string;
}

export interface Message {
  id: number;
  kind: string;
}

export type Asked = Message & { question: unknown };
type Outcome = { answer: unknown } | { fault: ErrorDetails };
export type Reply = Message & (Outcome | { step: Step });

type Answers = Record<string, (question: never, step: (step: Step) => void) => unknown>;

interface Library {
  init: (module: WebAssembly.Module) => Promise<void>;
  PlacementError: abstract new (...details: never[]) => { toJSON: () => ErrorDetails };
}

/** Answers questions in the order of `answers`. */
export function serve({ init, PlacementError }: Library, answers: Answers): void {
  const waiting = new Map<string, Asked>();
  let ready: Promise<void> | undefined;
  let busy = false;

  function outcomeOf({ id, kind, question }: Asked): Outcome {
    try {
      return { answer: answers[kind]?.(question as never, (step) => postMessage({ id, kind, step } satisfies Reply)) };
    } catch (fault) {
      if (fault instanceof PlacementError) return { fault: fault.toJSON() };
      return { fault: { code: "INTERNAL_ERROR", message: String(fault) } };
    }
  }

  const next = (): Asked | undefined =>
    Object.keys(answers)
      .map((kind) => waiting.get(kind))
      .find((asked) => asked);

  async function work(): Promise<void> {
    busy = true;
    await ready;
    for (let asked = next(); asked; asked = next()) {
      waiting.delete(asked.kind);
      postMessage({ id: asked.id, kind: asked.kind, ...outcomeOf(asked) } satisfies Reply);
      // Lets newer questions arrive first.
      await new Promise((resume) => setTimeout(resume));
    }
    busy = false;
  }

  addEventListener("message", ({ data }: MessageEvent<Asked | WebAssembly.Module>) => {
    if (data instanceof WebAssembly.Module) {
      ready = init(data);
      return;
    }
    waiting.set(data.kind, data);
    if (!busy) void work();
  });
}
