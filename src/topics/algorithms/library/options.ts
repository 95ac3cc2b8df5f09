/* The one place in which the options of the functions for algorithms are validated. */

import { usageError } from '../../../commands/framework/command-error.js';
import {
  InvalidValue,
  type OptionSpec,
  type OptionTable,
} from '../../../commands/framework/declare/option-spec.js';
import { isOption } from '../../../commands/options/library-tables.js';
import { algorithmFailures, FIRST } from '../../../commands/options/specs/model.js';
import { isByzantine } from '../../../model/failures/adversary.js';
import {
  contradictionIn,
  type ProblemSetting,
  type QuestionFields,
  questionOf,
} from '../../../model/problem/question.js';
import { closest } from '../../../support/text/closest.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { describe } from '../algorithm/describe.js';
import { type Demands, INTEGRITY } from '../algorithm/property.js';
import type { Setting } from '../algorithm/setting-model.js';
import type { Request } from '../analyses/plan/request.js';
import type { ReplaySetting } from '../analyses/replay.js';
import type { ValenceRequest } from '../analyses/valence/valence.js';
import {
  ALGORITHM_PROBLEM_OPTIONS,
  coinSpec,
  HASH_SEED,
  LANGUAGE_OPTIONS,
  trialsSpec,
  VERDICT_OPTIONS,
} from '../commands/option-table.js';

/** The options of `refute`. Only `n` and `f` are required. */
export interface RefuteOptions extends Request {
  /** The problem, as `generate` takes it, or `trb`. Default: consensus. */
  readonly problem?: ProblemSetting | 'trb' | undefined;
}

/** The options of `replay`. */
export interface ReplayRunOptions extends ReplaySetting, Pick<RefuteOptions, 'problem'> {}

/** The options of `valence`. Only `n` and `f` are required. The coin defaults to 0.5. */
export interface ValenceOptions extends ValenceRequest, Pick<RefuteOptions, 'problem'> {}

type FunctionName = 'refute' | 'replay' | 'valence' | 'expectCorrect';

/** Says in a sentence what an option's value must be. Returns undefined if this one is valid. */
type Rule = (value: unknown, caller: FunctionName) => string | undefined;

const METHODS = ['exhaustive', 'random', 'proof'];

/** The options that a program gives as the command line does. */
const SHARED: OptionTable = {
  failures: algorithmFailures(),
  forge: ALGORITHM_PROBLEM_OPTIONS.forge,
  signatures: ALGORITHM_PROBLEM_OPTIONS.signatures,
  problem: ALGORITHM_PROBLEM_OPTIONS.problem,
  agreement: ALGORITHM_PROBLEM_OPTIONS.agreement,
  validity: ALGORITHM_PROBLEM_OPTIONS.validity,
  uniform: ALGORITHM_PROBLEM_OPTIONS.uniform,
  coin: coinSpec('0.5'),
  trials: trialsSpec('in each execution'),
  assumeStateless: LANGUAGE_OPTIONS.assumeStateless,
  python: LANGUAGE_OPTIONS.python,
  hashSeed: HASH_SEED,
  first: FIRST,
  ...VERDICT_OPTIONS,
};

/** For a value that the model validates, with a more exact code, or that sameview has made. */
const ANY: Rule = () => undefined;
const FLAG = rule('true or false', (value) => typeof value === 'boolean');
const LIMIT = rule('a positive number', (value) => typeof value === 'number' && value > 0);
const NAMES = rule(
  'a list of names',
  (value) => Array.isArray(value) && value.every((name) => typeof name === 'string'),
);

/**
 * One object can be passed to all of the functions, so each accepts the others' options. Those that
 * are listed here have no flag, or take values that a command line cannot, such as a fraction.
 */
