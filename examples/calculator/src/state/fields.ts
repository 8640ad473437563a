// The schemas that several parts of the state share. They check types, and podstripe checks the values.
import * as v from "valibot";

/** A field that may be absent, and is then null. */
export const orNull = <Schema extends v.GenericSchema>(schema: Schema): v.NullishSchema<Schema, null> =>
  v.nullish(schema, null);

export const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const Ids = v.array(v.number());
export const TextField = v.union([v.string(), v.file()]);

export const Exempt = v.object({
  topics: v.nullish(v.array(v.string()), []),
  prefixes: v.nullish(v.array(v.string()), []),
  internal: v.nullish(v.boolean(), false),
});
export type Exempt = v.InferOutput<typeof Exempt>;

/** Throws an error that names the first invalid field. */
export function checked<Schema extends v.GenericSchema>(schema: Schema, value: unknown): v.InferOutput<Schema> {
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  throw new Error(`invalid value for ${v.getDotPath(issue) ?? "the state"}: ${issue.received.slice(0, 60)}`);
}
