import { once } from '../../collections/lazy.js';
import { type Invalid, type Position, toInvalid } from '../diagnostic.js';
import { type FormatName, formatNamed, otherFormat, versionFault } from '../format.js';
import { type Located, locateJson, pointerOf } from './located.js';
import { minimalDocument } from './minimal-documents.js';
import { parseQuickly } from './quick-json.js';
import { type Validate, validator } from './validate.js';

/** Creates a reader that parses a whole JSON document and validates it against the schema. */
export function documentReader(
  format: FormatName,
  schema: object,
): (bytes: Uint8Array) => Located | Invalid {
  const validate = formatValidator(format, schema);
  return (bytes) => {
    const value = parseQuickly(bytes, bytes.length);
    const quick: Located = { kind: 'value', value, at: positionsIn(bytes) };
    if (value !== undefined && isValid(quick, validate)) return quick;
    const json = locateJson(bytes, START);
    if (json.kind === 'invalid') return json;
    const fault = validate(json);
    return fault ? toInvalid(fault) : json;
  };
}

const START: Position = { line: 1, column: 1 };

/** Treats a value that overflows the validator's stack as invalid. `locateJson` finds the cause. */
function isValid(value: Located, validate: Validate): boolean {
  try {
    return validate(value) === undefined;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/**
 * Computes positions lazily, as they are rarely needed. Very large documents get only a pointer.
 */
function positionsIn(bytes: Uint8Array): Located['at'] {
  const located = once(() => locateJson(bytes, START));
  return (path) => {
    const json = located();
    if (json.kind === 'value') return json.at(path);
    return { ...START, pointer: pointerOf(path) };
  };
}

/** Validates a document or stream header: first its format and version, then its schema. */
export function formatValidator(expected: FormatName, schema: object): Validate {
  const validate = validator(
    schema,
    `run "sameview schema ${expected}" to see the schema`,
    minimalDocument(expected),
  );
  return (json) => {
    const { format, version } = (json.value ?? {}) as { format?: unknown; version?: unknown };
    const found = formatNamed(format);
    if (found !== undefined && found !== expected)
      return otherFormat(found, expected, json.at(['format']));
    const isVersion = found !== undefined && typeof version === 'number';
    return (
      (isVersion ? versionFault(expected, version, json.at(['version'])) : undefined) ??
      validate(json)
    );
  };
}
