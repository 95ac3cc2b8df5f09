/** A JSON Schema for values of type `T`. The field `allows` exists only at compile time. */
export interface SchemaOf<T> {
  readonly [keyword: string]: unknown;
  readonly allows?: T;
}

/** The type of the values that a schema allows. */
export type Infer<S> = S extends SchemaOf<infer T> ? T : never;

/** An optional field. Null is equivalent to omitting it. */
export type Optional<T> = T | null | undefined;

export const anything: SchemaOf<unknown> = {};
export const text: SchemaOf<string> = { type: 'string' };
export const object: SchemaOf<object> = { type: 'object' };
export const microseconds: SchemaOf<number> = { type: 'integer', minimum: 0 };

export function list<T>(items: SchemaOf<T>): SchemaOf<readonly T[]> {
  return { type: 'array', items };
}

/** An object with any keys. */
export function dictionary<T>(values: SchemaOf<T>): SchemaOf<Readonly<Record<string, T>>> {
  return { type: 'object', additionalProperties: values };
}

/**
 * An object with these fields. Optional fields may be omitted or null, because OpenTelemetry treats
 * the two alike and Jaeger writes null for an empty list. Unknown fields are ignored.
 */
export function record<R extends object, O extends object = object>(
  required: R,
  optional?: O,
): SchemaOf<{ [K in keyof R]: Infer<R[K]> } & { [K in keyof O]?: Optional<Infer<O[K]>> }> {
  const nullable = Object.entries(optional ?? {}).map(([name, schema]) => [
    name,
    { anyOf: [schema, { type: 'null' }] },
  ]);
  const properties = { ...required, ...Object.fromEntries(nullable) };
  return { type: 'object', properties, required: Object.keys(required) };
}
