// The configs of a new topic, as the user types them.

/** The properties of clients and servers. No topic has them, and their values may be secrets or hosts. */
const NOT_FOR_TOPICS = /^(sasl|ssl|security|bootstrap)[._]|password|secret|token|credential|jaas|user\.info/i;

/** Reads lines of `name=value`. Blank lines and comments are skipped, as in a properties file. */
export function configsOf(text: string): Record<string, string> {
  const configs = new Map<string, string>();
  for (const [at, line] of text.split(/\r\n?|\n/).entries()) {
    if (/^\s*(#|$)/.test(line)) continue;
    const [, name, value = ""] = /^\s*([^\s=]+)\s*=(.*)$/.exec(line) ?? [];
    if (name === undefined) throw new Error(`line ${at + 1} of the configs is not name=value`);
    if (NOT_FOR_TOPICS.test(name)) throw new Error(`line ${at + 1} of the configs is for a client, not for a topic`);
    if (configs.has(name)) throw new Error(`the config ${name} is given twice`);
    configs.set(name, value.trim());
  }
  return Object.fromEntries(configs);
}

/** Returns only the configs of a text, so that nothing else is stored or shared. Throws if a line is none. */
export const keptConfigs = (text: string): string =>
  Object.entries(configsOf(text))
    .map(([name, value]) => `${name}=${value}`)
    .join("\n");
