// The page: what is asked on the left, the sentence and the picture in the middle, the answers on the right.
//
// It is about one subject: a cluster and a topic that are made up, or the cluster that was pasted. A change is asked of a
// worker; what it answers is drawn and said at once, and only then is counted what follows from it. What was shown stays
// until there is something newer, so that nothing jumps while a slider moves.
import "@awesome.me/webawesome/dist/styles/themes/default.css";
import "./page.css";
import "./answers-panel.js";
import "./cluster-panel.js";
import "./first-steps.js";
import "./history.js";
import "./inventory-panel.js";
import "../../../bindings-wasm/elements/src/matrix.js";
import "./paste-field.js";
import "./pasted-report.js";
import "./plan-panel.js";
import "./rollout-panel.js";
import "./rule-panel.js";
import "./share-panel.js";
import "./topic-choice.js";
import "./topic-panel.js";
import "@awesome.me/webawesome/dist/components/button/button.js";
import "@awesome.me/webawesome/dist/components/progress-bar/progress-bar.js";
import { LitElement, html, nothing } from "lit";
import { customElement, query, state } from "lit/decorators.js";
import type { ErrorDetails } from "podstripe";
import { listen } from "./arrivals.js";
import { inRows } from "../../../bindings-wasm/elements/src/in-rows.js";
import { Engine, type Listener } from "./engine.js";
import { refusal, stateIn } from "./exported.js";
import { cardOf } from "./facts.js";
import { selectField } from "./fields.js";
import { columnsOfPlaced, type Columns, type Grid } from "../../../bindings-wasm/elements/src/grid.js";
import type { As } from "./handed.js";
import type { Returned } from "./history.js";
import type { Inventory } from "./inventory.js";
import type { Judgment } from "./judged.js";
import { worded, type Wrong } from "./labels.js";
import type { Matrix } from "../../../bindings-wasm/elements/src/matrix.js";
import { memo } from "../../../bindings-wasm/elements/src/memo.js";
import { layout } from "./page-layout.js";
import type { Placed } from "./placed.js";
import { changesOf } from "./plan-costs.js";
import type { Planned } from "./plan.js";
import type { Proposal } from "./proposal.js";
import type { Reached } from "./reached.js";
import type { RolledOut } from "./rollout.js";
import { sentence, share, type Known } from "./sentence.js";
import type { Stands } from "./stands.js";
import { message, stateOf, type Cluster, type Setting, type State, type Text } from "./state.js";
import type { Asked } from "./subject.js";
import type { Skew } from "./told.js";
import { counted } from "./words.js";
import { waysIn } from "./ways-in.js";
import type { Answer, Kind, Question, Step } from "./worker.js";

/** The components' dark colours go by a class, the page's own by the browser's wish. */
const dark = matchMedia("(prefers-color-scheme: dark)");
const follow = (): boolean => document.documentElement.classList.toggle("wa-dark", dark.matches);
dark.addEventListener("change", follow);
follow();

// Charts come second: the picture does not wait for the library that draws them.
void import("./charts.js");

// Where there is one, and on a page that was built: while it is being worked on nothing may be kept.
if (import.meta.env.PROD && "serviceWorker" in navigator) void navigator.serviceWorker.register("./offline.js");

/** Milliseconds without a change after which seeds are tried, and the address is written. */
const QUIET = 250;
/** What changes nothing about where replicas are placed. */
const BESIDE = new Set<string>(["broken", "minIsr"]);
/** What changes nothing about what is known of a pasted cluster. */
const SHOWN = new Set<string>(["broken", "minIsr", "interval", "topic", "as", "plan"]);
/** What changes nothing about the pasted topics. */
const DRAWN = new Set<string>(["broken", "topic", "as", "plan"]);
/** What findings do not depend on. */
const UNJUDGED = new Set<string>(["broken", "topic"]);
/** What the plan with the fewest moves does not depend on. */
const UNPLANNED = new Set<string>(["broken", "topic", "as"]);

/** What is asked of pasted texts. */
const READ = new Set<Kind>(["inventory", "stands", "judged", "mended", "rolledOut", "anew"]);

