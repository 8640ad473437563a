// The questions of My cluster mode. Each step asks only for what it shows.
import { memo } from "podstripe-elements/data";
import { brokersOf } from "../cluster.js";
import { inputsOf, type Host, type Mode } from "../mode.js";
import { RolloutView } from "../controls/rollout-view.js";
import { taskOf, type Cluster, type Task } from "../state.js";
import { createsPartitions, missingInput } from "../tasks/task.js";
import { Query } from "../workers/query.js";
import { keyOf, ownExemptions } from "./exemptions.js";
import { withMoves } from "./topic-row.js";

export class Queries {
  readonly inventory: Query<"inventory">;
  readonly usage: Query<"usage">;
  readonly effect: Query<"effect">;
  readonly compliance: Query<"compliance">;
  readonly stands: Query<"stands">;
  readonly drawn: Query<"drawn">;
  readonly judged: Query<"judged">;
  readonly recommended: Query<"recommended">;
  readonly recommendedAt: Query<"recommendedAt">;
  readonly designedPod: Query<"designedPod">;
  readonly outcome: Query<"outcome">;
  readonly mended: Query<"mended">;
  readonly created: Query<"created">;
  readonly anew: Query<"anew">;
  readonly redacted: Query<"redacted">;
  readonly rollout: RolloutView;
  /** The inputs for which the user asked for a new assignment. */
  private anewFor: unknown[] | undefined;
  /** The task that the answers belong to. */
  private kind: Task["kind"] = "isolate";

  constructor(private readonly host: Host) {
    const { engine } = host;
    this.inventory = new Query(engine, "inventory", "Parsing the input");
    this.usage = new Query(engine, "usage", "Adding up the load");
    this.effect = new Query(engine, "effect", "Finding the moves");
    this.compliance = new Query(engine, "compliance", "Checking the rule");
    this.stands = new Query(engine, "stands", "Computing the blast radius");
    this.drawn = new Query(engine, "drawn", "Drawing the topic");
    this.judged = new Query(engine, "judged", "Checking the cluster");
    this.recommended = new Query(engine, "recommended", "Finding the best pod");
    this.recommendedAt = new Query(engine, "recommendedAt", "Selecting brokers");
    this.designedPod = new Query(engine, "designedPod", "Selecting brokers");
    this.outcome = new Query(engine, "outcome", "Planning the selection");
    this.mended = new Query(engine, "mended", "Planning");
    this.created = new Query(engine, "created", "Placing partitions");
    this.anew = new Query(engine, "anew", "Generating a new assignment");
    this.redacted = new Query(engine, "redacted", "Redacting");
    this.rollout = new RolloutView(host, "rolledOut");
  }

  get all(): Mode["queries"] {
    return [this.inventory, this.redacted, ...this.derived];
  }

  private get derived() {
    const choosing = [this.recommended, this.recommendedAt, this.designedPod, this.outcome];
    return [
      this.usage,
      this.effect,
      this.compliance,
      this.stands,
      ...choosing,
      this.drawn,
      this.judged,
      this.mended,
      this.created,
      this.anew,
      this.rollout.query,
    ];
  }

  /** Whether the input describes a cluster. Until then, only the first step is available. */
  get isLoaded(): boolean {
    return this.hasPartitions || Boolean(this.inventory.answer?.brokers.length);
  }

  get hasPartitions(): boolean {
    const { topics = [], planned = 0 } = this.inventory.answer ?? {};
    return topics.length > 0 || planned > 0;
  }

