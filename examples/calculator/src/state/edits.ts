// The edits that the page makes to its state. Each returns a new state.
import { newChange, type Change } from "./changes.js";
import type { Design } from "./design.js";
import { FIRST_DESIGN, SAMPLES, type SampleName } from "./samples.js";
import { NOTHING_LOADED, designOf, type Input, type Source, type State, type View } from "./state.js";
import type { Text } from "./text.js";

export const withView = (state: State, part: Partial<View>): State => ({ ...state, view: { ...state.view, ...part } });

/** An edit of the changes shows their result. */
const withChanges = (state: State, changes: Change[]): State => withView({ ...state, changes }, { time: "after" });

/** Also turns to the picture that shows the change best. */
export function withChangeAdded(state: State, change: Change): State {
  const added = withChanges(state, [...state.changes, change]);
  if (change.kind === "canary") return withView(added, { failed: [] });
  const isTopic = change.kind === "create" || change.kind === "grow";
  return withView(added, { failed: [], topic: "", picture: isTopic ? "partitions" : "brokers" });
}

export const withChangeEdited = (state: State, at: number, change: Change): State =>
  withChanges(state, state.changes.with(at, change));

export const withChangeRemoved = (state: State, at: number): State =>
  withChanges(state, state.changes.toSpliced(at, 1));

export function withChangeMoved(state: State, from: number, to: number): State {
  const change = state.changes[from];
  if (!change || to < 0 || to >= state.changes.length) return state;
  return withChanges(state, state.changes.toSpliced(from, 1).toSpliced(to, 0, change));
}

/** Adds the ids, or removes them if all are there. */
export function toggled(ids: readonly number[], pressed: readonly number[]): number[] {
  const others = ids.filter((id) => !pressed.includes(id));
  if (pressed.every((id) => ids.includes(id))) return others;
  return [...others, ...pressed].sort((left, right) => left - right);
}

/** Starts again on another cluster. Changes name brokers and topics, so they are not carried over. */
function startedOn(state: State, cluster: Source, changes: Change[], picture: View["picture"]): State {
  const pinned = cluster.kind !== "loaded" && state.pinned?.cluster ? state.pinned : null;
  return { ...state, cluster, changes, pinned, view: { time: "after", picture, topic: "", failed: [] } };
}

export const withSample = (state: State, name: SampleName): State =>
  startedOn(state, { kind: "sample", name, assumed: null }, SAMPLES[name].changes, "partitions");

export function withSourceKind(state: State, kind: Source["kind"]): State {
  if (kind === "sample") return withSample(state, "12-brokers");
  if (kind === "loaded") return startedOn(state, NOTHING_LOADED, [], "brokers");
  return startedOn(state, { kind, design: FIRST_DESIGN, assumed: null }, [newChange("canary")], "brokers");
}

/** Turns a sample into a design, with the same changes. */
export function asDesign(state: State): State {
  const { cluster } = state;
  if (cluster.kind !== "sample") return state;
  return { ...state, cluster: { kind: "design", design: designOf(cluster), assumed: cluster.assumed } };
}

/** With other brokers, a selected pod no longer fits, so a new one is recommended. */
export function withDesign(state: State, design: Design): State {
  const { cluster } = state;
  if (cluster.kind !== "design") return state;
  const edited = { ...state, cluster: { ...cluster, design } };
  if (design.brokers === cluster.design.brokers) return edited;
  const reopened = (change: Change): Change => (change.kind === "canary" ? newChange("canary") : change);
  return { ...edited, changes: state.changes.map(reopened) };
}

/** Replaces the inputs. The changes stay, unless they were made for a sample or a design. */
export function withInputs(state: State, inputs: Input[]): State {
  const { cluster } = state;
  if (cluster.kind !== "loaded") return startedOn(state, { ...NOTHING_LOADED, inputs }, [], "brokers");
  // A rule without brokers of its own only completed the earlier inputs.
  return { ...state, cluster: { ...cluster, inputs, assumed: cluster.assumed?.brokers ? cluster.assumed : null } };
}

/** What a change has added to the cluster. */
export interface Outcome {
  /** The ids of new brokers. */
  added: number[] | undefined;
  /** The partition count of a topic that has grown. */
  total: number | undefined;
}

/** Fixes the outcome of each change, so that nothing is added twice once newer input has it. */
export function withOutcomes(state: State, outcomes: readonly (Outcome | undefined)[]): State {
  const fixed = (change: Change, at: number): Change => {
    if (change.kind === "add") return { ...change, brokers: change.brokers ?? outcomes[at]?.added ?? null };
    const total = outcomes[at]?.total;
    return change.kind === "grow" && total !== undefined ? { ...change, total } : change;
  };
  return { ...state, changes: state.changes.map(fixed) };
}

/** Puts a plan into the change that is waiting for one, or else into a new change. */
export function withPlan(state: State, text: Text): State {
  const change = newChange("plan", { text });
  const waiting = state.changes.findIndex((own) => own.kind === "plan" && own.text === "");
  return waiting < 0 ? withChangeAdded(state, change) : withChangeEdited(state, waiting, change);
}

export function withPinToggled(state: State): State {
  const { cluster, changes, pinned } = state;
  return { ...state, pinned: pinned ? null : { cluster: cluster.kind === "loaded" ? null : cluster, changes } };
}
