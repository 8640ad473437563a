// My cluster mode: four steps from pasted input to an exported plan.
import { html, nothing, type TemplateResult } from "lit";
import { membersOf } from "../cluster.js";
import { clusterMap } from "../cluster-map/view.js";
import { refusal } from "../sharing/exported.js";
import type { Headline, Host, Mode } from "../mode.js";
import { sentence, share, type Known } from "../controls/sentence.js";
import { EMPTY, STEPS, taskOf, type Cluster, type State, type Task, type Text } from "../state.js";
import { CreationExport } from "../tasks/creation-export.js";
import { assumedMinIsr, taskForm } from "../tasks/forms.js";
import { exposureHeadline, taskHeadline } from "../tasks/headline.js";
import { taskLayout } from "../tasks/layout.js";
import { taskPicker } from "../tasks/picker.js";
import { clusterSentence, named } from "../tasks/sentences.js";
import { createsPartitions, missingInput, wordsOf } from "../tasks/task.js";
import { counted } from "../controls/words.js";
import { Consent } from "./consent.js";
import { exportStep } from "./export-step.js";
import { clusterLayout } from "./layout.js";
import { loadStep } from "./load-step.js";
import { loadedSelection, settingsKey } from "./loaded-rule.js";
import { PodStep } from "./pod-step.js";
import { Queries } from "./queries.js";
import { ReviewStep } from "./review-step.js";
import { RuleCheck } from "./rule-check.js";
import { isSample } from "./sample-names.js";
import { unpacked } from "./unzip.js";

const NAMES = { load: "Load", review: "Review", export: "Export" };
const NEXT = { pod: "review", review: "export the plan" };
/** The throttle of a newly loaded cluster, in bytes per second. */
const THROTTLE = "50000000";

export class ClusterMode implements Mode {
  private readonly asks: Queries;
  private readonly pod: PodStep;
  private readonly review: ReviewStep;
  private readonly rule: RuleCheck;
  /** The texts that were added last, and the state and the loaded settings before them. */
  private arrived: { texts: readonly Text[]; before: State; settings?: string } | undefined;
  /** What was skipped of the last input. */
  private skipped: { texts: readonly Text[]; notes: string[] } | undefined;
  /** The last sentence, which stays until there is a new one. */
  private said = "";
  private readonly consent = new Consent(() => this.host.requestUpdate());
  private readonly creation: CreationExport;

  constructor(private readonly host: Host) {
    host.adopt(clusterLayout, taskLayout);
    this.asks = new Queries(host);
    this.creation = new CreationExport(host, this.asks.created, this.consent);
    this.pod = new PodStep(host, this.asks);
    this.review = new ReviewStep(host, this.asks);
    this.rule = new RuleCheck(host, this.asks, this.go);
  }

  get queries(): Mode["queries"] {
    return this.asks.all;
  }

  private get cluster(): Cluster {
    return this.host.asked.cluster;
  }

  private get isIsolating(): boolean {
    return taskOf(this.cluster).kind === "isolate";
  }

  /** Adds inputs. They replace the sample, which must never mix with a real cluster. */
  async add(inputs: readonly Text[]): Promise<void> {
    const opened = await Promise.all(inputs.map(unpacked));
    const texts = opened.flatMap((own) => own.texts);
    const known = this.asks.inventory.current;
    const hasSample = this.cluster.texts.some(isSample);
    const { task } = this.cluster;
    const cluster = hasSample ? { ...EMPTY, ...(task && { task: { ...task, brokers: [] } }) } : this.cluster;
    this.arrived = { texts, before: this.host.asked, settings: known && !hasSample ? settingsKey(known) : undefined };
    const plan = { ...cluster.plan, throttle: cluster.plan.throttle || THROTTLE };
    const fresh = cluster.texts.length === 0 ? { broken: [], canary: null, topic: "", plan } : {};
    this.host.become({
      mode: "cluster",
      cluster: { ...cluster, ...fresh, texts: [...cluster.texts, ...texts], step: "load" },
    });
    this.skipped = { texts: this.cluster.texts, notes: opened.flatMap(({ note }) => note ?? []) };
  }

