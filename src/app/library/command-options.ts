import { usageError } from '../../commands/framework/command-error.js';
import {
  type InspectedExecutions,
  inspectedExecutions,
} from '../../commands/inspect/executions.js';
import { modelOf } from '../../commands/model/model-of.js';
import { type QuestionOptions, questionIn } from '../../commands/model/question.js';
import { textOf } from '../../commands/options/execution.js';
import type { Execution } from '../../kernel/model/execution.js';
import { VALIDITIES } from '../../kernel/model/model.js';
import { FAILURES } from '../../model/failures/failure-kinds.js';
import { textbookNameIn } from '../../model/notation/parse.js';
import { PROBLEM_NAMES, type ProblemName } from '../../model/problem/question.js';
import { quote } from '../../support/text/json.js';
import type { ModelSettings } from './settings.js';

/* Translates the library's options into those of the commands. */

type Renamed<S> = Omit<S, 'n' | 'f' | 'problem'> & {
  readonly processes?: number;
  readonly faulty?: number;
  readonly problem?: ProblemName | undefined;
};

/** The options as commander would parse them. @throws CommandError */
export function parsedOptions<S extends ModelSettings>(settings: S): Renamed<S> & QuestionOptions {
  const options = renamed(settings);
  assertOneOf('failures', settings.failures, [...FAILURES, 'clean-crash']);
  assertOneOf('problem', options.problem, PROBLEM_NAMES);
  assertOneOf('validity', options.validity, VALIDITIES);
  assertOneOf('first', settings.first, [0, 1]);
  if (settings.n !== undefined) modelOf({ processes: settings.n, faulty: 0 });
  return { ...options, question: questionIn(options) };
}

/** @throws CommandError if an option is given, but has none of these values */
export function assertOneOf(name: string, value: unknown, choices: readonly unknown[]): void {
  if (value !== undefined && !choices.includes(value))
    throw usageError(
      `${name} cannot be ${quote(String(value))}`,
      `use one of ${choices.join(', ')}`,
    );
}

/** These are on by default, so their flags start with `--no-`. */
const NEGATED = ['caption', 'decisions', 'labels', 'legend', 'marks', 'values'];

/** The options as words of a command line. */
export function optionWords(settings: Omit<ModelSettings, 'values'>): readonly string[] {
  return Object.entries<unknown>(renamed(settings)).flatMap(([key, value]) => {
    const name = key.replace(/[A-Z]/g, (it) => `-${it.toLowerCase()}`);
    if (value === undefined || value === NEGATED.includes(key)) return [];
    if (typeof value === 'boolean') return value ? `--${name}` : `--no-${name}`;
    if (Array.isArray(value) && value.some((it) => String(it).includes(',')))
      throw usageError(`an item of ${key} cannot contain a comma`);
    const isExecution = typeof value === 'object' && !Array.isArray(value);
    return `--${name}=${isExecution ? textOf(value as Execution, settings.first ?? 0) : value}`;
  });
}

function renamed<S extends ModelSettings>({ n, f, problem, ...others }: S): Renamed<S> {
  const stated = typeof problem === 'object' ? problem : { problem };
  const given = Object.entries(others).filter(([, value]) => value !== undefined);
  return {
    ...stated,
    ...(Object.fromEntries(given) as typeof others),
    ...(n !== undefined && { processes: n }),
    ...(f !== undefined && { faulty: f }),
  };
}

/** Reads executions as `view` and `similar` do. @throws CommandError */
export function executionsFor(
  given: readonly (string | Execution)[],
  settings: ModelSettings,
): InspectedExecutions {
  const name = given.every((it) => typeof it === 'string' && textbookNameIn(it)) && given[0];
  if (name && settings.n === undefined)
    throw usageError(
      `${name} needs the number of processes`,
      'pass options such as { n: 4, f: 1 }',
    );
  return inspectedExecutions(given, parsedOptions(settings));
}
