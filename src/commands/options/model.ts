import type { Command, OptionValues } from '@commander-js/extra-typings';
import {
  type Failures,
  MAX_VALUES,
  type Model,
  type ModelFault,
  modelFault,
} from '../../kernel/model/model.js';
import { MAX_AGREEMENT } from '../../kernel/set-agreement/model.js';
import {
  type AlgorithmFailures,
  type AlgorithmModel,
  failureFields,
  failuresName,
} from '../../model/failures/adversary.js';
import { ALGORITHM_FAILURES, FAILURES } from '../../model/failures/failure-kinds.js';
import { explainModelFault } from '../../model/notation/explain-execution.js';
import { normalizeModel } from '../../model/variant.js';
import { notProvable } from '../../similarity/generate/provable.js';
import { CommandError, usageError } from '../framework/command-error.js';
import { option } from '../framework/declare/option.js';
import { WITH_OWN_SIZE } from '../framework/declare/subjects.js';
import { parseWholeNumber, processCount } from './number.js';

/** The model options from the command line. */
export interface ModelOptions {
  readonly processes: number;
  readonly faulty: number;
  readonly rounds?: number | undefined;
  readonly failures?: Failures | undefined;
  readonly values?: number | undefined;
}

/** Adds the model options to a command. Both n and f are required. */
export function withModel<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return command
    .addOption(processesOption().makeOptionMandatory())
    .addOption(faultyOption().makeOptionMandatory())
    .addOption(roundsOption())
    .addOption(failuresOptionWith([...FAILURES, 'clean-crash']))
    .addOption(valuesOption());
}

/** Adds the model options of a command that takes executions. See `inferredModel`. */
export function withExecutionModel<
  A extends unknown[],
  O extends OptionValues,
  G extends OptionValues,
>(command: Command<A, O, G>) {
  return command
    .addOption(processesOption('number of processes, for a name such as alpha_1^0'))
    .addOption(faultyOption('maximum number of faulty processes (default: inferred)'))
    .addOption(roundsOption('number of rounds (default: same as -f, or inferred)'))
    .addOption(failuresOptionWith([...FAILURES, 'clean-crash']))
    .addOption(valuesOption());
}

export function processesOption(description = 'number of processes') {
  return option('-n, --processes <count>', description, {
    group: 'model',
    common: true,
    notFor: WITH_OWN_SIZE,
  }).argParser(processCount);
}

export function faultyOption(
  description = 'maximum number of faulty processes (message-loss: lost messages per round)',
) {
  return option('-f, --faulty <count>', description, {
    group: 'model',
    common: true,
    notFor: WITH_OWN_SIZE,
  }).argParser(parseWholeNumber);
}

export function roundsOption(description = 'number of rounds (default: same as -f)') {
  return option('-r, --rounds <count>', description, {
    group: 'model',
    common: true,
    notFor: WITH_OWN_SIZE,
  }).argParser(parseWholeNumber);
}

/** The `--failures` option with these choices. If `clean-crash` is missing, the error says why. */
function failuresOptionWith<Name extends AlgorithmFailures>(names: readonly Name[]) {
  const declared = option('--failures <kind>', 'failure model (default: crash)', {
    group: 'model',
    common: true,
    notFor: ['proofFile', 'simplicesFile', 'runFile'],
  }).choices(names);
  const parseChoice = declared.parseArg!;
  return declared.argParser((text): Name => {
    if (text !== 'clean-crash' || names.includes(text as Name))
      return parseChoice(text, undefined) as never;
    throw cleanCrashError('this command does not support --failures clean-crash');
  });
}

/** The `--failures` option with the choices that a chain file can state. */
export function chainFailuresOption() {
  return failuresOptionWith(FAILURES);
}

export function cleanCrashError(message: string): CommandError {
  return usageError(
    message,
    'one round solves consensus with clean crashes, so there is no chain; ' +
      'use refute, run, valence or graph',
  );
}

/**
 * The `--failures` option for chains, with `byzantine` and any `others`. The parsed value of
 * `byzantine` is `lying`, which is the name in files and JSON and remains a hidden alias.
 */
