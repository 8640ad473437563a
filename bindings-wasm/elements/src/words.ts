// Numbers, as all of the page says them.

const number = new Intl.NumberFormat("en");

/** "10,000". */
export const count = (value: number): string => number.format(value);

/** "1 broker", "10,000 brokers". */
export const counted = (value: number, one: string, more = `${one}s`): string =>
  `${count(value)} ${value === 1 ? one : more}`;

/** "10000 brokers", as core writes it. */
export const plainCounted = (value: number, noun: string): string => `${value} ${noun}${value === 1 ? "" : "s"}`;

/** Do not pass text that may start with a name, such as a topic's. */
export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
