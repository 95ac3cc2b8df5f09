import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect } from 'vitest';

/**
 * Returns an assertion that a result matches its published schema, that the schema declares each of
 * its fields, and that the schema would also accept the new fields of a later release.
 */
export function resultChecker(schema: object): (result: unknown) => void {
  const ajv = new Ajv2020({ strict: true, strictRequired: false, allowUnionTypes: true });
  const published = ajv.compile(schema);
  const closed = ajv.compile(
    withObjects(schema, (it) =>
      'type' in it && it.type === 'object' && 'properties' in it
        ? { ...it, additionalProperties: false }
        : it,
    ) as object,
  );
  return (result) => {
    closed(result);
    expect(closed.errors ?? []).toEqual([]);
    published(withObjects(result, (it) => ({ ...it, addedLater: true })));
    expect(published.errors ?? []).toEqual([]);
  };
}

/** A copy of JSON data in which every object, at any depth, has been changed. */
function withObjects(data: unknown, change: (object: object) => object): unknown {
  return JSON.parse(JSON.stringify(data), (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value) ? change(value) : value,
  );
}