/** What is done, for who waits. */
const WORK: { [K in Kind]: string } = {
  placed: "Placing replicas",
  reached: "Computing the blast radius",
  pinned: "Placing the pinned configuration",
  told: "Sampling 100 seeds",
  why: "Explaining the placement",
  inventory: "Parsing the input",
  stands: "Computing the blast radius",
  judged: "Checking the cluster",
  mended: "Planning",
  anew: "Generating a new assignment",
  rolledOut: "Planning the rollout",
  handed: "Exporting",
};

/** The topic that is placed, and what follows from it: that may be of a moment before. */
type Placement = Known & { setting: Setting; placed: Placed; reached?: Reached & { setting: Setting } };

@customElement("placement-calculator")
export class Calculator extends LitElement {
  @state() private asked: State;
  /** Why a link or a file could not be read. */
  @state() private refused: string | undefined;
  @state() private known: Placement | undefined;
  @state() private pinned: Known | undefined;
  @state() private skew: Skew = [];
  @state() private why: { partition: number; words: readonly string[] } | undefined;
  /** What is known of the pasted cluster, and of which question each answer is. */
  @state() private inventory: (Inventory & { texts: readonly Text[] }) | undefined;
  @state() private stands: (Stands & { cluster: Cluster }) | undefined;
  @state() private judgment: Judgment | undefined;
  @state() private mended: Planned | undefined;
  /** What is to be planned for once it is drawn: the picture does not wait for that. */
  private unplanned: Cluster | undefined;
  @state() private anew: Proposal | undefined;
  @state() private rolledOut: RolledOut | undefined;
  /** How many brokers may be down together in a roll-out; undefined until somebody wants one. */
  private atOnce: number | undefined;
  @state() private faults: { [K in Kind]?: Wrong | undefined } = {};
  @state() private waits: { [K in Kind]?: Step | undefined } = {};
  /** Fields without a number: what is shown is of the one before. */
  @state() private emptied: readonly string[] = [];
  /** Texts of which nobody knows yet whether they are of any use, and what was shown before. */
  private arrived: { texts: readonly Text[]; before: State } | undefined;
  /** The last sentence: it stays until there is another one. */
  private said = "";
  private quiet: ReturnType<typeof setTimeout> | undefined;
  private handing: { done: (text: string) => void; failed: (fault: Error) => void } | undefined;
  @query("podstripe-matrix") private readonly matrix!: Matrix | null;

  private readonly heard: { [K in Kind]: (answer: Answer<K>, question: Question<K>) => void } = {
    placed: (placed, asked) => {
      const { broken, minIsr } = this.asked.design;
      const setting = { ...asked, broken, minIsr };
      [this.known, this.why] = [{ setting, placed, reached: this.known?.reached }, undefined];
      this.engine.ask("reached", { setting, placement: placed });
    },
    reached: (reached, { setting }) => {
      if (this.known) this.known = { ...this.known, reached: { ...reached, setting } };
    },
    pinned: ({ placed, reached }, setting) => {
      this.pinned = { setting, placed, reached: { ...reached, setting } };
    },
    told: (skew) => {
      this.skew = skew;
    },
    why: (words, { partition }) => {
      this.why = { partition, words };
    },
    inventory: (inventory, { texts }) => {
      const { arrived } = this;
      this.arrived = undefined;
      const isUnknown = (text: Text) => inventory.entries[texts.lastIndexOf(text)]?.fault?.code === "UNEXPECTED_FORMAT";
      const refused = arrived?.texts.every(isUnknown) ? arrived.texts.map(refusal).find((words) => words) : undefined;
      if (arrived && refused !== undefined) {
        this.become(arrived.before);
        this.refused = refused;
        return;
      }
      this.inventory = { ...inventory, texts };
    },
    stands: (stands, cluster) => {
      this.stands = stands && { ...stands, cluster };
      if (this.unplanned) this.engine.ask("mended", this.unplanned);
      this.unplanned = undefined;
    },
    judged: (judgment) => {
      this.judgment = judgment;
    },
    mended: (planned) => {
      this.mended = planned;
    },
    rolledOut: (rolledOut) => {
      this.rolledOut = rolledOut;
    },
    anew: (proposal) => {
      this.anew = proposal;
    },
    handed: (text) => this.handing?.done(text),
  };

