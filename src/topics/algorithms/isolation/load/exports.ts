/* What an exported value is: an algorithm, a broken attempt at one, or a helper. */

import { type Algorithm, FUNCTIONS, shapeFault } from '../../algorithm/algorithm.js';
import { isSpellingOf } from './code-warnings.js';
import type { Exports } from './modules.js';

/** A module's exports by name. Those of a CommonJS module are all in its default export. */
export function exportsOf(module: Exports): Exports {
  return { ...(Object(module['default']) as Exports), ...module };
}

/** Whether a value is an algorithm, with or without a name. */
export function isComplete(value: unknown): value is Partial<Algorithm> {
  return shapeFault(value, { needsName: false }) === undefined;
}

/** Whether a value is an object with most of the five functions, even if they are misspelt. */
export function resemblesAlgorithm(value: unknown): boolean {
  return functionCount(value) >= 3;
}

/** Whether a value is meant as a whole algorithm, and not as a helper with some functions. */
export function isAttempt(value: unknown): boolean {
  const hasName = typeof Object(value).name === 'string';
  return functionCount(value) === FUNCTIONS.length || (hasName && resemblesAlgorithm(value));
}

/** A required function that a value lacks, and the similar name that it has instead. */
export function misspellingIn(value: unknown): { written: string; required: string } | undefined {
  const required = FUNCTIONS.find((name) => typeof Object(value)[name] !== 'function');
  if (required === undefined) return undefined;
  const written = namesIn(value).find((name) => name !== required && isSpellingOf(name, required));
  return written === undefined ? undefined : { written, required };
}

/** Whether a value is a subclass of the class of `instance`, or an instance of such a subclass. */
export function isSubclass(value: unknown, instance: unknown): boolean {
  const [, base] = levelsOf(instance);
  const prototype = typeof value === 'function' ? value.prototype : levelsOf(value)[1];
  return base !== undefined && Object.prototype.isPrototypeOf.call(base, prototype);
}

/** An object and its prototypes, without `Object.prototype`. Empty for any other value. */
export function levelsOf(value: unknown): readonly object[] {
  if (typeof value !== 'object' || value === null || value === Object.prototype) return [];
  return [value, ...levelsOf(Object.getPrototypeOf(value))];
}

function functionCount(value: unknown): number {
  const names = namesIn(value);
  return FUNCTIONS.filter((required) => names.some((name) => isSpellingOf(name, required))).length;
}

function namesIn(value: unknown): readonly string[] {
  // An exported table of data may be huge, and its indices are no names.
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return [];
  return levelsOf(value).flatMap((level) => Object.getOwnPropertyNames(level));
}
