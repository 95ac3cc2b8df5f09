import { once } from '../collections/lazy.js';
import { type Invalid, type Position, refused } from './diagnostic.js';
import { type FormatName, formatCalled, otherFormat, versionFault } from './format.js';
import { type Located, locateJson, pointerOf } from './located.js';
import { parseQuickly } from './quick-json.js';
import { type Validate, validator } from './validate.js';

/** Reads JSON documents of one format, all of each: a value that the schema allows. */
export function documentReader(
  format: FormatName,
  schema: object,
): (bytes: Uint8Array) => Located | Invalid {
  const validate = formatValidator(format, schema);
  return (bytes) => {
    const value = parseQuickly(bytes, bytes.length);
    const quick: Located = { kind: 'value', value, at: placesIn(bytes) };
    if (value !== undefined && isValid(quick, validate)) return quick;
    const json = locateJson(bytes, START);
    if (json.kind === 'invalid') return json;
    const fault = validate(json);
    return fault ? refused(fault) : json;
  };
}

const START: Position = { line: 1, column: 1 };

/** A value that is nested too deep for the schema is none; `locateJson` says where. */
function isValid(value: Located, validate: Validate): boolean {
  try {
    return validate(value) === undefined;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** Few documents need their places, and of very large ones only the JSON pointer is known. */
function placesIn(bytes: Uint8Array): Located['at'] {
  const located = once(() => locateJson(bytes, START));
  return (path) => {
    const json = located();
    if (json.kind === 'value') return json.at(path);
    return { ...START, pointer: pointerOf(path) };
  };
}

/**
 * Checks a document, or the header of a stream: first that it is in this format, in a version that
 * is known, and then that the schema allows it.
 */
export function formatValidator(expected: FormatName, schema: object): Validate {
  const validate = validator(schema, `"sameview schema ${expected}" prints the schema`);
  return (json) => {
    const { format, version } = (json.value ?? {}) as { format?: unknown; version?: unknown };
    const found = formatCalled(format);
    if (found !== undefined && found !== expected)
      return otherFormat(found, expected, json.at(['format']));
    const isVersion = found !== undefined && typeof version === 'number';
    return (
      (isVersion ? versionFault(expected, version, json.at(['version'])) : undefined) ??
      validate(json)
    );
  };
}