  private readonly engine = new Engine({
    answered: (kind, answer, question) => {
      if (this.faults[kind]) this.faults = { ...this.faults, [kind]: undefined };
      (this.heard[kind] as (answer: unknown, question: unknown) => void)(answer, question);
    },
    failed: (kind, fault) => this.fails(kind, fault),
    waits: (kind, step) => {
      if (step || this.waits[kind]) this.waits = { ...this.waits, [kind]: step };
    },
  } satisfies Listener);

  static override styles = layout;

  constructor() {
    super();
    ({ state: this.asked, fault: this.refused } = stateOf(location.hash));
    this.askAll();
    const on = <T>(name: string, act: (detail: T) => void): void =>
      this.addEventListener(name, (event) => act((event as CustomEvent<T>).detail));
    on("state", (part: Partial<State>) => this.become(part));
    on("setting", (part: Partial<Setting> & Partial<Cluster>) => this.change(part));
    on("broken", (ids: readonly number[]) => this.breaks(ids));
    on("looked", (partition: number) => this.explain(partition));
    on("arrived", (texts: readonly Text[]) => this.take(texts));
    on("emptied", ({ label, isEmpty }: { label: string; isEmpty: boolean }) => {
      this.emptied = [...this.emptied.filter((other) => other !== label), ...(isEmpty ? [label] : [])];
    });
    listen(
      (texts) => this.take(texts),
      (fault) => (this.refused = fault),
    );
  }

  /** What the page is about, with the rule and the broken brokers that are its own. */
  private get own(): Setting | Cluster {
    return this.asked[this.asked.mode];
  }

  private get subject(): Asked {
    const { mode, design, cluster } = this.asked;
    return { mode, design, cluster };
  }

  private askAll(): void {
    const { mode, design, cluster, pinned } = this.asked;
    this.emptied = [];
    if (pinned) this.engine.ask("pinned", pinned);
    else this.pinned = undefined;
    if (mode === "design") this.engine.ask("placed", design);
    else this.askCluster(cluster, Object.keys(cluster));
    this.rolledOut = undefined;
    this.order();
    this.later();
  }

  /** The roll-out, once somebody wants one. */
  private order(atOnce = this.atOnce): void {
    this.atOnce = atOnce;
    const { mode, cluster } = this.asked;
    if (atOnce === undefined || (mode === "cluster" && cluster.texts.length === 0)) return;
    this.engine.ask("rolledOut", { state: this.subject, atOnce });
  }

  /** Another state, as a whole or in part. */
  private become(part: Partial<State>): void {
    this.refused = undefined;
    this.asked = { ...this.asked, ...part };
    this.askAll();
  }

  /** A part of what the mode is about is another one. */
  private change(part: Partial<Setting> & Partial<Cluster>): void {
    const { mode } = this.asked;
    const names = Object.keys(part);
    this.asked = { ...this.asked, [mode]: { ...this.own, ...part } };
    const { design, cluster } = this.asked;
    if (mode === "cluster") this.askCluster(cluster, names);
    else if (names.some((name) => !BESIDE.has(name))) this.engine.ask("placed", design);
    else if (this.known) {
      const { broken, minIsr } = design;
      this.known = { ...this.known, setting: { ...this.known.setting, broken, minIsr } };
      this.engine.ask("reached", { setting: this.known.setting, placement: this.known.placed });
    }
    if (names.some((name) => name !== "broken" && name !== "topic")) this.order();
    this.later();
  }

  private askCluster(cluster: Cluster, changed: readonly string[]): void {
    if (cluster.texts.length === 0) {
      for (const kind of READ) this.engine.stop(kind);
      this.faults = {};
      [this.inventory, this.stands, this.judgment, this.anew] = [undefined, undefined, undefined, undefined];
      [this.mended, this.rolledOut] = [undefined, undefined];
      return;
    }
    if (changed.some((name) => !SHOWN.has(name))) this.engine.ask("inventory", cluster);
    this.engine.ask("stands", cluster);
    if (this.unplanned || changed.some((name) => !UNPLANNED.has(name))) this.unplanned = cluster;
    if (changed.some((name) => !UNJUDGED.has(name))) this.engine.ask("judged", cluster);
    if (changed.some((name) => !DRAWN.has(name))) this.anew = undefined;
  }

