// Converts the texts of a state, wherever they are in it.

/** Returns a copy of plain data. `replace` returns the replacement of a value, or undefined to look inside it. */
export async function replaced(
  value: unknown,
  replace: (own: unknown, name: string) => unknown,
  name = "",
): Promise<unknown> {
  const own = await replace(value, name);
  if (own !== undefined) return own;
  if (typeof value !== "object" || value === null || value instanceof File) return value;
  if (Array.isArray(value)) return Promise.all(value.map((item) => replaced(item, replace, name)));
  const entries = Object.entries(value).map(async ([key, item]) => [key, await replaced(item, replace, key)]);
  return Object.fromEntries(await Promise.all(entries));
}
