// My cluster mode: a task, and its four steps from pasted input to an exported plan.
import { html, nothing, type TemplateResult } from "lit";
import { membersOf } from "../cluster.js";
import { BrokerPicture } from "./broker-picture.js";
import { refusal } from "../sharing/exported.js";
import { faultHeadline, type Headline, type Host, type Mode } from "../mode.js";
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
import { DesignedRule } from "./designed-rule.js";
import { exportStep } from "./export-step.js";
import { clusterLayout } from "./layout.js";
import { loadStep } from "./load-step.js";
import { loadedRule, settingsKey } from "./loaded-rule.js";
import { PodStep } from "./pod-step.js";
import { Queries } from "./queries.js";
import { ReviewStep } from "./review-step.js";
import { RuleBar } from "./rule-bar.js";
import { RuleCheck } from "./rule-check.js";
import { isSample } from "./sample-names.js";
import { unpacked } from "./unzip.js";

const NAMES = { load: "Load", review: "Review", export: "Export" };
/** The throttle of a newly loaded cluster, in bytes per second. */
const THROTTLE = "50000000";

export class ClusterMode implements Mode {
  private readonly asks: Queries;
  private readonly pod: PodStep;
  private readonly review: ReviewStep;
  private readonly rule: RuleCheck;
  private readonly bar: RuleBar;
  private readonly designed: DesignedRule;
  /** The texts that were added last, and the state and the loaded settings before them. */
  private arrived: { texts: readonly Text[]; before: State; settings?: string } | undefined;
  /** What was skipped of the last input. */
  private skipped: { texts: readonly Text[]; notes: string[] } | undefined;
  /** The last sentence, which stays until there is a new one. */
  private said = "";
  private readonly consent = new Consent(() => this.host.requestUpdate());
  private readonly creation: CreationExport;
  private readonly picture: BrokerPicture;

  constructor(private readonly host: Host) {
    host.adopt(clusterLayout, taskLayout);
    this.asks = new Queries(host);
    this.creation = new CreationExport(host, this.asks.created, this.consent);
    this.picture = new BrokerPicture(host, this.asks);
    this.pod = new PodStep(host, this.asks);
    this.review = new ReviewStep(host, this.asks);
    this.rule = new RuleCheck(host, this.asks, this.go);
    this.bar = new RuleBar(host, this.rule.stopComparing);
    this.designed = new DesignedRule(host, this.asks.designedPod);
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
    const task = this.chosen && { ...taskOf(this.cluster), ...(hasSample && { brokers: [] }) };
    const cluster = { ...(hasSample ? EMPTY : this.cluster), ...(task && { task }) };
    this.arrived = { texts, before: this.host.asked, settings: known && !hasSample ? settingsKey(known) : undefined };
    const plan = { ...cluster.plan, throttle: cluster.plan.throttle || THROTTLE };
    const fresh: Partial<Cluster> = cluster.texts.length === 0 ? { broken: [], canary: null, topic: "", plan } : {};
    let { designed } = this.host;
    if (cluster.texts.length === 0) {
      // A pod without brokers is that of a design, even after a reload. One that was tried on a sample gets new brokers.
      if (cluster.canary?.length === 0) designed = { ...this.host.asked.design, interval: cluster.interval };
      designed &&= { ...designed };
      if (designed) Object.assign(fresh, { canary: [], interval: designed.interval });
    }
    this.host.become({
      mode: "cluster",
      cluster: { ...cluster, ...fresh, texts: [...cluster.texts, ...texts], step: "load" },
    });
    this.host.designed = designed;
    this.skipped = { texts: this.cluster.texts, notes: opened.flatMap(({ note }) => note ?? []) };
  }