const RULES: Readonly<Record<string, Rule>> = {
  n: ANY,
  f: ANY,
  rounds: ANY,
  values: ANY,
  ...Object.fromEntries(Object.entries(SHARED).map(([name, spec]) => [name, ruleOf(spec)])),
  valueNames: NAMES,
  deadline: rule('a list of rounds', Array.isArray),
  properties: (value, caller) =>
    NAMES(value, caller) && 'It must be a list of names; put always and sometimes in "checks".',
  method: (value, caller) => {
    if (caller === 'expectCorrect') return oneOf(METHODS)(value, caller);
    const required = `an object whose kind is ${list(METHODS.map(describe), 'or')}`;
    return METHODS.includes(Object(value).kind) ? undefined : `It must be ${required}.`;
  },
  shrinkLimit: rule('a number of executions', (value) => typeof value === 'number' && value >= 0),
  explain: FLAG,
  isTraced: FLAG,
  overview: FLAG,
  seed: rule('an integer', Number.isInteger),
  limit: rule('a positive integer', (value) => Number.isInteger(value) && Number(value) > 0),
  execution: ANY,
  checks: (_, caller) =>
    caller === 'expectCorrect' ? undefined : 'It must be a field of the algorithm.',
  signal: ANY,
  timeout: LIMIT,
  memory: LIMIT,
};

/** The other fields of a result's `model`, which is a valid value for the options. */
const MODEL_FIELDS = [
  'adversary',
  'customProperty',
  'statedProblem',
  'isBroadcast',
  'keepsNames',
  'reading',
];

/** As in the six main functions, an option may be named after its long flag. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ['processes', 'n'],
  ['faulty', 'f'],
]);

/**
 * Validates a program's options, and replaces `problem` with its parts. `null` counts as absent,
 * and the options of the six main functions are dropped.
 * @throws CommandError for an unknown option or value
 */
export function readOptions<Options extends Pick<RefuteOptions, 'problem'>>(
  caller: FunctionName,
  given: Options,
): Options {
  const { problem, ...others } = given;
  // A model has its problem as an object. Later entries take precedence.
  const isModelProblem = typeof problem === 'object' && problem?.validity !== undefined;
  const entries = [isModelProblem ? problem : { problem }, others].flatMap(Object.entries);
  const present = entries.filter(([, value]) => value !== undefined && value !== null);
  const options = Object.fromEntries(
    present.flatMap(([key, value]) => entryFor(caller, key, value)),
  );

  const { forge, signatures } = options as Partial<Setting>;
  if ((forge || signatures) && !isByzantine(options))
    throw usageError("forge and signatures require failures: 'byzantine'");
  return withoutProblemName(options) as Options;
}

function withoutProblemName(options: QuestionFields & Demands): Demands {
  const { problem, ...others } = options;
  if (problem === undefined) return options;

  const contradiction = contradictionIn(options);
  if (contradiction)
    throw usageError(
      `the problem ${quote(problem)} requires ${contradiction.required}`,
      `remove the option ${contradiction.field}`,
    );
  const properties = problem === 'trb' && [...(options.properties ?? []), INTEGRITY];
  return { ...others, ...questionOf(options).stated, ...(properties && { properties }) };
}

/** The option under its own name, or nothing if it belongs to the six main functions. */
function entryFor(caller: FunctionName, key: string, value: unknown): [string, unknown][] {
  const name = ALIASES.get(key) ?? key;
  if (MODEL_FIELDS.includes(name)) return [[name, value]];
  if (!Object.hasOwn(RULES, name)) {
    if (isOption(key)) return [];
    throw unknownOption(key);
  }

  const requirement = RULES[name]?.(value, caller);
  if (requirement) throw usageError(`${name} cannot be ${describe(value)}. ${requirement}`);
  return [[name, value]];
}

function unknownOption(key: string): Error {
  const names = Object.keys(RULES);
  const meant = { r: 'rounds', property: 'properties' }[key] ?? closest(key, names);
  const unknown = `unknown option ${quote(key)}`;
  if (meant) return usageError(`${unknown}; use ${meant}`);
  return usageError(unknown, `the options are ${names.join(', ')}`);
}

/** Accepts the values that the command line's option can have once it is parsed. */
function ruleOf({ flags, choices, parse = (text) => text }: OptionSpec): Rule {
  if (choices) return oneOf(choices);
  if (!flags.includes('<')) return FLAG;

  return (value) => {
    try {
      const parsed = parse(typeof value === 'object' ? describe(value) : String(value));
      return parsed === value ? undefined : `It must be a ${typeof parsed}.`;
    } catch (error) {
      if (error instanceof InvalidValue) return error.message;
      throw error;
    }
  };
}

function rule(required: string, isValid: (value: unknown) => boolean): Rule {
  return (value) => (isValid(value) ? undefined : `It must be ${required}.`);
}

function oneOf(choices: readonly unknown[]): Rule {
  return rule(list(choices.map(describe), 'or'), (value) => choices.includes(value));
}