  /** Texts of tools make a cluster; a file that was exported here is a state of the page. */
  private async take(texts: readonly Text[]): Promise<void> {
    this.refused = undefined;
    try {
      const exported = (await Promise.all(texts.map(stateIn))).find((state) => state !== undefined);
      if (exported) {
        this.become(exported);
        return;
      }
    } catch (fault) {
      this.refused = message(fault);
      return;
    }
    const { mode, cluster } = this.asked;
    const isFirst = cluster.texts.length === 0;
    this.arrived = { texts, before: this.asked };
    if (mode === "design") this.emptied = [];
    this.asked = { ...this.asked, mode: "cluster" };
    this.change({ texts: [...cluster.texts, ...texts], ...(isFirst ? { broken: [], canary: null, topic: "" } : {}) });
    if (mode === "design" && !isFirst) this.askCluster(this.asked.cluster, Object.keys(cluster));
  }

  /** What can wait until nothing changes for a while. */
  private later(): void {
    this.engine.stop("told");
    clearTimeout(this.quiet);
    this.quiet = setTimeout(() => {
      if (this.asked.mode === "design") this.engine.ask("told", this.asked.design);
    }, QUIET);
  }

  private breaks(ids: readonly number[]): void {
    const { broken } = this.own;
    const heals = ids.every((id) => broken.includes(id));
    const others = broken.filter((id) => !ids.includes(id));
    this.change({ broken: heals ? others : [...others, ...ids].sort((left, right) => left - right) });
  }

  private explain(partition: number): void {
    if (this.known && this.asked.mode === "design") {
      this.engine.ask("why", { setting: this.known.setting, partition });
    }
  }

  private fails(kind: Kind, fault: ErrorDetails | Wrong): void {
    const wrong = worded(fault);
    if (kind === "handed") this.handing?.failed(new Error(wrong.message));
    if (kind === "told") this.skew = [];
    this.faults = { ...this.faults, [kind]: wrong };
  }

  private cancel(kind: Kind): void {
    // What is asked of pasted texts is asked of one worker, which would read them again for each of the others.
    if (READ.has(kind)) for (const other of READ) this.engine.stop(other);
    else this.engine.stop(kind);
    this.fails(kind, { message: `${WORK[kind]} was cancelled.` });
  }

  private readonly hand = (as: As): Promise<string> =>
    new Promise((done, failed) => {
      this.handing = { done, failed };
      this.engine.ask("handed", { state: this.subject, topic: this.topic, as });
    });

  /** The topic that is drawn. */
  private get topic(): string {
    return this.asked.mode === "design" ? this.asked.design.topic : (this.stands?.drawn?.topic ?? "");
  }

  private readonly drawn = (): Matrix | null => this.matrix;

  private pin(): void {
    this.pinned = this.pinned ? undefined : this.known;
    this.asked = { ...this.asked, pinned: this.pinned ? (this.known?.setting ?? null) : null };
    this.later();
  }

  // The same objects for the same things: the picture is drawn again for others.
  private readonly rows = memo(inRows);
  private readonly columns = memo(columnsOfPlaced);
  private readonly grid = memo(
    (columns: Columns, rows: Grid["rows"], broken: Grid["broken"], conditions: Grid["conditions"]): Grid => {
      return { ...columns, rows, broken, conditions };
    },
  );

