import type { AnyNode } from 'acorn';
import { once } from '../../../../support/collections/lazy.js';
import { type Algorithm, FUNCTIONS } from '../../algorithm/algorithm.js';
import {
  keyName,
  nodesIn,
  sourceOfFunction,
  syntaxOf,
} from '../../engine/runtime/function-syntax.js';
import { takesCoinUnasked } from '../../engine/runtime/takes-coin.js';
import type { CodeWarning, TestedCode } from '../../engine/runtime/tested-code.js';
import {
  asyncFunction,
  type Flag,
  ignoredCode,
  isMeantAsEarly,
  OPTIONAL_COIN,
} from './code-warnings.js';
import { isComplete, levelsOf, resemblesAlgorithm } from './exports.js';
import type { Exports } from './modules.js';
import { type Read, readsIn } from './setting-reads.js';
import type { SourceNames } from './source-names.js';

/** What the text of the user's files shows, in addition to the exported values. */
interface Sources {
  /** The main file's top-level variables that are initialised with `true`. */
  readonly flags: readonly string[];
  /** The files that may mention a name. */
  sourcesWith(name: string): readonly SourceNames[];
}

/** A constant that is true, and the kinds of read that can reach it. */
interface Constant extends Flag {
  readonly readBy: readonly Read['kind'][];
}

const READ_BY = {
  variable: ['variable'],
  export: ['variable', 'module-field'],
  field: ['module-field', 'local-field'],
} as const satisfies Record<string, Constant['readBy']>;

/** A field of the algorithm or of its class, or an export next to it. */
interface Definition {
  readonly name: string;
  readonly label: string;
  readonly value: unknown;
  /** The functions of the algorithm that it could have been meant to replace. */
  readonly replaces: readonly string[];
}

/**
 * Finds what a JavaScript module defines in vain, and the pitfalls in its algorithm.
 * @param isNamedByUser whether the user chose the export, so that the exports around it may be
 * another algorithm's functions
 */
export function moduleWarnings(
  algorithm: Algorithm,
  all: Exports,
  isNamedByUser: boolean,
  sources: Sources,
): Pick<TestedCode, 'ignored' | 'pitfalls'> {
  const isOtherAlgorithm = isNamedByUser && resemblesAlgorithm(all);
  const fields = [...fieldsOf(algorithm), ...staticFieldsOf(algorithm)];
  const exports = isOtherAlgorithm ? [] : exportsNextTo(algorithm, all);
  const definitions = [...fields, ...exports];
  const words = definitions.flatMap(({ value }) => wordsIn(value));

  // Loading the parser takes longer than a small search, and few algorithms mention `early`.
  const syntaxes = once(() =>
    definitions.flatMap(({ value }) =>
      typeof value === 'function' ? ((syntaxOf(value) as AnyNode | undefined) ?? []) : [],
    ),
  );
  const initMentionsEarly = wordsIn(algorithm.init).some(isMeantAsEarly);
  const variables = sources.flags.filter((name) => !(name in all) && !(name in algorithm));
  const constants: readonly Constant[] = [
    ...constantsAmong(fields, READ_BY.field),
    ...constantsAmong(exports, READ_BY.export),
    ...variables.map((name) => ({ name, label: `the variable ${name}`, readBy: READ_BY.variable })),
    ...(initMentionsEarly ? constantsInState(algorithm, syntaxes()) : []),
  ];
  const flags = constants.filter(
    (constant) => isMeantAsEarly(constant.name) && !isRead(constant, syntaxes(), sources),
  );

  const isReadInSource = (name: string): boolean =>
    sources.sourcesWith(name).some(({ read }) => read.has(name));
  const functions = definitions.filter(
    ({ name, value }) => typeof value === 'function' && !words.includes(name),
  );
  const unused = { flags: algorithm.early === undefined ? flags : [], functions };
  return {
    ignored: ignoredCode(unused, 'javascript', isReadInSource),
    pitfalls: pitfallsIn(algorithm),
  };
}

/** What an algorithm that is given as an object, without its source, defines in vain. */
export function ignoredInObject(algorithm: Algorithm): readonly CodeWarning[] {
  return moduleWarnings(algorithm, {}, false, { flags: [], sourcesWith: () => [] }).ignored ?? [];
}

/** The algorithm's own fields, and the methods of its classes. */
function fieldsOf(algorithm: Algorithm): readonly Definition[] {
  const levels = levelsOf(algorithm);
  return levels.flatMap((level, depth) => {
    // A spread leaves no trace, so any function that is an own field may be a starter's.
    const classes = levels.slice(1, depth + 1);
    const inherited = FUNCTIONS.filter((name) => !classes.some((it) => Object.hasOwn(it, name)));
    return definitionsIn(level, 'the field', inherited).map((field) => ({
      ...field,
      replaces: field.replaces.filter((name) => name !== field.name),
    }));
  });
}

