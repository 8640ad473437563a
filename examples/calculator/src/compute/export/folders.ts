// The folder of one change: its files, and the instructions to run it.
import type { Plan } from "podstripe";
import type { Change } from "../../state/changes.js";
import type { Pace } from "../../state/state.js";
import { savedPlanOf } from "../answers/review.js";
import type { Chain } from "../chain.js";
import { rackOption, type Step } from "../steps/step.js";
import { publishes } from "../chain-risks.js";
import {
  DESCRIBE_QUORUM,
  PUBLISH,
  describeCommand,
  applyCommand,
  reassignCommands,
  topicsCommands,
} from "./commands.js";
import { settingsOf } from "./settings.js";

export interface Folder {
  name: string;
  files: Record<string, string>;
  /** The lines of its part of the README. */
  instructions: string[];
}

export interface FolderOptions {
  pace: Pace;
  withBatches: boolean;
  /** A design has no real brokers, so it gets only its settings. */
  withPlans: boolean;
}

const NAMES: Record<Change["kind"], string> = {
  canary: "canary",
  add: "add-brokers",
  retire: "retire-brokers",
  rebalance: "rebalance",
  create: "create-topics",
  grow: "add-partitions",
  plan: "pasted-plan",
};

/** Messages can quote the user's names, so each is a comment on a single line. */
export const comment = (message: string): string => `# ${message.replaceAll(/[\p{Cc}\s]+/gu, " ")}`;

const fileOf = (plan: Plan): string => `${JSON.stringify(plan)}\n`;
export const indented = (commands: readonly string[]): string[] => ["", ...commands.map((own) => `  ${own}`), ""];

export function folderOf({ steps }: Chain, step: Chain["steps"][number], options: FolderOptions): Folder {
  const at = steps.indexOf(step);
  const name = `${String(at + 1).padStart(String(steps.length).length, "0")}-${NAMES[step.change.kind]}`;
  const settings = settingsOf(step.start);
  const folder: Folder = { name, files: { ...settings }, instructions: preparations(step) };
  const saved = options.withPlans ? savedPlanOf(step) : undefined;
  const commands = settings && publishes(steps, at) ? [PUBLISH] : [];
  if (saved !== undefined) {
    folder.files["plan.json"] = `${saved}\n`;
    commands.push(applyCommand(step.moves && options.pace));
  }
  if (!settings && step.start.rules.length > 0) {
    folder.instructions.push(
      "This folder has no settings, because they cannot express the cluster's rules. Use your own.",
    );
  }
  if (commands.length > 0) folder.instructions.push(...indented([`(cd ${name} && ${commands.join(" && ")})`]));
  else folder.instructions.push("There is no plan to run.", "");
  if (saved !== undefined) addKafkaFiles(folder, step, options);
  if (step.change.kind === "retire") folder.instructions.push(...retirement(step.change.brokers, step));
  return folder;
}

const QUORUM = "the controller quorum";

/** Returns what follows a drain. A broker that is also a controller must keep running. */
function retirement(brokers: readonly number[], { result }: Step): string[] {
  const voters = result?.findings?.find(({ code }) => code === "QUORUM_AT_RISK")?.brokers ?? [];
  const others = brokers.filter((id) => !voters.includes(id)).join(",");
  const lines = [
    "If you used Kafka's tools, also record that the brokers are retiring, so that no later plan fills them:",
    ...indented([`${PUBLISH} --retiring ${brokers.join(",")}`]),
  ];
  if (voters.length > 0)
    lines.push(`Keep the nodes ${voters.join(",")} running until others replace them in the controller quorum.`, "");
  if (others === "") return lines;
  if (result?.overview?.notChecked.some(({ what }) => what === QUORUM)) {
    lines.push(
      "A broker may be a controller too. Keep each one running that this lists as a voter, unless you use ZooKeeper:",
      ...indented([DESCRIBE_QUORUM]),
      `After the last change, stop the others among ${others}, if this lists no partition:`,
    );
    return [...lines, ...indented([describeCommand(others)])];
  }
  const stop = `After the last change, stop the brokers ${others}, if this lists no partition:`;
  return [...lines, stop, ...indented([describeCommand(others)])];
}

function preparations({ start, added = [], leaderCanary }: Step): string[] {
  if (leaderCanary)
    return ["A leader canary needs no plan. Add --leader-canary to podstripe deploy for each new build."];
  if (added.length === 0) return [];
  const brokers = start.brokers.filter(({ id }) => added.includes(id));
  const lines = brokers.map(({ id, rack }) => comment(`node.id=${id}${rack ? `, broker.rack=${rack}` : ""}`));
  return ["First start these brokers:", ...lines];
}

/** Adds the files and the commands for Kafka's own tools. */
function addKafkaFiles({ name, files, instructions }: Folder, step: Step, { pace, withBatches }: FolderOptions): void {
  const { start, plan, moves, placement, result } = step;
  const creation = placement && topicsCommands(placement);
  if (creation) {
    files["kafka-topics.txt"] = creation;
    instructions.push(`Or run the commands in ${name}/kafka-topics.txt.`, "");
  }
  if (!plan || !moves) return;
  files["rollback.json"] = fileOf(moves.rollback);
  // Kafka's tool cannot throttle a move while one of its brokers is down.
  const down = result?.notes?.find(({ code }) => code === "SOURCE_BROKER_DOWN");
  const throttle = down ? null : pace.throttle;
  if (down) instructions.push(comment(down.message));
  if (!withBatches || pace.perBroker === null) {
    instructions.push(
      "Or use Kafka's tools. Elect the leaders once --verify reports that all moves are complete:",
      ...indented(reassignCommands(`${name}/plan.json`, throttle)),
    );
    return;
  }
  const limits = { throttle: pace.throttle, maxMovesPerBroker: pace.perBroker };
  const { batches, findings } = start.batches(plan, { ...limits, ...rackOption(start) });
  const errors = findings.filter(({ severity }) => severity === "error");
  instructions.push(...errors.slice(0, 10).map(({ message }) => comment(`Error: ${message}`)));
  const batchName = (at: number): string =>
    `batches/batch-${String(at + 1).padStart(Math.max(3, String(batches.length).length), "0")}`;
  for (const [at, batch] of batches.entries()) {
    files[`${batchName(at)}.json`] = fileOf(batch.plan);
    files[`${batchName(at)}-rollback.json`] = fileOf(batch.rollback);
  }
  instructions.push(
    `Or use Kafka's tools for the batches in ${name}/batches, in order from 1 to ${batches.length}.`,
    "Run each batch once --verify reports the previous one complete, and elect the leaders last. For the first:",
    ...indented(reassignCommands(`${name}/${batchName(0)}.json`, throttle)),
  );
}
