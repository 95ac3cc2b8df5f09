import type { Command, OptionValues } from '@commander-js/extra-typings';
import { usageError } from '../../../commands/framework/command-error.js';
import { option, pathArgument } from '../../../commands/framework/declare/option.js';
import { InvalidValue } from '../../../commands/framework/declare/option-spec.js';
import type { AlgorithmModelOptions } from '../../../commands/model/model-of.js';
import type { QuestionOptions } from '../../../commands/model/question.js';
import { withCompletions } from '../../../commands/options/completions.js';
import { agreementOption, valuesOption } from '../../../commands/options/model.js';
import { numberBetween, parseWholeNumber } from '../../../commands/options/number.js';
import { withQuestion } from '../../../commands/options/problem.js';
import { FORGES, type Forge, isByzantine } from '../../../model/failures/adversary.js';
import { INTEGRITY, STANDARD_PROPERTIES } from '../algorithm/property.js';
import type { FullSetting } from '../algorithm/setting.js';
import { isExternal, programReference } from '../isolation/load/modules.js';
import { algorithmCompletions } from './name-clash.js';

export function algorithmArgument() {
  return withCompletions(
    pathArgument(
      '[algorithm]',
      'a file such as mine.py or mine.ts, a package, or a bundled algorithm such as floodset ' +
        '(see "sameview refute --list")',
      'code',
    ),
    algorithmCompletions,
  );
}

/** Options for algorithms in other languages. */
export function withLanguages<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .addOption(
      option(
        '--exec <command>',
        'run the algorithm as a program in any language that speaks the line protocol',
        { group: 'algorithm', path: 'code' },
      ),
    )
    .addOption(
      option(
        '--python <path>',
        'interpreter for a .py file (default: the active virtual environment, ' +
          'python3, python or py)',
        { group: 'algorithm', path: 'code', notFor: ['proofPage'] },
      ),
    )
    .addOption(
      option(
        '--assume-stateless',
        "assume that variables outside a process's state, such as a cache, never affect a result",
        { group: 'algorithm', notFor: ['proofPage'] },
      ),
    );
}

/**
 * The reference to the algorithm that the argument or `--exec` names.
 * @throws CommandError unless exactly one of them is given
 */
export function referenceOf(
  argument: string | undefined,
  { exec, python }: { readonly exec?: string | undefined; readonly python?: string | undefined },
): string {
  if (argument !== undefined && exec !== undefined)
    throw usageError(
      'give either an algorithm or --exec, not both',
      'put the whole command in quotes: --exec "java FloodSet.java"',
    );
  const reference = exec?.trim() ? programReference(exec) : argument;
  if (reference === undefined)
    throw usageError(
      "missing required argument 'algorithm'",
      'give a file such as mine.py, a bundled algorithm such as floodset, or --exec "COMMAND"',
    );
  if (python !== undefined && (exec !== undefined || !isExternal(reference)))
    throw usageError('--python requires a .py file');
  return reference;
}

/** Limits on user code: seconds per execution, and MiB. */
export interface LimitOptions {
  readonly timeout: number;
  readonly memory: number;
  readonly python?: string | undefined;
  readonly rules?: string | undefined;
}

export function rulesOption() {
  return option(
    '--rules <file>',
    "JavaScript module whose properties and byzantineMessages replace the algorithm's own",
    { group: 'problem', path: 'code' },
  );
}

export function withLimits<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .addOption(
      option('--timeout <seconds>', 'time limit per execution', { group: 'algorithm' })
        .argParser(parseWholeNumber)
        .default(10),
    )
    .addOption(
      option('--memory <MiB>', 'memory limit for the algorithm', { group: 'algorithm' })
        .argParser(parseWholeNumber)
        .default(1024),
    );
}

/** The problem that the algorithm must solve. */
export interface ProblemOptions extends QuestionOptions {
  readonly property?: readonly string[] | undefined;
  readonly agreement?: number | undefined;
  readonly values?: number | undefined;
  readonly forge?: Forge | undefined;
  readonly signatures?: true | undefined;
}

