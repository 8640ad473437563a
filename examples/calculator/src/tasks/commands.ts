// The kafka-topics commands for a placement, for a POSIX shell.
import type { PlacedTopic } from "podstripe";
import { SERVER } from "../my-cluster/archive.js";

const quoted = (word: string): string => (/^\w[\w.,:=-]*$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`);

/** The tool would take a separate value that starts with a hyphen for another option. */
const option = (name: string, value: string): string => `--${name}${value.startsWith("-") ? "=" : " "}${quoted(value)}`;

/** `assignment` covers the whole topic, including any partitions that it already has. */
export function topicsCommand(
  { name, startPartition, replicas, configs = {} }: PlacedTopic,
  assignment: string,
): string {
  const isNew = startPartition === 0;
  return [
    `kafka-topics.sh ${SERVER} ${isNew ? "--create" : "--alter"}`,
    option("topic", name),
    ...(isNew ? [] : [`--partitions ${startPartition + replicas.length}`]),
    ...Object.entries(configs).map(([key, value]) => option("config", `${key}=${value}`)),
    option("replica-assignment", assignment),
  ].join(" ");
}