  ask(): void {
    this.asks.ask(this.cluster, this.rule.isChecking);
    if (this.isIsolating) {
      this.rule.keepComparison();
      this.pod.preselect();
    }
    const [arrived, inventory] = [this.arrived, this.asks.inventory.current];
    if (!arrived || !inventory) return;
    this.arrived = undefined;
    // JSON of an unknown kind is not kept as an input.
    const added = inventory.entries.slice(-arrived.texts.length);
    const isUnknown = added.every(({ fault }) => fault?.code === "UNEXPECTED_FORMAT");
    const refused = isUnknown ? arrived.texts.map(refusal).find(Boolean) : undefined;
    if (refused) queueMicrotask(() => this.host.become(arrived.before, refused));
    // New settings replace the selection. A link or a saved file keeps its own.
    const loaded = settingsKey(inventory) !== arrived.settings && loadedSelection(inventory);
    if (loaded && !refused) queueMicrotask(() => this.host.change(loaded));
  }

  /** Whether new input has yet to be read, and may be rejected. */
  get isCheckingInput(): boolean {
    return this.arrived !== undefined && !this.asks.inventory.fault;
  }

  get headline(): Headline {
    const [{ texts, step }, inventory] = [this.cluster, this.asks.inventory.current];
    const { name, ...answer } = this.answer;
    const isSaid = !this.asks.isLoaded || (step === "load" && !this.rule.isShown);
    const about = name ?? (inventory && !isSaid ? clusterSentence(inventory) : "");
    return { ...answer, name: (texts.some(isSample) ? "Sample data. " : "") + about };
  }

  private get answer(): Headline {
    const { inventory, stands, hasPartitions, isLoaded } = this.asks;
    const fault = inventory.fault ?? (this.isIsolating ? stands.fault : undefined);
    if (fault) return { text: fault.message, isFault: true };
    if (this.cluster.texts.length === 0)
      return { text: "Load a cluster to see what a bad build affects, to create topics, or to plan moves." };
    if (!inventory.current) return { text: "Parsing the input." };
    const { entries, brokers, topics } = inventory.current;
    if (entries.every((entry) => entry.fault)) return { text: "None of the input could be parsed." };
    if (!isLoaded) return { text: "No brokers or topics yet. Paste the output of kafka-topics --describe." };
    if (this.rule.isShown) return this.rule.headline;
    const { step, pod, interval } = this.cluster;
    if (step === "load") return { text: clusterSentence(inventory.current) };
    if (!this.isIsolating || missingInput(taskOf(this.cluster), inventory.current) !== undefined) {
      return taskHeadline(this.cluster, inventory.current, this.asks);
    }
    if (!hasPartitions) {
      const members = membersOf(brokers, this.cluster);
      const rule = `Pod ${pod}: ${named(members)}, with interval ${interval}. There are no topics to move.`;
      return { text: members.length > 0 ? rule : "Select the canary brokers." };
    }
    if (!stands.result?.answer) return { text: "Computing the blast radius." };
    const { question: setting, answer } = stands.result;
    const selection = step === "pod" && topics.length > 0 && this.pod.headline;
    if (selection) return { ...selection, name: answer.name };
    const known: Known = { setting, reached: { ...answer.reach, setting }, outages: answer.outages };
    this.said = sentence(known) ?? this.said;
    const compared = exposureHeadline(this.cluster, this.asks, answer.outages);
    return { text: this.said, share: share(known), ...compared, name: answer.name };
  }

  get sharing(): Mode["sharing"] {
    const { redact } = this;
    const hasCard = this.cluster.step === "review" && this.isIsolating && this.asks.hasPartitions;
    return hasCard ? { redact, card: this.review.card(this.said), matrix: this.host.matrix } : { redact };
  }

  render(): TemplateResult {
    const { host, asks, cluster, go } = this;
    const [task, inventory] = [taskOf(cluster), asks.isLoaded ? asks.inventory.answer : undefined];
    const isFilled = inventory !== undefined && missingInput(task, inventory) === undefined;
    let step = inventory ? cluster.step : "load";
    if (step !== "load" && !isFilled) step = "pod";
    const next = STEPS[STEPS.indexOf(step) + 1];
    const isRejected = !this.isIsolating && (asks.created.fault ?? asks.effect.fault) !== undefined;
    const isReady = isFilled && !(step === "pod" && (host.isIncomplete || isRejected));
    return html`<div class="sequence">
      <div class="row steps">
        <ol aria-label="Steps">
          ${STEPS.map(
            (own, at) =>
              html`<li>
                <button
                  aria-current=${own === step ? "step" : nothing}
                  ?disabled=${own !== "load" && (!inventory || (own !== "pod" && !isReady))}
                  @click=${() => go(own)}
                >
                  ${at + 1}. ${own === "pod" ? wordsOf(cluster).step : NAMES[own]}
                </button>
              </li>`,
          )}
        </ol>
        ${step === "pod" ? taskPicker(cluster, this.choose) : nothing}
        ${
          (step === "pod" || step === "review") && next && !(this.rule.isShown && this.rule.isChecking)
            ? html`<button class="button primary" ?disabled=${!isReady} @click=${() => go(next)}>
                Next: ${NEXT[step]}
              </button>`
            : nothing
        }
      </div>
      ${this.warnings} ${this.isIsolating ? this.rule.note : nothing}
      <div class="workspace at-${step} ${inventory ? "loaded" : ""}">
        ${inventory ? clusterMap(host, asks, inventory, step) : nothing} ${this.step(step, isFilled)}
      </div>
    </div>`;
  }