  override render() {
    const { asked, pinned } = this;
    const isDesign = asked.mode === "design";
    const shown = isDesign ? this.known : this.standing;
    if (shown) this.said = sentence(shown) ?? this.said;
    const { fault } = this;
    const hasAnswer = shown !== undefined && !this.isEmpty;
    const isOld = hasAnswer && (this.emptied.length > 0 || this.isOld(isDesign ? "placed" : "stands"));
    // What lasts a moment is not shown: to fade the picture at each keystroke takes longer than to draw it.
    const faded = isOld && this.isSeenOld(isDesign ? "placed" : "stands") ? "old" : "";
    const name = isDesign ? `${asked.design.topic} (simulated)` : (this.stands?.subject.name ?? "");
    return html`
      <header>
        <h1>podstripe: placement calculator</h1>
        <div class="modes" role="group" aria-label="Mode">
          ${this.modeButton("design", "Design a cluster")} ${this.modeButton("cluster", "My cluster")}
        </div>
        <undo-buttons
          .asked=${asked}
          @returned=${({ detail }: CustomEvent<Returned>) => {
            this.become(detail.state);
            this.refused = detail.fault;
          }}
        ></undo-buttons>
      </header>
      <main>
        <div class="answer">
          ${this.refused === undefined ? nothing : html`<p class="fault" role="alert">${this.refused}</p>`}
          ${
            this.emptied.length > 0
              ? html`<p class="fault" role="alert">
                  ${this.emptied.join(", ")}: enter a number. The results are for the previous value.
                </p>`
              : nothing
          }
          <p class="sentence ${fault === undefined ? "" : "fault"}" role="status">${whole(fault ?? this.words)}</p>
          <div class="row about">
            ${shown && hasAnswer ? reachBar(shown) : html`<div class="reach"></div>`}
            <span class="name">${name}</span>
            ${
              isDesign && shown
                ? html`<button class="plain" @click=${this.pin}>${pinned ? "Unpin" : "Pin to compare"}</button>`
                : nothing
            }
          </div>
          ${this.waiting}
        </div>
        <div class="columns ${isDesign || hasAnswer ? "" : "bare"}">
          <section class="asked" aria-label="Cluster, topic and rule">${isDesign ? this.design : this.cluster}</section>
          <section class="picture" aria-label="Diagram">
            ${isDesign ? html`<first-steps .setting=${asked.design}></first-steps>` : nothing}
            ${
              pinned && isDesign
                ? html`<div class="pinned">
                    <p>Pinned: ${sentence(pinned)}</p>
                    ${reachBar(pinned)}
                  </div>`
                : nothing
            }
            ${isDesign ? nothing : hasAnswer ? this.choice : waysIn}
            ${
              hasAnswer
                ? html`<podstripe-matrix
                    class=${faded}
                    .grid=${this.shownGrid}
                    .why=${isDesign ? this.why : undefined}
                  ></podstripe-matrix>`
                : isDesign
                  ? html`<div class="coming"></div>`
                  : nothing
            }
          </section>
          <section class="more" aria-label="Details">
            ${
              hasAnswer
                ? html`<rollout-panel
                      class=${this.isOld("rolledOut") ? "old" : ""}
                      .name=${name}
                      .atOnce=${this.atOnce ?? 0}
                      .rolledOut=${this.rolledOut}
                      .broken=${this.own.broken}
                      .fault=${this.faults.rolledOut?.message ?? ""}
                      @order=${({ detail }: CustomEvent<number>) => this.order(detail)}
                    ></rollout-panel>
                    ${isDesign ? this.charts : this.report}`
                : nothing
            }
          </section>
          <section class="answers ${faded}" aria-label="Results">
            <answers-panel
              .reach=${fault === undefined && hasAnswer ? shown.reached : undefined}
              .name=${name}
              .topic=${this.topic}
              .preflight=${isDesign ? this.known?.reached?.preflight : this.judgment?.preflight}
              .fault=${(isDesign ? this.faults.reached : this.faults.stands)?.message ?? ""}
              .hand=${this.hand}
            ></answers-panel>
            <share-panel .asked=${asked} .card=${isOld ? undefined : this.card} .matrix=${this.drawn}></share-panel>
          </section>
        </div>
      </main>
    `;
  }

  private modeButton(mode: State["mode"], words: string) {
    const isOwn = this.asked.mode === mode;
    return html`<button aria-current=${isOwn ? "page" : nothing} @click=${() => isOwn || this.become({ mode })}>
      ${words}
    </button>`;
  }

  /** Why there is no answer. */
  private get fault(): string | undefined {
    const { placed, reached, inventory, stands } = this.faults;
    // Broken brokers are counted apart: why that cannot be done is then the answer.
    if (this.asked.mode === "design") return (placed ?? (this.own.broken.length > 0 ? reached : undefined))?.message;
    return (inventory ?? stands)?.message;
  }

