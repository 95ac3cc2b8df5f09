import { createRequire } from 'node:module';
import type { ErrorObject, ValidateFunction } from 'ajv/dist/2020.js';
import { plural } from '../../text/count.js';
import { quote } from '../../text/json.js';
import { list } from '../../text/list.js';
import type { Diagnostic } from '../diagnostic.js';
import type { Located } from './located.js';

/** Returns the first violation of a JSON Schema (2020-12), or undefined if the value is valid. */
export type Validate = (json: Located) => Diagnostic | undefined;

/**
 * Creates a validator for `schema`. `hint` is added to every diagnostic.
 * @param example a minimal valid document, which is shown if fields are missing
 */
export function validator(schema: object, hint: string, example?: object): Validate {
  // Compiling takes longer than reading most files, and some programs validate nothing.
  let compiled: ValidateFunction | undefined;
  return (json) => {
    compiled ??= compile(schema);
    if (compiled(json.value)) return undefined;
    const errors = compiled.errors!;
    const error = closestError(errors);
    const showsExample = example !== undefined && error.keyword === 'required';
    const advice = showsExample ? `a minimal file is ${JSON.stringify(example)}; ${hint}` : hint;
    return explain(json, error, errors, advice);
  };
}

/** Loads Ajv lazily, because it takes longer to load than the rest of the library. */
function compile(schema: object): ValidateFunction {
  const ajv: typeof import('ajv/dist/2020.js') = createRequire(import.meta.url)('ajv/dist/2020.js');
  // Compiling the meta-schema is slow, and a test already validates our schemas.
  // With `verbose`, an error has its schema and its data, which show what else is missing.
  return new ajv.Ajv2020({ strict: true, verbose: true, validateSchema: false }).compile(schema);
}

/**
 * Selects the error to report. If no branch of an `anyOf` matches, Ajv lists an error for each.
 * The writer most likely meant the branch that matches the value furthest.
 */
function closestError(errors: readonly ErrorObject[]): ErrorObject {
  const compare = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });
  const causes = errors.filter(({ keyword }) => !SUMMARIES.includes(keyword));
  const closestFirst = causes.toSorted(
    (a, b) =>
      compare(reachedPointer(b), reachedPointer(a)) ||
      Number(isMismatch(a)) - Number(isMismatch(b)) ||
      compare(b.instancePath, a.instancePath),
  );
  return closestFirst[0]!;
}

/** The keywords whose errors only repeat that a subschema has an error. */
const SUMMARIES = ['anyOf', 'if', 'propertyNames'];

/** How far a branch matches. A mismatch in an array's first item counts as one in the array. */
function reachedPointer(error: ErrorObject): string {
  return isMismatch(error) ? error.instancePath.replace(/(\/0)+$/, '') : error.instancePath;
}

/** Whether the schema expects something else altogether, rather than a change to the value. */
function isMismatch(error: ErrorObject): boolean {
  return expectedValues(error).length > 0;
}

/** Describes the type or the values that a schema expects, or nothing for other errors. */
function expectedValues({ keyword, params }: ErrorObject): readonly string[] {
  if (keyword === 'type') return [TYPES[String(params['type'])]!];
  if (keyword === 'const') return [JSON.stringify(params['allowedValue'])];
  if (keyword === 'enum') return params['allowedValues'].map((it: unknown) => JSON.stringify(it));
  return [];
}

function explain(
  json: Located,
  error: ErrorObject,
  errors: readonly ErrorObject[],
  hint: string,
): Diagnostic {
  const path = error.instancePath.split('/').slice(1).map(unescapeKey);
  const extra: unknown = error.params['additionalProperty'];
  if (typeof extra === 'string')
    return {
      code: 'format.schema',
      at: json.at([...path, extra]),
      message: `unknown field ${quote(extra)}`,
      hint,
    };
  const message = `${nameOf(path)} ${describeError(error, errors)}`;
  return { code: 'format.schema', at: json.at(path), message, hint };
}

/** Describes a violation without JSON Schema jargon. A mismatch lists what any branch allows. */
function describeError(error: ErrorObject, errors: readonly ErrorObject[]): string {
  const { keyword, params, propertyName, message } = error;
  const limit = String(params['limit']);
  if (propertyName !== undefined) return `cannot have the field ${quote(propertyName)}`;
  if (isMismatch(error)) {
    const branches = errors.filter(({ instancePath }) => instancePath === error.instancePath);
    return `must be ${list([...new Set(branches.flatMap(expectedValues))], 'or')}`;
  }

  switch (keyword) {
    case 'required': {
      // Without its kind, nothing says which other fields a value needs.
      const missing =
        params['missingProperty'] === 'kind'
          ? ['kind']
          : missingFields(error.parentSchema as FieldsSchema, error.data);
      const fields = missing.map((it) => quote(it));
      return `is missing the ${plural(fields.length, 'field')} ${list(fields)}`;
    }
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

/** The keywords of a schema that say which fields a value needs. */
interface FieldsSchema {
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, FieldsSchema>>;
  readonly items?: FieldsSchema;
}

/** The paths of the required fields that a value lacks. An array's first item stands for all. */
function missingFields(schema: FieldsSchema, value: unknown, path = ''): readonly string[] {
  const { required = [], properties = {}, items } = schema;
  if (typeof value !== 'object' || value === null) return [];
  if (Array.isArray(value)) return items ? missingFields(items, value[0], `${path}[0]`) : [];
  const pathTo = (key: string): string => (path === '' ? key : `${path}.${key}`);
  return [
    ...required.filter((key) => !Object.hasOwn(value, key)).map(pathTo),
    ...Object.entries(properties).flatMap(([key, inner]) =>
      missingFields(inner, Reflect.get(value, key), pathTo(key)),
    ),
  ];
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