export function withProblem<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
  aboutDefault = 'proposed; with Byzantine failures it is unanimous, and only ' +
    'correct inputs count',
) {
  const problemCommand = command
    .addOption(
      option(
        '--forge <messages>',
        'what a Byzantine process may send, as defined in "sameview help refute" (default: ' +
          'well-formed)',
        { group: 'byzantine' },
      ).choices(FORGES),
    )
    .addOption(
      option(
        '--signatures',
        'with Byzantine failures, treat a record with a field "signer" as an unforgeable signature',
        {
          group: 'byzantine',
          whyIgnored: ({ command, options }) =>
            command === 'explore' && !(options['algorithm'] ?? options['exec'])
              ? 'without --algorithm'
              : undefined,
        },
      ),
    )
    .addOption(
      withCompletions(
        option(
          '--property <property>',
          'property to check (repeatable), as listed in "sameview help refute" (default: ' +
            "agreement, validity, termination and the algorithm's own)",
          { group: 'problem', multiple: 'repeated', notFor: ['proofPage'] },
        ).argParser((name, names: readonly string[] | undefined) => [...(names ?? []), name]),
        [...STANDARD_PROPERTIES, 'all'],
      ),
    )
    .addOption(agreementOption())
    .addOption(valuesOption());
  return withQuestion(problemCommand, aboutDefault);
}

/** The options of a command that runs an algorithm, other than the number of processes. */
export interface SettingOptions
  extends Partial<ProblemOptions>,
    Omit<AlgorithmModelOptions, 'processes'> {
  readonly coin?: number | undefined;
  readonly assumeStateless?: true | undefined;
  readonly hashSeed?: number | undefined;
  readonly valueNames?: readonly string[] | undefined;
}

/**
 * Converts the options to the library's form.
 * @throws CommandError for an option that the failure model does not have
 */
export function settingFrom(options: SettingOptions): Omit<FullSetting, 'n'> {
  const {
    faulty: f,
    rounds,
    failures,
    agreement,
    question,
    property,
    values,
    valueNames,
    coin,
    assumeStateless,
    hashSeed,
    forge,
    signatures,
  } = options;
  if ((forge ?? signatures) !== undefined && !isByzantine(options))
    throw usageError(
      `${forge === undefined ? '--signatures' : '--forge'} requires --failures byzantine`,
      'add that option, because only Byzantine processes forge messages',
    );
  const { validity, uniform, deadline } = question?.stated ?? {};
  const properties = question?.name === 'trb' ? [...(property ?? []), INTEGRITY] : property;
  return {
    f,
    rounds,
    failures,
    values,
    valueNames,
    agreement,
    validity,
    uniform,
    deadline,
    properties,
    coin,
    assumeStateless,
    hashSeed,
    forge,
    signatures,
  };
}

export function coinOption(otherwise: string) {
  return option(
    '--coin <number>',
    `common coin for a randomised algorithm, in [0, 1) (default: ${otherwise})`,
    { group: 'algorithm', notFor: ['proofPage'] },
  ).argParser((text) => {
    if (/^\d*\.?\d+(e-\d+)?$/.test(text) && Number(text) < 1) return Number(text);
    throw new InvalidValue('It must be at least 0 and less than 1, such as 0.25.');
  });
}

export function trialsOption(where: string) {
  return option('--trials <count>', `count violations ${where} over this many random coins`, {
    group: 'simulation',
  })
    .argParser(numberBetween(1, 100_000_000))
    .conflicts('coin');
}

export const COIN_HINT =
  'add a fifth parameter named coin to init (Python: __init__); --exec has no coin';

/** The note for `--coin` or `--trials` with an algorithm that ignores the coin. */
export const UNUSED_COIN_NOTE =
  'The algorithm does not take a coin, so every coin gives the same result. ' +
  `To use the coin, ${COIN_HINT}.\n`;
