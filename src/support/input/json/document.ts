import { type Invalid, START, toInvalid } from '../diagnostic.js';
import { type FormatName, formatNamed, otherFormat, versionFault } from '../format.js';
import { type Located, locateJson } from './located.js';
import { minimalDocument } from './minimal-documents.js';
import { JsonPositions, startingAt } from './positions.js';
import { parseQuickly } from './quick-json.js';
import { MAX_VALUES } from './size.js';
import { type Validate, validator } from './validate.js';

/** Creates a reader that parses a whole JSON document and validates it against the schema. */
export function documentReader(
  format: FormatName,
  schema: object,
  maxValues = MAX_VALUES,
): (bytes: Uint8Array) => Located | Invalid {
  const validate = formatValidator(format, schema);
  return (bytes) => {
    const json = locateJson(bytes, START, { maxValues });
    if (json.kind === 'value') {
      const fault = validate(json);
      return fault ? toInvalid(fault) : json;
    }
    if (json.diagnostic.code !== 'format.too-deep') return json;

    // A proof's statements may nest deeply, so depth alone does not make a document invalid.
    const positions = new JsonPositions(bytes, startingAt(START));
    const deep: Located = {
      kind: 'value',
      value: parseQuickly(bytes, maxValues),
      at: (path) => positions.at(path),
    };
    return deep.value !== undefined && isValid(deep, validate) ? deep : json;
  };
}

/** Treats a value that overflows the validator's stack as invalid. */
function isValid(value: Located, validate: Validate): boolean {
  try {
    return validate(value) === undefined;
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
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