  /** Whether what is shown is of a moment before: the answer is awaited, or there is none. */
  private isOld(kind: Kind): boolean {
    return this.faults[kind] !== undefined || this.engine.waitsFor(kind);
  }

  /** Whether that lasts: there is no answer, or it takes long, or a number is missing. */
  private isSeenOld(kind: Kind): boolean {
    return this.emptied.length > 0 || this.faults[kind] !== undefined || this.waits[kind] !== undefined;
  }

  /** Whether there is a pasted cluster to speak of. */
  private get isEmpty(): boolean {
    return this.asked.mode === "cluster" && (this.asked.cluster.texts.length === 0 || !this.stands);
  }

  private get words(): string {
    if (!this.isEmpty) return this.said;
    const { inventory, asked } = this;
    if (asked.cluster.texts.length === 0)
      return "Paste the output of Kafka's tools to see which partitions a deployment can affect.";
    if (!inventory) return "Parsing the input.";
    if (inventory.entries.every(({ fault }) => fault)) return "None of the input could be parsed.";
    return inventory.brokers.length === 0
      ? "No brokers or topics yet. Paste the output of kafka-topics --describe."
      : `${counted(inventory.brokers.length, "broker")}, but no topics yet. Paste the output of kafka-topics --describe.`;
  }

  private get design() {
    const { design } = this.asked;
    const wrong = this.faults.placed ?? this.faults.reached;
    return html`
      <cluster-panel .setting=${design}></cluster-panel>
      <topic-panel .setting=${design} .wrong=${wrong}></topic-panel>
      <rule-panel .rule=${design} .pods=${podsIn(design.brokers)} .wrong=${wrong}></rule-panel>
      <paste-field></paste-field>
    `;
  }

  private get cluster() {
    const { cluster } = this.asked;
    const { inventory } = this;
    return html`
      <paste-field
        .texts=${cluster.texts}
        .entries=${cluster.texts.map((text) => inventory?.entries[inventory.texts.indexOf(text)])}
        .fault=${this.faults.inventory?.message ?? ""}
      ></paste-field>
      <inventory-panel .cluster=${cluster} .inventory=${inventory}></inventory-panel>
      ${
        inventory && inventory.brokers.length > 0
          ? html`<rule-panel
              .rule=${cluster}
              .pods=${podsIn(inventory.brokers)}
              .wrong=${this.faults.stands ?? this.faults.judged}
            ></rule-panel>`
          : nothing
      }
    `;
  }

  /** The answer, to be passed on. */
  private get card() {
    const isDesign = this.asked.mode === "design";
    const subject = isDesign
      ? this.known && { name: `${this.topic} (simulated)`, brokers: this.known.setting.brokers }
      : this.stands?.subject;
    const partitions = this.shownGrid?.partitions.length;
    if (!subject || partitions === undefined) return undefined;
    const summary =
      !isDesign && ["running", "isolated"].includes(this.asked.cluster.as) ? this.mended?.moves?.summary : undefined;
    const plan = summary && changesOf(summary);
    return cardOf({ subject, judged: this.own, topic: this.topic, partitions, sentence: this.said, plan });
  }

  private get charts() {
    const { known } = this;
    return html`<placement-charts
      .setting=${known?.setting}
      .placed=${known?.placed}
      .reached=${known?.reached}
      .skew=${this.skew}
      .fault=${this.faults.told?.message ?? ""}
    ></placement-charts>`;
  }

  private readonly loads = memo((load: Judgment["load"]) => load && (() => load));

  private get report() {
    const isUnplanned = this.unplanned !== undefined || this.isOld("mended");
    const loads = this.loads(this.judgment?.load);
    return html`${
        loads && this.inventory
          ? html`<broker-load
              .brokers=${this.inventory.brokers}
              .pod=${this.asked.cluster.pod}
              .loads=${loads}
            ></broker-load>`
          : nothing
      }
      <pasted-report
        class=${this.isOld("judged") ? "old" : ""}
        .name=${this.stands?.subject.name ?? ""}
        .judgment=${this.judgment}
        .anew=${this.anew}
        @anew=${() => this.engine.ask("anew", this.asked.cluster)}
      ></pasted-report>
      ${this.faults.judged ? html`<p class="fault">${this.faults.judged.message}</p>` : nothing}
      <plan-panel
        class=${isUnplanned ? "old" : ""}
        ?old=${isUnplanned}
        .cluster=${this.asked.cluster}
        .planned=${this.mended}
        .fault=${this.faults.mended?.message ?? ""}
      ></plan-panel>`;
  }