function staticFieldsOf(algorithm: Algorithm): readonly Definition[] {
  const prototypes = levelsOf(algorithm)
    .slice(1)
    .filter((level) => Object.hasOwn(level, 'constructor'));
  return prototypes.flatMap((prototype) => {
    const inherited = FUNCTIONS.filter((name) => !Object.hasOwn(prototype, name));
    return definitionsIn(prototype.constructor, 'the static field', inherited).filter(
      (field) => !isFieldOf(algorithm, field),
    );
  });
}

/** The exports that no algorithm in the module has as a field. */
function exportsNextTo(algorithm: Algorithm, all: Exports): readonly Definition[] {
  const algorithms = [algorithm, ...Object.values(all).filter(isComplete)];
  const definitions = definitionsIn(all, 'the export', FUNCTIONS).filter(
    (definition) => !algorithms.some((owner) => isFieldOf(owner, definition)),
  );
  return definitions.map((definition) => ({
    ...definition,
    replaces: definition.replaces.filter(
      (name) => name !== definition.name || !isWrapper(Reflect.get(algorithm, name)),
    ),
  }));
}

function isFieldOf(owner: object, { name, value }: Definition): boolean {
  const isRequired = FUNCTIONS.some((required) => Reflect.get(owner, required) === value);
  return isRequired || Object.getOwnPropertyDescriptor(owner, name)?.value === value;
}

/** Reads no getter, because that would run the user's code. */
function definitionsIn(
  owner: object,
  place: string,
  replaceable: readonly string[],
): readonly Definition[] {
  return Object.entries(Object.getOwnPropertyDescriptors(owner))
    .filter(([name]) => name !== 'constructor')
    .map(([name, { value, get }]) => {
      const isTrueGetter = get && /^[^{]*\{\s*return true;?\s*\}$/.test(sourceOfFunction(get));
      // A helper named `round` is no misspelling unless it takes n and f.
      const mayBeRounds = name === 'rounds' || value?.length === 2;
      const replaces = replaceable.filter((required) => required !== 'rounds' || mayBeRounds);
      return { name, label: `${place} ${name}`, value: isTrueGetter || (value ?? get), replaces };
    });
}

/** The words in a function's source, apart from its own name. Empty for any other value. */
function wordsIn(value: unknown): readonly string[] {
  if (typeof value !== 'function' || /^class\b/.test(sourceOfFunction(value))) return [];
  const source = sourceOfFunction(value).replace(/^[\w$\s]*\(/, '');
  return source.match(/[\w$]+/g) ?? [];
}

/** Whether a function may pass its arguments on to another, whose name its source does not show. */
function isWrapper(code: object): boolean {
  const syntax = syntaxOf(code);
  if (syntax === undefined || syntax.params.at(-1)?.type === 'RestElement') return true;
  const namesOf = (nodes: readonly object[]): string =>
    nodes.map((node) => ('name' in node ? node.name : '?')).join();
  const parameters = namesOf(syntax.params);
  return nodesIn(syntax).some(
    (node) =>
      node.type === 'CallExpression' &&
      node.callee.type === 'Identifier' &&
      namesOf(node.arguments) === parameters,
  );
}

function constantsAmong(
  definitions: readonly Definition[],
  readBy: Constant['readBy'],
): readonly Constant[] {
  return definitions
    .filter(({ value }) => value === true)
    .map(({ name, label }) => ({ name, label, readBy }));
}

/** The fields that `init` sets to true in a process's state, and that nothing else sets. */
function constantsInState({ init }: Algorithm, functions: readonly AnyNode[]): readonly Constant[] {
  const assigned = functions.flatMap(nodesIn).map(assignedField);
  const isTrueField = (node: AnyNode): boolean =>
    node.type === 'Property' && node.value.type === 'Literal' && node.value.value === true;
  return nodesIn(syntaxOf(init) ?? {})
    .filter(isTrueField)
    .flatMap((node) => assignedField(node) ?? [])
    .filter((name) => assigned.indexOf(name) === assigned.lastIndexOf(name))
    .map((name) => ({ name, label: `the field ${name} of the state`, readBy: READ_BY.field }));
}

function assignedField(node: AnyNode): string | undefined {
  if (node.type === 'Property') return keyName(node.key, node.computed);
  if (node.type !== 'AssignmentExpression' || node.left.type !== 'MemberExpression')
    return undefined;
  return keyName(node.left.property, node.left.computed);
}

function isRead(
  { name, readBy }: Constant,
  functions: readonly AnyNode[],
  sources: Sources,
): boolean {
  const programs = sources.sourcesWith(name).map(({ program }) => program);
  const reads = [...functions, ...programs].flatMap(readsIn);
  return reads.some((read) => read.name === name && readBy.includes(read.kind));
}

function pitfallsIn(algorithm: Algorithm): readonly CodeWarning[] {
  const asyncNames = FUNCTIONS.filter((name) =>
    /^Async/.test(Reflect.get(algorithm[name], Symbol.toStringTag) ?? ''),
  );
  return [
    ...asyncNames.map(asyncFunction),
    ...(takesCoinUnasked(algorithm) ? [OPTIONAL_COIN] : []),
  ];
}
