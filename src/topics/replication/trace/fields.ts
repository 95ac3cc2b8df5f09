import { isRecord } from '../../../support/text/json.js';
import type { ClientRequest } from './event.js';

/** An event field: its JSON Schema, and an equivalent predicate that is much faster. */
export interface Field {
  readonly schema: object;
  readonly isValid: (value: unknown) => boolean;
}

export const name: Field = {
  schema: { type: 'string', minLength: 1 },
  isValid: (value) => typeof value === 'string' && value !== '',
};

export const integer = (minimum: number, description: string): Field => ({
  schema: { type: 'integer', minimum, maximum: Number.MAX_SAFE_INTEGER, description },
  isValid: (value) => Number.isSafeInteger(value) && (value as number) >= minimum,
});

const BALLOT = /^(?:0|[1-9]\d*)(?:$|\..)/s;

export const ballot: Field = {
  schema: {
    description:
      'An integer of any size, which may be in quotes, or a round and its owner such as "5.p1". ' +
      'Use one form throughout a trace.',
    if: { type: 'string' },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: { type: 'string', pattern: '^(0|[1-9][0-9]*)($|\\..)' },
    else: { type: 'integer', minimum: 0 },
  },
  isValid: (value) =>
    typeof value === 'string'
      ? BALLOT.test(value)
      : Number.isInteger(value) && (value as number) >= 0,
};

const command: Field = {
  schema: { type: 'string' },
  isValid: (value) => typeof value === 'string',
};

const REQUEST = {
  client: command,
  sequence: integer(0, 'Starts at 0 or above and increases with each request from the client.'),
  command,
} as const;

export const value: Field = {
  schema: {
    description: 'A command, a client request, or null for a no-op.',
    if: { type: 'object' },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: object(REQUEST),
    else: { if: { type: 'null' }, else: { type: 'string' } },
  },
  isValid: (it) => typeof it === 'string' || it === null || isRequest(it),
};

export const list = (item: Field, description: string): Field => ({
  schema: { type: 'array', items: item.schema, description },
  isValid: (items) => Array.isArray(items) && items.every(item.isValid),
});

type Fields = Readonly<Record<string, Field>>;

export interface FieldShape {
  readonly fields: Fields;
  readonly optional?: readonly string[];
  /** Two optional fields that must appear together. */
  readonly pair?: readonly [string, string];
  readonly description: string;
}

/** The shapes of a protocol's events, keyed by event name. */
export type EventShapes = Readonly<Record<string, EventShape>>;
type EventShape = FieldShape & Pick<Field, 'isValid'> & { readonly optional: readonly string[] };

const NOTE: Field = {
  schema: { description: 'A comment, which the checker ignores.', type: 'string' },
  isValid: command.isValid,
};

/** Adds the fields that all events have. */
export function eventShapes<Kind extends string>(
  own: Readonly<Record<Kind, FieldShape>>,
): EventShapes {
  return Object.fromEntries(
    Object.entries<FieldShape>(own).map(([kind, shape]) => {
      const event: Field = { schema: { const: kind }, isValid: (it) => it === kind };
      const fields = { event, ...shape.fields, note: NOTE };
      const optional = [...(shape.optional ?? []), 'note'];
      return [kind, { ...shape, fields, optional, isValid: objectTest(fields, optional) }];
    }),
  );
}

/** Whether the object has exactly the fields of one of these events. */
export function isEventOf(shapes: EventShapes, it: object): boolean {
  const { event } = it as { readonly event?: unknown };
  if (typeof event !== 'string' || !Object.hasOwn(shapes, event)) return false;
  const { isValid, pair } = shapes[event]!;
  return isValid(it) && (!pair || pair[0] in it === pair[1] in it);
}

/** True for a client request with exactly the three expected fields. */
export const isRequest = objectTest(REQUEST) as (it: unknown) => it is ClientRequest;

/** A test for objects with these fields and no others. */
export function objectTest(fields: Fields, optional: readonly string[] = []): Field['isValid'] {
  const checks = new Map(
    Object.entries(fields).map(([key, { isValid }]) => [
      key,
      { isValid, isRequired: !optional.includes(key) },
    ]),
  );
  return (it) => {
    if (!isRecord(it)) return false;
    let count = optional.length;
    for (const key in it) {
      const check = checks.get(key);
      if (!check?.isValid(it[key])) return false;
      if (check.isRequired) count++;
    }
    return count === checks.size;
  };
}

/** The JSON Schema of an object with these fields and no others. */
export function object(fields: Fields, optional: readonly string[] = []): object {
  return {
    type: 'object',
    properties: Object.fromEntries(
      Object.entries(fields).map(([key, { schema }]) => [key, schema]),
    ),
    required: Object.keys(fields).filter((key) => !optional.includes(key)),
    additionalProperties: false,
  };
}