  /** What is known of the pasted cluster, its broken brokers as they are asked for. */
  private get standing(): Known | undefined {
    if (!this.stands) return undefined;
    const { reach, cluster } = this.stands;
    const { broken } = this.asked.cluster;
    return { setting: { ...cluster, broken }, reached: { ...reach, setting: cluster } };
  }

  /** The picture of what is shown, with the conditions of its partitions only if they are about the same brokers. */
  private get shownGrid(): Grid | undefined {
    const { broken, minIsr } = this.own;
    if (this.asked.mode === "design") {
      if (!this.known) return undefined;
      const { placed, setting, reached } = this.known;
      const conditions = reached?.setting === setting ? reached.partitions[0] : undefined;
      return this.grid(this.columns(placed), this.rows(setting.brokers), setting.broken, conditions);
    }
    if (!this.stands?.drawn) return undefined;
    const { subject, cluster, drawn } = this.stands;
    const isSame = cluster.broken === broken && cluster.minIsr === minIsr;
    const rows = this.rows(subject.brokers, drawn.columns.ids);
    return this.grid(drawn.columns, rows, broken, isSame ? drawn.conditions : undefined);
  }

  /** What takes longer than somebody likes to look at. */
  private get waiting() {
    const waits = Object.entries(this.waits) as [Kind, Step | undefined][];
    const rows = waits.map(([kind, step]) =>
      step
        ? html`<div class="row" role="status">
            <span>${WORK[kind]}${step.words === "" ? "" : `: ${step.words}`}</span>
            <wa-progress-bar
              label=${WORK[kind]}
              ?indeterminate=${step.of <= 1}
              value=${(100 * step.done) / step.of}
            ></wa-progress-bar>
            <wa-button size="s" appearance="outlined" @click=${() => this.cancel(kind)}>Cancel</wa-button>
          </div>`
        : nothing,
    );
    return html`<div class="waiting">${rows}</div>`;
  }

  private readonly names = memo((topics: Inventory["topics"]) => topics.map(({ name }) => name));

  /** Which topic is drawn, and whether as it stands. */
  private get choice() {
    const { topics = [], planned = 0 } = this.inventory ?? {};
    const { topic, as } = this.asked.cluster;
    const drawn = this.stands?.drawn?.topic ?? topic;
    const isMended = this.mended?.moves !== undefined || as === "running" || as === "isolated";
    const states = Object.entries({
      current: "current assignment",
      ...(planned > 0 && topics.length > 0 && { planned: "after the pasted plan" }),
      ...(isMended && { running: "moves to satisfy the rule", isolated: "after those moves" }),
    });
    return html`<div class="choice">
      <topic-choice .names=${this.names(topics)} .drawn=${drawn}></topic-choice>
      ${states.length > 1 ? selectField("View", as, states, (as) => this.change({ as: as as Cluster["as"] })) : nothing}
    </div>`;
  }
}

const podsIn = (brokers: Setting["brokers"]): string[] => [...new Set(brokers.flatMap(({ pod }) => pod ?? []))];

/** Sentences that are not broken in the middle if they fit a line. */
const whole = (text: string) => text.split(/(?<=[.!?]) /).map((own) => html`<span>${own}</span> `);

/** How much of all is reached; as long as that is not known, the bar's place stays empty. */
function reachBar(known: Known) {
  const reached = share(known);
  if (!reached) return html`<div class="reach"></div>`;
  const { part, whole } = reached;
  const percent = (100 * part) / Math.max(1, whole);
  return html`<wa-progress-bar
    class="reach"
    value=${percent}
    label="${part} of ${whole} partitions affected"
  ></wa-progress-bar>`;
}
