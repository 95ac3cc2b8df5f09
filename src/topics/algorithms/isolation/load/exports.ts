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
  // An exported table of data may be huge, and its indices are no names.
  if (Array.isArray(value) || ArrayBuffer.isView(value)) return 0;
  const names = levelsOf(value).flatMap((level) => Object.getOwnPropertyNames(level));
  return FUNCTIONS.filter((required) => names.some((name) => isSpellingOf(name, required))).length;
}
