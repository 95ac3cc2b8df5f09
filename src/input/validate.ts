import { createRequire } from 'node:module';
import type { ErrorObject, ValidateFunction } from 'ajv/dist/2020.js';
import { quote } from '../text/json.js';
import { list } from '../text/list.js';
import type { Diagnostic } from './diagnostic.js';
import type { Located } from './located.js';

/**
 * Finds the first place where a JSON value does not follow a schema (2020-12); undefined if there
 * is none.
 */
export type Validate = (json: Located) => Diagnostic | undefined;

/** A validator for `schema`. `hint` tells a person where to find out more. */
export function validator(schema: object, hint: string): Validate {
  // Compiling takes longer than reading most files, and some programs validate nothing.
  let compiled: ValidateFunction | undefined;
  return (json) => {
    compiled ??= compile(schema);
    return compiled(json.value) ? undefined : explain(json, compiled.errors![0]!, hint);
  };
}

/** Ajv is loaded when it is needed: that takes longer than to load all else of the library. */
function compile(schema: object): ValidateFunction {
  const ajv: typeof import('ajv/dist/2020.js') = createRequire(import.meta.url)('ajv/dist/2020.js');
  // The schemas are ours, and a test validates them: compiling the meta-schema takes longest.
  return new ajv.Ajv2020({ strict: true, validateSchema: false }).compile(schema);
}

function explain(json: Located, error: ErrorObject, hint: string): Diagnostic {
  const path = error.instancePath.split('/').slice(1).map(unescapeKey);
  const extra: unknown = error.params['additionalProperty'];
  if (typeof extra === 'string')
    return {
      code: 'format.schema',
      at: json.at([...path, extra]),
      message: `the field ${quote(extra)} is not known here`,
      hint,
    };
  const message = `${nameOf(path)} ${wordsFor(error)}`;
  return { code: 'format.schema', at: json.at(path), message, hint };
}

/** What a schema demands, in words that need no knowledge of schemas. */
function wordsFor({ keyword, params, propertyName, message }: ErrorObject): string {
  const limit = String(params['limit']);
  if (propertyName !== undefined) return `cannot have the field ${quote(propertyName)}`;
  switch (keyword) {
    case 'const':
      return `must be ${JSON.stringify(params['allowedValue'])}`;
    case 'enum':
      return `must be ${list(
        params['allowedValues'].map((it: unknown) => JSON.stringify(it)),
        'or',
      )}`;
    case 'required':
      return `lacks the field ${quote(params['missingProperty'])}`;
    case 'type':
      return `must be ${TYPES[String(params['type'])]}`;
    case 'minimum':
      return `must be at least ${limit}`;
    case 'maximum':
      return `must be at most ${limit}`;
    case 'minItems':
    case 'minProperties':
    case 'minLength':
      return limit === '1' ? 'must not be empty' : `must have at least ${limit} parts`;
    case 'maxItems':
      return `must have at most ${limit} parts`;
    case 'pattern':
      return 'is not written in the right form';
    default:
      return String(message);
  }
}

const TYPES: Readonly<Record<string, string>> = {
  integer: 'a whole number',
  number: 'a number',
  string: 'a text in quotes',
  array: 'a list: [ … ]',
  object: 'an object: { … }',
  boolean: 'true or false',
  null: 'null',
};

/** The last key, with the indices behind it: `reaches[1]`. */
function nameOf(path: readonly string[]): string {
  const key = path.findLastIndex((it) => !/^\d+$/.test(it));
  return `${path[key] ?? 'this'}${path
    .slice(key + 1)
    .map((index) => `[${index}]`)
    .join('')}`;
}

/** Removes the escapes of a JSON pointer. */
function unescapeKey(key: string): string {
  return key.replaceAll('~1', '/').replaceAll('~0', '~');
}
