// Formats sizes for people.

const UNITS = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
const rounded = new Intl.NumberFormat("en", { maximumSignificantDigits: 3 });

/** Formats a decimal number of bytes, such as "2.82 MB". */
export function sizeOf(bytes: string | bigint): string {
  const power = Math.floor((String(bytes).length - 1) / 3);
  return `${rounded.format(Number(bytes) / 1000 ** power)} ${UNITS[power]}`;
}