  /** `isChecking` is whether the page checks the loaded rule, in place of choosing a pod. */
  ask(cluster: Cluster, isChecking: boolean): void {
    const { texts, step, as, plan } = cluster;
    if (texts.length === 0) this.inventory.clear();
    else this.inventory.ask(texts, [texts]);
    const inventory = this.inventory.current;
    if (!inventory || !this.isLoaded) {
      for (const query of this.derived) query.clear();
      return;
    }
    this.usage.ask(texts, [texts]);
    if (inventory.rules.length > 0 && inventory.topics.length > 0) this.compliance.ask(texts, [texts]);
    const { kind } = taskOf(cluster);
    const isMissing = missingInput(taskOf(cluster), inventory) !== undefined;
    if (kind !== this.kind || isMissing) {
      for (const query of [this.effect, this.mended, this.created, this.drawn, this.judged]) query.clear();
    }
    this.kind = kind;
    if (isMissing) return;
    const rule = ruleInputs(cluster);
    const view = [
      ...rule,
      as,
      ...(as === "running" || as === "isolated" ? [plan.partial, plan.internalTopics] : [0, 0]),
    ];
    const hasPod = brokersOf(inventory.brokers, cluster).some(({ pod }) => pod === cluster.pod);
    const hasMoves = kind === "isolate" ? hasPod : !createsPartitions(taskOf(cluster));
    if (hasMoves && step !== "load") this.effect.ask(cluster, [...rule, plan.partial, plan.internalTopics]);
    else this.effect.clear();
    if (kind !== "isolate") return this.askForTask(cluster, rule, view);
    if (step === "pod" && !isChecking && inventory.listsTopics) {
      // This step describes the cluster as it is today, whatever Review shows.
      this.stands.ask({ ...cluster, as: "current", broken: [] }, ["today", ...rule]);
      if (hasPod) this.outcome.ask(cluster, rule);
      else this.outcome.clear();
      this.recommend(cluster);
    } else this.stands.ask(cluster, [...view, cluster.broken]);
    if (this.anewFor?.some((input, at) => input !== rule[at])) {
      this.anewFor = undefined;
      this.anew.clear();
    }
    if (step === "review" && this.hasPartitions) {
      this.draw(cluster, view);
      this.judged.ask(cluster, view);
      this.rollout.ask(cluster, view);
    }
    const needsRepair = isChecking && this.compliance.current?.holds === false;
    if ((step === "review" || step === "export" || needsRepair) && inventory.listsTopics)
      this.mended.ask(cluster, [...rule, plan, step]);
  }

  private askForTask(cluster: Cluster, rule: unknown[], view: unknown[]): void {
    const { step, broken, plan } = cluster;
    const task = taskOf(cluster);
    if (step === "load") return;
    if (createsPartitions(task)) this.created.ask(cluster, [...rule, broken, step === "export"]);
    else this.mended.ask(cluster, [...rule, plan, step]);
    if (step !== "review" || !this.hasPartitions || createsPartitions(task)) return;
    this.judged.ask(cluster, view);
    this.draw(cluster, view);
  }

  private readonly ranked = memo(withMoves);

  /** Draws the selected topic, or else the first of the table: one with an outage, or with the most moves. */
  private draw(cluster: Cluster, view: unknown[]): void {
    const rows = this.ranked(this.judged.answer?.rows, this.mended.answer?.moves?.topics);
    const row = rows.find(({ name }) => name === cluster.topic) ?? rows.find(({ partitions }) => partitions > 0);
    const topic = row?.name ?? cluster.topic;
    this.drawn.ask({ ...cluster, topic }, [...view, cluster.broken, topic]);
  }

  private recommend(cluster: Cluster): void {
    const { texts, pod, minIsr, maxExposure } = cluster;
    const [own, { result }] = [ownExemptions(cluster), this.recommended];
    // Selecting a choice adopts the default exemptions, which needs no new search.
    const defaults = result && !ownExemptions(result.question) ? keyOf(result.answer.exempt) : undefined;
    const exempt = own && keyOf(own) !== defaults ? keyOf(own) : "default";
    this.recommended.ask(cluster, [texts, pod, minIsr, maxExposure, exempt]);
  }

  generate(): void {
    const { cluster } = this.host.asked;
    this.anewFor = ruleInputs(cluster);
    this.anew.ask(cluster, this.anewFor);
  }
}

const ruleInputs = (cluster: Cluster): unknown[] =>
  inputsOf(cluster, "broken", "maxExposure", "topic", "as", "plan", "step");
