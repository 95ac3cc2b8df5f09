import type { Command, Option, OptionValues } from '@commander-js/extra-typings';
import { VALIDITIES } from '../../kernel/model/model.js';
import { PROBLEM_NAMES } from '../../model/problem/question.js';
import { usageError } from '../framework/command-error.js';
import { option } from '../framework/declare/option.js';
import { type QuestionOptions, questionIn } from '../model/question.js';
import { itemsOf } from './list.js';
import { parseWholeNumber } from './number.js';
import { withOptions } from './with-options.js';

const FOR_CHAINS = 'The default is weak, or proposed with --uniform or --deadline';

/**
 * Adds the options that select a problem, for chains and algorithms alike.
 * @param aboutDefault a sentence that names the default validity
 */
export function withQuestion<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
  aboutDefault = FOR_CHAINS,
): Command<A, O & Readonly<QuestionOptions>, G> {
  command.hook('preAction', () => {
    command.setOptionValueWithSource('question', questionIn(command.opts()), 'implied');
  });
  return withOptions(command, [
    problemOption(['refute', 'run'].includes(command.name())),
    validityOption(aboutDefault),
    option('--uniform', 'require agreement among faulty processes too', { group: 'problem' }),
    option(
      '--deadline <rounds>',
      'the round by which to decide if 0, 1, … processes fail, such as 1,2 (default: the last)',
      { group: 'problem' },
    ).argParser((text) => itemsOf(text).map((round) => parseWholeNumber(round))) as Option,
  ]);
}

function problemOption(checksIntegrity: boolean): Option {
  const trb = checksIntegrity ? '; trb adds integrity' : '';
  const declared = option(
    '--problem <name>',
    `the problem to solve (a broadcast delivers p0's input${trb})`,
    { group: 'problem', common: ['solve', 'refute'] },
  ).choices(checksIntegrity ? [...PROBLEM_NAMES, 'trb'] : PROBLEM_NAMES);
  const parseChoice = declared.parseArg!;
  return declared.argParser((text) => {
    if (text !== 'trb' || checksIntegrity) return parseChoice(text, undefined);
    throw usageError(
      'only refute and run check the integrity of terminating reliable broadcast',
      'use --problem broadcast, whose lower bounds hold for TRB too',
    );
  }) as Option;
}

function validityOption(aboutDefault: string): Option {
  const declared = option(
    '--validity <kind>',
    'validity condition: proposed (decide some input), unanimous (if all inputs are equal, ' +
      'decide that value), commit (as in atomic commit), weak (like unanimous, but only in ' +
      `failure-free executions), or sender (decide p0's input if p0 is correct). ${aboutDefault}`,
    { group: 'problem' },
  ).choices(VALIDITIES);
  const parseChoice = declared.parseArg!;
  return declared.argParser((text) => {
    if (text === 'commit' || !PROBLEM_NAMES.some((name) => name === text))
      return parseChoice(text, undefined);
    throw usageError(`${text} is a problem, not a validity condition`, `use --problem ${text}`);
  }) as Option;
}
