// The commands of an export, for a POSIX shell. Apart from quoted names, they contain only fixed text and numbers.
import { PlacementError, toReplicaAssignment, type PlacedTopic, type Placement } from "podstripe";
import type { Pace } from "../../state/state.js";

const SERVER = "--bootstrap-server HOST:9092";
export const PUBLISH = `podstripe publish ${SERVER}`;

export const DESCRIBE_QUORUM = `kafka-metadata-quorum.sh ${SERVER} describe --status`;

const ELECT = `kafka-leader-election.sh ${SERVER} --election-type preferred --all-topic-partitions`;

export const describeCommand = (brokerIds: string): string =>
  `kafka-log-dirs.sh ${SERVER} --describe --broker-list ${brokerIds}`;

const throttleOption = (throttle: number | null): string => (throttle === null ? "" : ` --throttle ${throttle}`);

/** A plan that only creates partitions has no pace. */
export function applyCommand(pace?: Pace): string {
  const limit = pace?.perBroker ? ` --max-moves-per-broker ${pace.perBroker}` : "";
  return `podstripe apply plan.json ${SERVER}${throttleOption(pace?.throttle ?? null)}${limit}`;
}

export const undoCommands = ({ throttle }: Pace): string[] => [
  `podstripe apply plan.json ${SERVER} --cancel`,
  `podstripe apply plan.rollback.json ${SERVER}${throttleOption(throttle)}`,
];

const reassign = (action: string, file: string): string =>
  `kafka-reassign-partitions.sh ${SERVER} ${action} --reassignment-json-file ${file}`;

export const reassignCommands = (file: string, throttle: number | null): string[] => [
  reassign(`--execute${throttleOption(throttle)}`, file),
  reassign("--verify", file),
  ELECT,
];

export const reassignUndoCommands = ({ throttle }: Pace): string[] => [
  reassign("--cancel", "plan.json"),
  ...reassignCommands("rollback.json", throttle),
];

const quoted = (word: string): string => (/^\w[\w.,:=-]*$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

/** The tool would take a separate value that starts with a hyphen for another option. */
const option = (name: string, value: string): string => `--${name}${value.startsWith("-") ? "=" : " "}${quoted(value)}`;

/** Returns undefined if kafka-topics cannot express the placement, as when a topic has mixed replication factors. */
export function topicsCommands(placement: Placement): string | undefined {
  // The command has the configs, and the page has asked about any error.
  const commandOf = ({ name, startPartition, replicas, configs = {} }: PlacedTopic): string =>
    [
      `kafka-topics.sh ${SERVER} ${startPartition === 0 ? "--create" : "--alter"}`,
      option("topic", name),
      ...(startPartition === 0 ? [] : [`--partitions ${startPartition + replicas.length}`]),
      ...Object.entries(configs).map(([key, value]) => option("config", `${key}=${value}`)),
      option("replica-assignment", toReplicaAssignment(placement, name, { allowErrors: true })),
    ].join(" ");
  try {
    return `${(placement.topics as PlacedTopic[]).map(commandOf).join(" &&\n")}\n`;
  } catch (fault) {
    if (fault instanceof PlacementError && fault.code !== "INTERNAL_ERROR") return undefined;
    throw fault;
  }
}
