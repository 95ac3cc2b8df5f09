import { type Command, Option, type OptionValues } from '@commander-js/extra-typings';
import {
  type AgreementProblem,
  type Model,
  modelFault,
  VALIDITIES,
} from '../../kernel/model/model.js';
import { problemFields } from '../../lower-bound/problem/describe.js';
import { chosenProblem, type ProblemChoice } from '../../lower-bound/problem/problem.js';
import { usageError } from '../framework/command-error.js';
import { itemsOf } from './list.js';
import { modelError } from './model.js';
import { parseWholeNumber } from './number.js';
import { withOptions } from './with-options.js';

/*
 * A problem is a variant of consensus, which `--validity`, `--uniform` and `--deadline` select. A
 * model without a `problem` stands for the textbook's consensus.
 */

const FOR_CHAINS = 'The default is weak, or proposed with --uniform or --deadline';

/**
 * Adds the options that select a problem, for chains and algorithms alike.
 * @param aboutDefault a sentence that names the default validity
 */
export function withProblemChoice<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
>(
  command: Command<A, O, G>,
  aboutDefault = FOR_CHAINS,
): Command<A, O & Readonly<ProblemChoice>, G> {
  return withOptions(command, [
    new Option(
      '--validity <kind>',
      'validity condition: proposed (decide some input), unanimous (if all inputs are equal, ' +
        'decide that value), commit (as in atomic commit), weak (like unanimous, but only in ' +
        `failure-free executions), or sender (decide p0's input if p0 is correct). ${aboutDefault}`,
    ).choices(VALIDITIES) as Option,
    new Option('--uniform', 'require agreement among faulty processes too'),
    new Option(
      '--deadline <rounds>',
      'the round by which to decide if 0, 1, … processes fail, such as 1,2 (default: the last)',
    ).argParser((text) => itemsOf(text).map((round) => parseWholeNumber(round))) as Option,
  ]);
}

/** The problem that the options name, even if that is the textbook's consensus. */
export function requestedProblem(options: ProblemChoice): AgreementProblem | undefined {
  return chosenProblem(options) ?? (options.validity && { validity: options.validity });
}

/** @throws CommandError if the problem does not fit the model */
export function withChosenProblem<M extends Model>(model: M, options: ProblemChoice): M {
  const problem = chosenProblem(options);
  const whole = { ...model, ...(problem && { problem }) };
  const fault = modelFault(whole);
  if (fault) throw modelError(fault, whole);
  return whole;
}

/** @throws CommandError if the options select a problem, although `what` has only consensus */
export function rejectProblem(options: ProblemChoice, what: string): void {
  if (chosenProblem(options) === undefined) return;
  const option = options.uniform ? 'uniform' : options.deadline ? 'deadline' : 'validity';
  throw usageError(`--${option} cannot be used with ${what}`, 'remove one of them');
}

/** The options of a command for chains that may conflict with a problem. */
interface ChainChoice extends ProblemChoice {
  readonly failures?: string | undefined;
  readonly agreement?: number | undefined;
  readonly shard?: unknown;
  readonly result?: string | undefined;
}

/** @throws CommandError if the options select a problem for which there are no chains */
export function assertHasChains(options: ChainChoice): void {
  const { failures, agreement = 1, shard, result } = options;
  if (failures === 'lying' || failures === 'byzantine')
    rejectProblem(options, 'a chain for Byzantine failures');
  if (failures === 'clean-crash') rejectProblem(options, 'a chain for clean crashes');
  if (agreement !== 1) rejectProblem(options, 'a proof for k-set agreement');
  if ((shard ?? result) !== undefined) rejectProblem(options, 'shards');
}

/** @throws CommandError if a file states another problem than the options */
export function assertSameProblem({ problem }: Model, options: ProblemChoice): void {
  const asked = requestedProblem(options);
  const stated = problemFields(problem ?? { validity: 'weak' }).join(' ');
  if (asked && stated !== problemFields(asked).join(' '))
    throw usageError(
      `the chain states its own problem, ${stated}`,
      'remove --validity, --uniform and --deadline',
    );
}