  private readonly go = (step: Cluster["step"]): void => {
    this.host.change({ step });
    if (step === "pod" && this.isIsolating) this.pod.opened();
    scrollTo({ top: 0 });
  };

  private readonly choose = (kind: Task["kind"]): void => {
    this.host.change({ task: { ...taskOf(this.cluster), kind }, as: "current", broken: [], topic: "" });
    this.go("pod");
  };

  private readonly redact = (cluster: Cluster): Promise<Cluster> => this.asks.redacted.fetch(cluster);

  private step(step: Cluster["step"], isFilled: boolean): unknown {
    const { host, asks, cluster } = this;
    const inventory = asks.inventory.answer;
    if (step === "load" || !inventory) {
      const notes = this.skipped?.texts === cluster.texts ? this.skipped.notes : [];
      return html`${asks.isLoaded ? taskPicker(cluster, this.choose) : nothing}
        <div class="below">
          ${this.rule.card} ${notes.map((note) => html`<p class="faint" role="note">${note}</p>`)}
          ${loadStep(host, asks.inventory)}
        </div>`;
    }
    const task = taskOf(cluster);
    if (step === "pod" && !(this.isIsolating && isFilled)) return taskForm(host, asks, inventory);
    if (step === "export" && createsPartitions(task)) return this.creation.render();
    if (step === "pod" && this.rule.isChecking) {
      return html`<div class="side">${this.rule.card} ${assumedMinIsr(host, inventory, asks.stands.fault)}</div>`;
    }
    if (step === "pod") return this.pod.render(inventory);
    return step === "review" ? this.review.render(inventory) : exportStep(host, asks.mended, inventory, this.consent);
  }

  /** Problems with the input, which stay visible in the later steps. */
  private get warnings(): unknown {
    const { entries = [], notes = [], brokers = [], topics = [] } = this.asks.inventory.answer ?? {};
    const { canary, exempt } = this.isIsolating ? this.cluster : EMPTY;
    const outdated = this.asks.inventory.answer?.outdated;
    const violations = this.asks.compliance.answer?.violations ?? 0;
    const rejected = entries.filter(({ fault }) => fault).length;
    const known = new Set(brokers.map(({ id }) => id));
    const unknownBrokers = canary?.filter((id) => !known.has(id)) ?? [];
    const unknownTopics = exempt.topics.filter((name) => !topics.includes(name));
    return [
      outdated && `The loaded settings are out of date, so the page uses the published rule: ${outdated}.`,
      rejected > 0 &&
        `${counted(rejected, "input")} could not be parsed and ${rejected === 1 ? "is" : "are"} ignored. The list of inputs ${this.cluster.step === "load" ? "below" : "in step 1"} says why.`,
      ...(this.asks.usage.answer?.omissions ?? []).map(
        (sign) => `The figures cover only the listed partitions: ${sign}.`,
      ),
      violations > 0 &&
        !this.isIsolating &&
        this.cluster.step !== "load" &&
        `The rule is already broken by ${counted(violations, "partition")}, which Isolate repairs. This task reports only those that it changes.`,
      ...notes.map(
        ({ code, message }) =>
          `${code === "INPUTS_CONFLICT" || code === "RULE_REPLACED" ? "Conflict" : "Note"}: ${message}.`,
      ),
      unknownBrokers.length > 0 && `Selected for the canary pod, but not in the cluster: ${unknownBrokers.join(", ")}.`,
      unknownTopics.length > 0 && `Exempt, but not in the cluster: ${unknownTopics.join(", ")}.`,
    ].map((words) => (words ? html`<p class="warned" role="note">${words}</p>` : nothing));
  }
}
