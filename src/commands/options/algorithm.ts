import {
  Argument,
  type Command,
  InvalidArgumentError,
  Option,
  type OptionValues,
} from '@commander-js/extra-typings';
import { DEMANDS, VALIDITIES, type Validity } from '../../refute/algorithm/property.js';
import { bundled } from '../../refute/bundled/bundled.js';
import { agreementOption, valuesOption } from './model.js';
import { numberBetween, wholeNumber } from './number.js';
import { offering } from './offered.js';

export function algorithmArgument() {
  return offering(
    new Argument(
      '<algorithm>',
      `a file such as ./mine.ts, a package, or one of ${ALGORITHMS.join(', ')}`,
    ),
    ALGORITHMS,
  );
}

/** The names of the algorithms that come with the program. */
export const ALGORITHMS: readonly string[] = [...bundled.keys()];

/** The limits of user code: seconds for an execution, and mebibytes. */
export interface LimitOptions {
  readonly timeout: number;
  readonly memory: number;
}

export function withLimits<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .option('--timeout <seconds>', 'the longest time for one execution', wholeNumber, 10)
    .option('--memory <MiB>', 'the most memory for the algorithm', wholeNumber, 1024);
}

/** What an algorithm is to solve. */
export interface ProblemOptions {
  readonly property?: readonly string[] | undefined;
  readonly agreement?: number | undefined;
  readonly validity?: Validity | undefined;
  readonly values?: number | undefined;
}

export function withProblem<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .addOption(
      offering(
        new Option(
          '--property <property>',
          'a property to check: agreement, validity, termination, uniform (agreement among all ' +
            'processes, also faulty ones), all of these, or one that the module exports; can be ' +
            'given several times (default: agreement, validity and termination)',
        ).argParser((name, names: readonly string[] | undefined) => [...(names ?? []), name]),
        [...DEMANDS, 'all'],
      ),
    )
    .addOption(agreementOption())
    .addOption(
      new Option(
        '--validity <kind>',
        'what may be decided: a proposed value; anything unless all propose the same; as in ' +
          'atomic commit, 1 if all vote 1, and 0 if one votes 0 or fails or a message is lost; ' +
          'or anything unless all propose the same and nothing fails',
      ).choices(VALIDITIES),
    )
    .addOption(valuesOption());
}

/** The same for the library. */
export function demandsOf({ property, agreement, validity, values }: ProblemOptions) {
  const properties = property?.flatMap((name): readonly string[] =>
    name === 'all' ? DEMANDS : [name],
  );
  return { properties, agreement, validity, values };
}

export function coinOption(otherwise: string) {
  return new Option(
    '--coin <number>',
    `the common coin of a randomised algorithm, from 0 to below 1 (default: ${otherwise})`,
  ).argParser((text) => {
    if (/^\d*\.?\d+(e-\d+)?$/.test(text) && Number(text) < 1) return Number(text);
    throw new InvalidArgumentError('It must be a number from 0 to below 1, such as 0.25.');
  });
}

export function trialsOption(where: string) {
  return new Option('--trials <count>', `count the failures ${where} with this many random coins`)
    .argParser(numberBetween(1, 100_000_000))
    .conflicts('coin');
}

/** Tells a user who gives or draws coins that the algorithm takes none. */
export const TAKES_NO_COIN =
  'The algorithm takes no coin, so every coin gives the same result. To take it, write ' +
  'init(p, n, f, input, coin), or add usesCoin: true.\n';
