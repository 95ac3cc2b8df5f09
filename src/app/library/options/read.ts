import { usageError } from '../../../commands/framework/command-error.js';
import { OptionRules } from '../../../commands/framework/declare/option-rules.js';
import {
  InvalidValue,
  type OptionSpec,
  type ParsedOptions,
} from '../../../commands/framework/declare/option-spec.js';
import { modelOf } from '../../../commands/model/model-of.js';
import { type QuestionOptions, questionIn } from '../../../commands/model/question.js';
import { textOf } from '../../../commands/options/execution.js';
import {
  type FunctionName,
  isStrict,
  longFlag,
  MODEL_OPTIONS,
  nameInTable,
  TABLES,
} from '../../../commands/options/library-tables.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { quote } from '../../../support/text/json.js';

/* The one place in which the six functions' options are validated. */

/** The options that a program has given, by their names in a function's table. */
export type NamedValues = Readonly<Record<string, unknown>>;

/** Picks a function's own options. `null`, an empty list and a flag's default count as absent. */
export function ownOptions(name: FunctionName, settings: object): NamedValues {
  const own: Record<string, unknown> = {};
  const { problem, n, f, ...others }: NamedValues = { ...settings };
  // A model has its problem as an object. Later entries take precedence.
  const entries = [typeof problem === 'object' ? { ...problem } : { problem }, others, { n, f }];
  for (const [key, value] of entries.flatMap((it) => Object.entries(it))) {
    if (value === undefined || value === null || (Array.isArray(value) && !value.length)) continue;
    Object.assign(own, entryFor(name, key, value));
  }
  return own;
}

function entryFor(name: FunctionName, key: string, value: unknown): NamedValues {
  const negation = nameInTable(name, `no-${key}`);
  if (negation && typeof value === 'boolean') return value ? {} : { [negation]: true };
  if (key === 'values' && typeof value === 'boolean') return {};
  // Only `generate` and `similar` tell `uniform: false`, which contradicts commit, from no option.
  if (value === false && (isStrict(name) || key !== 'uniform')) return {};
  const found = nameInTable(name, key);
  return found ? { [found]: value } : {};
}

/** Gives a command the options that commander would give it. @throws CommandError */
export function parsedOptions<Name extends FunctionName>(
  name: Name,
  own: NamedValues,
): ParsedOptions<(typeof TABLES)[Name]> & QuestionOptions {
  const specs = Object.entries<OptionSpec>(TABLES[name]);
  const implied = specs.flatMap(([key, { implies }]) => (key in own && implies ? implies : []));
  const options: Record<string, unknown> = Object.assign({}, ...implied);
  for (const [key, spec] of specs) {
    const value = key in own ? parsedValue(name, { ...spec, key }, own) : spec.default;
    if (value !== undefined) options[spec.field ?? key] = value;
    const other = key in own && spec.conflicts?.find((it) => it in own);
    if (other) throw usageError(`${key} cannot be used with ${other}`, 'remove one of them');
  }
  if (!isStrict(name) && 'n' in own) modelOf({ processes: Number(own['n']), faulty: 0 });
  options['question'] = questionIn(options);
  return options as ParsedOptions<(typeof TABLES)[Name]> & QuestionOptions;
}

/** Returns the rules of a function's parsed options. @throws CommandError if they break one */
export function optionRulesOf(name: FunctionName, parsed: object): OptionRules {
  const given = Object.entries<OptionSpec>(TABLES[name]).flatMap(([key, spec]) => {
    const value: unknown = Reflect.get(parsed, spec.field ?? key);
    return value === spec.default ? [] : { ...spec, long: longFlag(spec), value };
  });
  return new OptionRules(given);
}

function parsedValue(
  name: FunctionName,
  spec: OptionSpec & { readonly key: string },
  own: NamedValues,
): unknown {
  const { key, flags, choices, parse = (text) => text } = spec;
  const value = own[key];
  // The model's own validation has a more exact code for these.
  if (!isStrict(name) && key in MODEL_OPTIONS && !choices && typeof value !== 'string')
    return value;
  try {
    if (flags.includes('<')) return parse(textFor(key, own));
    if (value !== true) throw new InvalidValue('It must be true or false.');
    return !flags.startsWith('--no-');
  } catch (error) {
    if (!(error instanceof InvalidValue)) throw error;
    const shown = typeof value === 'string' ? quote(value) : String(value);
    throw usageError(`${key} cannot be ${shown}. ${error.message}`);
  }
}

/** A number, a list or an execution has the same rules as its text on the command line. */
function textFor(key: string, own: NamedValues): string {
  const value = own[key];
  if (value === true) throw new InvalidValue('It needs a value.');
  if (typeof value !== 'object') return String(value);
  if (!Array.isArray(value)) return textOf(value as Execution, Number(own['first'] ?? 0));
  if (value.some((it) => String(it).includes(',')))
    throw new InvalidValue('An item cannot contain a comma.');
  return value.join();
}
