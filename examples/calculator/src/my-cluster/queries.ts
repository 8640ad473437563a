// The questions of My cluster mode. Each step asks only for what it shows.
import type { Inventory } from "../analysis/inventory.js";
import { brokersOf } from "../cluster.js";
import { inputsOf, type Host, type Mode } from "../mode.js";
import { RolloutView } from "../controls/rollout-view.js";
import { taskOf, type Cluster, type Task } from "../state.js";
import { createsPartitions, missingInput } from "../tasks/task.js";
import { Query } from "../workers/query.js";
import { keyOf, ownExemptions } from "./exemptions.js";

export class Queries {
  readonly sample: Query<"sample">;
  readonly inventory: Query<"inventory">;
  readonly compliance: Query<"compliance">;
  readonly stands: Query<"stands">;
  readonly drawn: Query<"drawn">;
  readonly judged: Query<"judged">;
  readonly recommended: Query<"recommended">;
  readonly recommendedAt: Query<"recommendedAt">;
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
    this.sample = new Query(engine, "sample", "Generating the sample");
    this.inventory = new Query(engine, "inventory", "Parsing the input");
    this.compliance = new Query(engine, "compliance", "Checking the rule");
    this.stands = new Query(engine, "stands", "Computing the blast radius");
    this.drawn = new Query(engine, "drawn", "Drawing the topic");
    this.judged = new Query(engine, "judged", "Checking the cluster");
    this.recommended = new Query(engine, "recommended", "Finding the best pod");
    this.recommendedAt = new Query(engine, "recommendedAt", "Selecting brokers");
    this.outcome = new Query(engine, "outcome", "Planning the selection");
    this.mended = new Query(engine, "mended", "Planning");
    this.created = new Query(engine, "created", "Placing partitions");
    this.anew = new Query(engine, "anew", "Generating a new assignment");
    this.redacted = new Query(engine, "redacted", "Redacting");
    this.rollout = new RolloutView(host, "rolledOut");
  }

  get all(): Mode["queries"] {
    return [this.sample, this.inventory, this.redacted, ...this.derived];
  }

  private get derived() {
    const choosing = [this.recommended, this.recommendedAt, this.outcome];
    return [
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

  /** Whether the input describes partitions. Until then, only the first step is available. */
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
    if (!inventory || !this.hasPartitions) {
      for (const query of this.derived) query.clear();
      return;
    }
    if (inventory.rules.length > 0) this.compliance.ask(texts, [texts]);
    const { kind } = taskOf(cluster);
    if (kind !== this.kind) for (const query of [this.mended, this.created, this.drawn, this.judged]) query.clear();
    this.kind = kind;
    const rule = ruleInputs(cluster);
    const view = [
      ...rule,
      as,
      ...(as === "running" || as === "isolated" ? [plan.partial, plan.internalTopics] : [0, 0]),
    ];
    if (kind !== "isolate") return this.askForTask(cluster, inventory, view);
    if (step === "pod" && !isChecking && inventory.topics.length > 0) {
      // This step describes the cluster as it is today, whatever Review shows.
      this.stands.ask({ ...cluster, as: "current", broken: [] }, ["today", ...rule]);
      if (brokersOf(inventory.brokers, cluster).some(({ pod }) => pod === cluster.pod)) this.outcome.ask(cluster, rule);
      else this.outcome.clear();
      this.recommend(cluster);
    } else this.stands.ask(cluster, [...view, cluster.broken]);
    if (this.anewFor?.some((input, at) => input !== rule[at])) {
      this.anewFor = undefined;
      this.anew.clear();
    }
    if (step === "review") {
      this.drawn.ask(cluster, [...view, cluster.broken, cluster.topic]);
      this.judged.ask(cluster, view);
      this.rollout.ask(cluster, view);
    }
    const needsRepair = isChecking && this.compliance.current?.holds === false;
    if ((step === "review" || step === "export" || needsRepair) && inventory.topics.length > 0)
      this.mended.ask(cluster, [...rule, plan]);
  }

  private askForTask(cluster: Cluster, inventory: Inventory, view: unknown[]): void {
    const { texts, step, minIsr, broken, plan } = cluster;
    const task = taskOf(cluster);
    if (step === "load" || missingInput(task, inventory) !== undefined) {
      for (const query of [this.mended, this.created]) query.clear();
      return;
    }
    if (createsPartitions(task)) this.created.ask(cluster, [texts, task, minIsr, broken, step === "pod"]);
    else this.mended.ask(cluster, [texts, task, minIsr, plan]);
    if (step !== "review") return;
    this.judged.ask(cluster, view);
    if (!createsPartitions(task)) this.drawn.ask(cluster, [...view, broken, cluster.topic]);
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
