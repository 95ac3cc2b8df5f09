import { createRequire } from 'node:module';
import type { ErrorObject, ValidateFunction } from 'ajv/dist/2020.js';
import { quote } from '../text/json.js';
import { list } from '../text/list.js';
import type { Diagnostic } from './diagnostic.js';
import type { Located } from './located.js';

/** Returns the first violation of a JSON Schema (2020-12), or undefined if the value is valid. */
export type Validate = (json: Located) => Diagnostic | undefined;

/** Creates a validator for `schema`. `hint` is added to every diagnostic. */
export function validator(schema: object, hint: string): Validate {
  // Compiling takes longer than reading most files, and some programs validate nothing.
  let compiled: ValidateFunction | undefined;
  return (json) => {
    compiled ??= compile(schema);
    return compiled(json.value) ? undefined : explain(json, compiled.errors![0]!, hint);
  };
}

/** Loads Ajv lazily, because it takes longer to load than the rest of the library. */
function compile(schema: object): ValidateFunction {
  const ajv: typeof import('ajv/dist/2020.js') = createRequire(import.meta.url)('ajv/dist/2020.js');
  // Compiling the meta-schema is slow, and a test already validates our schemas.
  return new ajv.Ajv2020({ strict: true, validateSchema: false }).compile(schema);
}

function explain(json: Located, error: ErrorObject, hint: string): Diagnostic {
  const path = error.instancePath.split('/').slice(1).map(unescapeKey);
  const extra: unknown = error.params['additionalProperty'];
  if (typeof extra === 'string')
    return {
      code: 'format.schema',
      at: json.at([...path, extra]),
      message: `unknown field ${quote(extra)}`,
      hint,
    };
  const message = `${nameOf(path)} ${describeError(error)}`;
  return { code: 'format.schema', at: json.at(path), message, hint };
}

/** Describes a violation without JSON Schema jargon. */
function describeError({ keyword, params, propertyName, message }: ErrorObject): string {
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
      return `is missing the field ${quote(params['missingProperty'])}`;
    case 'type':
      return `must be ${TYPES[String(params['type'])]}`;
    case 'minimum':
      return `must be at least ${limit}`;
    case 'maximum':
      return `must be at most ${limit}`;
    case 'minItems':
    case 'minProperties':
    case 'minLength':
      if (limit === '1') return 'must not be empty';
      return `must have at least ${limit} ${keyword === 'minLength' ? 'characters' : 'entries'}`;
    case 'maxItems':
      return `must have at most ${limit} entries`;
    case 'pattern':
      return 'has an invalid format';
    default:
      return String(message);
  }
}

const TYPES: Readonly<Record<string, string>> = {
  integer: 'an integer',
  number: 'a number',
  string: 'a string',
  array: 'an array',
  object: 'an object',
  boolean: 'true or false',
  null: 'null',
};

/** The last key and any indices after it, such as `reaches[1]`. */
function nameOf(path: readonly string[]): string {
  const key = path.findLastIndex((it) => !/^\d+$/.test(it));
  return `${path[key] ?? 'the value'}${path
    .slice(key + 1)
    .map((index) => `[${index}]`)
    .join('')}`;
}

/** Removes the escapes of a JSON pointer. */
function unescapeKey(key: string): string {
  return key.replaceAll('~1', '/').replaceAll('~0', '~');
}