  ask(): void {
    this.asks.ask(this.cluster, this.rule.isChecking);
    // New input may still replace the selection with its own rule.
    if (this.isIsolating && !this.arrived) {
      this.rule.keepComparison();
      this.pod.preselect();
    }
    const [arrived, inventory] = [this.arrived, this.asks.inventory.current];
    if (inventory && !arrived && this.asks.isLoaded) this.designed.complete(inventory);
    if (!arrived || !inventory) return;
    this.arrived = undefined;
    // JSON of an unknown kind is not kept as an input.
    const added = inventory.entries.slice(-arrived.texts.length);
    const isUnknown = added.every(({ fault }) => fault?.code === "UNEXPECTED_FORMAT");
    const refused = isUnknown ? arrived.texts.map(refusal).find(Boolean) : undefined;
    if (refused) queueMicrotask(() => this.host.become(arrived.before, refused));
    // New settings replace the selection. A link or a saved file keeps its own.
    const loaded = settingsKey(inventory) !== arrived.settings && loadedRule(inventory);
    // Otherwise, the update lets a designed rule get its pod.
    if (!refused) queueMicrotask(() => (loaded ? this.host.change(loaded) : this.host.requestUpdate()));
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
    if (inventory.fault) return { text: inventory.fault.message };
    if (this.isIsolating && stands.fault) return { text: "", fault: faultHeadline(stands.fault) };
    if (this.cluster.texts.length === 0)
      return { text: "Load a cluster to see what a bad build affects, to create topics, or to plan moves." };
    if (!inventory.current) return { text: "Parsing the input." };
    const { entries, brokers, topics } = inventory.current;
    if (entries.every((entry) => entry.fault)) return { text: "None of the input could be parsed." };
    if (!isLoaded) return { text: "No brokers or topics yet. Paste the output of kafka-topics --describe." };
    if (this.rule.isShown) return this.rule.headline;
    const { step, pod, interval } = this.cluster;
    if (step === "load") return { text: clusterSentence(inventory.current) };
    if (this.host.engine.waitsFor("designedPod")) return { text: "Selecting brokers for the designed pod." };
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

  /** Undefined until the user chooses. Links of the time before tasks are about isolating. */
  private get chosen(): Task["kind"] | undefined {
    const { task, step } = this.cluster;
    return task?.kind ?? (step === "load" ? undefined : "isolate");
  }

  get navigation(): unknown {
    return this.chosen ? taskPicker(this.chosen, this.choose) : nothing;
  }

  render(): TemplateResult {
    const { asks, cluster } = this;
    const inventory = asks.isLoaded ? asks.inventory.answer : undefined;
    const isFilled = inventory !== undefined && missingInput(taskOf(cluster), inventory) === undefined;
    let step = inventory ? cluster.step : "load";
    if (step !== "load" && !isFilled) step = "pod";
    const isRuleForm = this.isIsolating && step === "pod" && isFilled && !this.rule.isChecking;
    const wrong = asks.created.fault ?? asks.effect.fault ?? (this.isIsolating ? asks.stands.fault : undefined);
    const map = inventory ? this.picture.render(inventory, step) : nothing;
    return html`<div class="sequence">
      ${this.chosen ? this.steps(step, isFilled) : taskPicker(undefined, this.choose)}
      ${inventory ? this.bar.render(inventory, isRuleForm, wrong) : nothing} ${this.warnings}
      <div class="workspace at-${step}">
        ${step === "review" && inventory ? this.review.render(inventory, map) : [this.step(step, isFilled), map]}
      </div>
    </div>`;
  }

  private steps(step: Cluster["step"], isFilled: boolean): TemplateResult {
    const { host, asks, cluster, go } = this;
    const isRejected = !this.isIsolating && (asks.created.fault ?? asks.effect.fault) !== undefined;
    const isReady = isFilled && !(step === "pod" && (host.isIncomplete || isRejected));
    const isEnabled = (own: Cluster["step"]): boolean =>
      own === "load" || (asks.isLoaded && (own === "pod" || isReady));
    const nameOf = (own: Cluster["step"]): string => (own === "pod" ? wordsOf(cluster).step : NAMES[own]);
    const item = (own: Cluster["step"], at: number): TemplateResult =>
      html`<li>
        <button aria-current=${own === step ? "step" : nothing} ?disabled=${!isEnabled(own)} @click=${() => go(own)}>
          ${at + 1}. ${nameOf(own)}
        </button>
      </li>`;
    const next = STEPS[STEPS.indexOf(step) + 1];
    // The check of a loaded rule has its own buttons.
    const hasNext = next && asks.isLoaded && !(this.isIsolating && this.rule.isShown && this.rule.isChecking);
    return html`<div class="row steps">
      <ol aria-label="Steps">
        ${STEPS.map(item)}
      </ol>
      ${
        hasNext
          ? html`<button class="button primary" ?disabled=${!isEnabled(next)} @click=${() => go(next)}>
              Next: ${next === "export" ? "export the plan" : nameOf(next).toLowerCase()}
            </button>`
          : nothing
      }
    </div>`;
  }

  private readonly go = (step: Cluster["step"]): void => {
    this.host.change({ step, task: taskOf(this.cluster) });
    this.bar.isOpen = false;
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
      return html`<div class="inputs">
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
    return exportStep(host, asks.mended, inventory, this.consent);
  }

  /** Problems with the input, which stay visible in the later steps. */
  private get warnings(): unknown {
    const { entries = [], notes = [], brokers = [], topics = [] } = this.asks.inventory.answer ?? {};
    const { canary, exempt } = this.cluster;
    const outdated = this.asks.inventory.answer?.outdated;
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
      ...notes.map(
        ({ code, message }) =>
          `${code === "INPUTS_CONFLICT" || code === "RULE_REPLACED" ? "Conflict" : "Note"}: ${message}.`,
      ),
      unknownBrokers.length > 0 && `Selected for the canary pod, but not in the cluster: ${unknownBrokers.join(", ")}.`,
      unknownTopics.length > 0 && `Exempt, but not in the cluster: ${unknownTopics.join(", ")}.`,
    ].map((words) => (words ? html`<p class="warned" role="note">${words}</p>` : nothing));
  }
}
