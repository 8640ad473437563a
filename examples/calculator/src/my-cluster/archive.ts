// The exported zip file and its commands. Commands contain only fixed text and numbers.
import { strToU8, zipSync } from "fflate";
import type { OverviewLine } from "podstripe";
import type { Verdict } from "../analysis/verdict.js";

export interface Files {
  plan: string;
  rollback: string;
}

/** The files that `podstripe recommend --write` creates, by name. */
export type Settings = Record<"pods.json" | "podstripe.toml", string>;

export interface Limits {
  /** Bytes per second. */
  throttle: bigint | null;
  /** 0 means no batches. */
  perBroker: number;
  /** Whether the zip's settings must be published first, because the cluster has published others. */
  replacesRule?: boolean;
}

export interface Warnings {
  verdict: Verdict;
  /** The benefit, the cost and the risks of the plan. */
  figures: readonly OverviewLine[];
  /** The planner's note if a broker that holds a moved partition is down. */
  brokersDown?: string;
}

export const SERVER = "--bootstrap-server HOST:9092";
export const PUBLISH = `podstripe publish ${SERVER}`;

const SETTINGS = `
pods.json assigns the brokers to pods, and podstripe.toml sets the canary rule. podstripe reads them when it runs in
this folder, so keep them for later commands, such as audit and deploy. To make the rule bind other operators too,
store it in the cluster:

  ${PUBLISH}
`;

const throttleOf = ({ throttle }: Limits): string => (throttle === null ? "" : ` --throttle ${throttle}`);

const applyCommand = (limits: Limits): string =>
  `podstripe apply plan.json ${SERVER}${throttleOf(limits)}` +
  (limits.perBroker === 0 ? "" : ` --max-moves-per-broker ${limits.perBroker}`);

export const runCommands = (limits: Limits): string =>
  (limits.replacesRule ? `${PUBLISH} &&\n` : "") + applyCommand(limits);

/** The README begins with the verdict on the plan. */
export function archiveOf(
  whole: Files & { settings?: Settings },
  batches: readonly Files[],
  limits: Limits,
  warnings: Warnings,
): Blob {
  const digits = Math.max(3, String(batches.length).length);
  const nameOf = (at: number): string => `batches/batch-${String(at + 1).padStart(digits, "0")}`;
  const files = [
    [
      "README.txt",
      warning(warnings) +
        instructions(batches.length > 0 ? `${nameOf(0)}.json` : "plan.json", limits, warnings) +
        (whole.settings ? SETTINGS : ""),
    ],
    ["plan.json", whole.plan],
    ["rollback.json", whole.rollback],
    ...Object.entries(whole.settings ?? {}),
    ...batches.flatMap(({ plan, rollback }, at) => [
      [`${nameOf(at)}.json`, plan],
      [`${nameOf(at)}-rollback.json`, rollback],
    ]),
  ];
  const entries = Object.fromEntries(files.map(([name = "", text = ""]) => [name, strToU8(text)]));
  return new Blob([zipSync(entries, { level: 1 }) as Uint8Array<ArrayBuffer>], { type: "application/zip" });
}

/** Messages can quote the user's names, so each is a comment on a single line. */
const comment = (message: string): string => `# ${message.replaceAll(/[\p{Cc}\s]+/gu, " ")}\n`;

function warning({ verdict: { sentence, errors, warnings, checked, unmet }, figures }: Warnings): string {
  const lines = [
    ...errors,
    ...warnings.map((message) => `Warning: ${message}`),
    ...(unmet ? [unmet] : []),
    ...figures.map(({ label, text }) => `${label}: ${text}`),
    ...checked.notChecked.map(({ what, needs }) => `Not checked: ${what} (needs ${needs})`),
  ];
  const unchecked = errors.length > 0 ? " Kafka's tool does not check for them." : "";
  const paragraphs = [`${sentence}${unchecked}\n`, lines.map(comment).join("")];
  return `${paragraphs.filter(Boolean).join("\n")}\n`;
}

function instructions(first: string, limits: Limits, { brokersDown }: Warnings): string {
  const tool = (action: string, file: string): string =>
    `  kafka-reassign-partitions.sh ${SERVER} ${action} --reassignment-json-file ${file}`;
  const execute = brokersDown ? "--execute" : `--execute${throttleOf(limits)}`;
  const unthrottled = brokersDown ? `These commands copy without a throttle:\n\n${comment(brokersDown)}\n` : "";
  const publishing = limits.replacesRule
    ? `The cluster has published another rule, so apply rejects this plan until you replace that rule:\n\n  ${PUBLISH}\n\n`
    : "";
  return `Replace HOST:9092 with a broker's address.

${publishing}Apply the plan with podstripe. It checks that the cluster has not changed, asks before it starts, and paces the moves:

  ${applyCommand(limits)}

To undo it, cancel the run if it is unfinished, then apply the rollback that the run wrote:

  podstripe apply plan.json ${SERVER} --cancel
  podstripe apply plan.rollback.json ${SERVER}${throttleOf(limits)}

If the plan isolated partitions, its rollback breaks the rule again, so add --allow-isolation-violations.

Or use Kafka's tool. Run any batches in order, each after --verify reports that the previous one is complete:

${unthrottled}${tool(execute, first)}
${tool("--verify", first)}

To undo it with Kafka's tool, cancel the file that is running, then execute rollback.json or a batch's own rollback:

${tool("--cancel", first)}
${tool(execute, "rollback.json")}
`;
}
