import { usageError } from '../../../commands/framework/command-error.js';
import { pathArgument } from '../../../commands/framework/declare/option.js';
import type { AlgorithmModelOptions } from '../../../commands/model/model-of.js';
import type { QuestionOptions } from '../../../commands/model/question.js';
import { withCompletions } from '../../../commands/options/completions.js';
import { type Forge, isByzantine } from '../../../model/failures/adversary.js';
import { INTEGRITY } from '../algorithm/property.js';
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

/** The problem that the algorithm must solve. */
export interface ProblemOptions extends QuestionOptions {
  readonly property?: readonly string[] | undefined;
  readonly agreement?: number | undefined;
  readonly values?: number | undefined;
  readonly forge?: Forge | undefined;
  readonly signatures?: true | undefined;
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
  const { question, property, forge, signatures } = options;
  if ((forge ?? signatures) !== undefined && !isByzantine(options))
    throw usageError(
      `${forge === undefined ? '--signatures' : '--forge'} requires --failures byzantine`,
      'add that option, because only Byzantine processes forge messages',
    );
  const { validity, uniform, deadline } = question?.stated ?? {};
  const properties = question?.name === 'trb' ? [...(property ?? []), INTEGRITY] : property;
  return {
    f: options.faulty,
    rounds: options.rounds,
    failures: options.failures,
    values: options.values,
    valueNames: options.valueNames,
    agreement: options.agreement,
    validity,
    uniform,
    deadline,
    properties,
    coin: options.coin,
    assumeStateless: options.assumeStateless,
    hashSeed: options.hashSeed,
    forge,
    signatures,
  };
}

export const COIN_HINT =
  'add a fifth parameter named coin to init (Python: __init__); --exec has no coin';

/** The note for `--coin` or `--trials` with an algorithm that ignores the coin. */
export const UNUSED_COIN_NOTE =
  'The algorithm does not take a coin, so every coin gives the same result. ' +
  `To use the coin, ${COIN_HINT}.\n`;

/** With more processes, finding the messages that cause a violation takes too long for a figure. */
export const MAX_TRACED_PROCESSES = 100;