export function failuresOrByzantineOption<Other extends AlgorithmFailures = never>(
  ...others: Other[]
) {
  const option = failuresOptionWith([...FAILURES, 'byzantine', ...others]);
  const parseChoice = option.parseArg!;
  return option.argParser((text): Failures | 'lying' | Other =>
    text === 'byzantine' || text === 'lying' ? 'lying' : (parseChoice(text, undefined) as never),
  );
}

/**
 * The `--failures` option of a command that runs an algorithm. `byzantine` is parsed even if it is
 * not one of the choices, so that the command can suggest an alternative.
 */
export function algorithmFailuresOption(
  choices: readonly AlgorithmFailures[] = ALGORITHM_FAILURES,
) {
  const option = failuresOptionWith(choices);
  const parseChoice = option.parseArg!;
  return option.argParser(
    (text): AlgorithmFailures =>
      text === 'byzantine' || text === 'lying'
        ? 'byzantine'
        : (parseChoice(text, undefined) as never),
  );
}

/** The model options of a command that runs an algorithm. */
export interface AlgorithmModelOptions extends Omit<ModelOptions, 'failures'> {
  readonly failures?: AlgorithmFailures | undefined;
}

/** The options `O`, in which `failures` may also be `lying`, meaning Byzantine. */
export type OrByzantine<O> = Omit<O, 'failures'> & {
  readonly failures?: Failures | 'lying' | undefined;
};

/**
 * The options for a chain, or undefined if they select the proof that Byzantine agreement needs n >
 * 3f. Byzantine failures select that proof unless n > 3f and -r is given, without --algorithm or
 * --agreement. In that case the crash chain is used, because a Byzantine process can also crash.
 * @throws CommandError if that many rounds are enough for Byzantine failures
 */
export function asChainOptions<O extends OrByzantine<Partial<Omit<ModelOptions, 'values'>>>>(
  given: O,
) {
  const { failures, ...others } = given;
  if (failures !== 'lying') return { ...others, failures: failures as Failures | undefined };
  const { processes, faulty, rounds } = given;
  if (processes === undefined || faulty === undefined || rounds === undefined) return undefined;
  if (processes <= 3 * faulty || 'algorithm' in given || 'agreement' in given) return undefined;
  const model = modelOf({ processes, faulty, rounds });
  const whyNotProvable = notProvable({ ...model, ...failureFields('byzantine') });
  if (whyNotProvable) throw new CommandError(whyNotProvable);
  return { ...others, failures: undefined };
}

export function valuesOption() {
  return option(
    '--values <count>',
    `number of possible input values, from 2 to ${MAX_VALUES} (default: 2)`,
    {
      group: 'model',
      notFor: ['proofFile', 'simplicesFile', 'runFile', 'simplices', 'windowsText'],
    },
  ).argParser(parseWholeNumber);
}

export function agreementOption() {
  return option(
    '--agreement <k>',
    `allow k different decisions (k-set agreement), from 1 to ${MAX_AGREEMENT} ` +
      '(default: 1, which is consensus)',
    { group: 'model', notFor: ['proofPage', 'windows'] },
  ).argParser(parseWholeNumber);
}

/** The model that the options describe. @throws CommandError if there is no such model */
export function modelOf(options: ModelOptions): Model {
  const { processes: n, faulty: f, rounds = f, failures = 'crash', values = 2 } = options;
  const model = normalizeModel({ n, f, rounds, failures, values });
  const fault = modelFault(model);
  if (fault) throw modelError(fault, model);
  return model;
}

/** Like `modelOf`, for any failures that an algorithm can be run with. */
export function algorithmModelOf(options: AlgorithmModelOptions): AlgorithmModel {
  const { adversary, failures } = failureFields(failuresName(options));
  return { ...modelOf({ ...options, failures }), ...(adversary && { adversary }) };
}

export function modelError(fault: ModelFault, model: Model): CommandError {
  return new CommandError({ code: fault.code, at: undefined, ...explainModelFault(fault, model) });
}

/** The options that describe a model, as in `-n 4 -f 2 --values 3`. Defaults are left out. */
export function modelArguments(model: Model): string {
  const { n, f, rounds, values } = model;
  const failures = failuresName(model);
  return [
    `-n ${n} -f ${f}`,
    ...(rounds === f ? [] : [`-r ${rounds}`]),
    ...(failures === 'crash' ? [] : [`--failures ${failures}`]),
    ...(values === undefined || values === 2 ? [] : [`--values ${values}`]),
  ].join(' ');
}
