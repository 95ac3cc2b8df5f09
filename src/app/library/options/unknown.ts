import { CommandError, usageError } from '../../../commands/framework/command-error.js';
import type { OptionSpec } from '../../../commands/framework/declare/option-spec.js';
import {
  type FunctionName,
  isOption,
  isStrict,
  TABLES,
  UNPARSED,
} from '../../../commands/options/library-tables.js';
import { isWithin, MAX_VALUES } from '../../../kernel/model/model.js';
import { closest, editDistance } from '../../../support/text/closest.js';
import { quote } from '../../../support/text/json.js';
import { type NamedValues, ownOptions, parsedOptions } from './read.js';

const DEFAULTS = { failures: 'crash', values: 2, first: 0, strategy: 'textbook', uniform: false };

/**
 * A key that none of the six functions has must not silently change the question.
 * @param model the model that has been used, if it is known
 * @throws CommandError for a misspelled option whose value is not in effect
 */
export function assertKnownOptions(name: FunctionName, settings: object, model?: object): void {
  const names = [...Object.keys(TABLES[name]), ...UNPARSED[name]];
  for (const [key, value] of Object.entries({ ...settings })) {
    if (value === undefined || value === null || isOption(key)) continue;
    const meant = names.find((it) => isNear(key, it) && isValidFor(name, it, value));
    // `check` and `draw` have always taken `false` for the absence of any flag.
    const isHarmless = meant
      ? String(value) === String(inEffect(name, settings, model)[meant] ?? false)
      : !isStrict(name) || value === false;
    if (isHarmless) continue;
    const suggestion = meant ?? closest(key, names);
    const unknown = `unknown option ${quote(key)}`;
    if (suggestion) throw usageError(`${unknown}; use ${suggestion}`);
    throw usageError(unknown, `the options of ${name} are ${names.join(', ')}`);
  }
}

/**
 * Whether an option accepts this value. A key whose value the option would not take is the
 * program's own, and no misspelling.
 */
function isValidFor(name: FunctionName, option: string, value: unknown): boolean {
  if (option === 'between') return Array.isArray(value) && value.length === 2;
  if (option === 'process') return /^p?\d+$/.test(String(value));
  if (option === 'values' && typeof value !== 'boolean')
    return isWithin(Number(value), 2, MAX_VALUES);
  try {
    parsedOptions(name, ownOptions(name, { [option]: value }));
    return true;
  } catch (error) {
    if (error instanceof CommandError) return false;
    throw error;
  }
}

/** Any letter is one edit away from `n`, so a short name must have the same letters. */
function isNear(key: string, option: string): boolean {
  const typed = key.toLowerCase();
  if (typed === 'r') return option === 'rounds';
  return editDistance(typed, option.toLowerCase()) <= (option.length > 3 ? 1 : 0);
}

function inEffect(name: FunctionName, settings: object, model: object | undefined): NamedValues {
  const own = ownOptions(name, settings);
  const defaults = Object.entries<OptionSpec>(TABLES[name]).map(([key, it]) => [
    key,
    it.flags.startsWith('--no-') || it.default,
  ]);
  const given = Object.entries(settings).filter(([, value]) => value !== undefined);
  return {
    ...Object.fromEntries(defaults),
    ...DEFAULTS,
    rounds: own['f'],
    ...model,
    ...Object.fromEntries(given),
  };
}
