// What the page and its two modes need from each other.
import { html, type CSSResult, type TemplateResult } from "lit";
import type { Share as FullShare } from "podstripe";
import { styled, type Matrix } from "podstripe-elements/diagram";
import type { Wrong } from "./controls/labels.js";
import type { Engine, Kind } from "./engine.js";
import type { SharePanel } from "./sharing/share-panel.js";
import type { Cluster, Setting, State, Text } from "./state.js";
import type { Step } from "./workers/step.js";

type Share = Pick<FullShare, "part" | "whole">;

export interface Host {
  readonly asked: State;
  readonly engine: Engine;
  /** Whether a field has invalid text. The results are then for its previous value, and must not be exported. */
  readonly isIncomplete: boolean;
  /** The design whose rule was carried over to My cluster. `become` resets it. */
  designed: Setting | undefined;
  readonly matrix: () => Matrix | null;
  /** Replaces parts of the state, optionally with an error to show. */
  become(part: Partial<State>, fault?: string): void;
  /** Replaces parts of the visible mode's state. */
  change(part: Partial<Setting> & Partial<Cluster>): void;
  take(texts: readonly Text[]): Promise<void>;
  requestUpdate(): void;
  /** Adds the styles of a mode that is downloaded later. */
  adopt(...styles: CSSResult[]): void;
}

export interface Headline {
  /** Empty until there is something to say. */
  text: string;
  /** A short sentence that replaces the text. The mode shows the details. */
  fault?: string;
  share?: Share;
  /** What `share` becomes after the plan. */
  planned?: Share;
  name?: string;
  action?: unknown;
}

export const faultHeadline = ({ label }: Pick<Wrong, "label">): string =>
  label ? `Correct the field "${label}".` : "There is no result for this input.";

export interface Mode {
  /** Stands above the headline. */
  readonly navigation?: unknown;
  readonly headline: Headline;
  readonly sharing: Partial<Pick<SharePanel, "card" | "matrix" | "redact">>;
  readonly queries: readonly { kind: Kind; label: string; progress: Step | undefined }[];
  /** Asks the workers whatever the state has changed. Called before each render. */
  ask(): void;
  render(): TemplateResult;
}

/** The bar keeps its place while the share is unknown. */
export function reachBar(share: Share | undefined, planned?: Share): TemplateResult {
  if (!share) return html`<div class="reach unknown"></div>`;
  const bar = ({ part, whole }: Share, name = ""): TemplateResult =>
    html`<i class=${name} ${styled({ width: `${(100 * part) / Math.max(1, whole)}%` })}></i>`;
  const label = `${share.part} of ${share.whole} partitions affected${planned ? `, ${planned.part} after the plan` : ""}`;
  return html`<div class="reach" role="img" aria-label=${label}>
    ${planned ? [bar(share, "today"), bar(planned)] : bar(share)}
  </div>`;
}

/** Returns the values of an object's fields, except the named ones. Queries use them as their inputs. */
export const inputsOf = <T extends object>(state: T, ...except: (keyof T)[]): unknown[] =>
  Object.keys(state)
    .sort()
    .flatMap((name) => (except.includes(name as keyof T) ? [] : [state[name as keyof T]]));
