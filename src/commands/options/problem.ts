import type { Command, OptionValues } from '@commander-js/extra-typings';
import { PROBLEM_NAMES } from '../../model/problem/question.js';
import { oneOf } from '../framework/declare/option-spec.js';
import { type QuestionOptions, questionIn } from '../model/question.js';
import { PROBLEM_OPTIONS, validityHelp } from './specs/problem.js';
import { withOptions, withTable } from './with-options.js';

const WITH_INTEGRITY = {
  ...PROBLEM_OPTIONS.problem,
  ...oneOf([...PROBLEM_NAMES, 'trb']),
  description: "the problem to solve (a broadcast delivers p0's input; trb adds integrity)",
};

/**
 * Adds the options that select a problem, for chains and algorithms alike.
 * @param aboutDefault a phrase that names the default validity, unless it is that of a chain
 */
export function withQuestion<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
  aboutDefault?: string,
): Command<A, O & Readonly<QuestionOptions>, G> {
  const { problem, validity } = PROBLEM_OPTIONS;
  withTable(command, {
    ...PROBLEM_OPTIONS,
    problem: ['refute', 'run'].includes(command.name()) ? WITH_INTEGRITY : problem,
    validity: { ...validity, description: validityHelp(aboutDefault) },
  });
  return askingQuestion(command);
}

/** Combines a command's problem options into one `question`, before the command runs. */
export function askingQuestion<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
): Command<A, O & Readonly<QuestionOptions>, G> {
  command.hook('preAction', () => {
    command.setOptionValueWithSource('question', questionIn(command.opts()), 'implied');
  });
  return withOptions(command, []);
}
