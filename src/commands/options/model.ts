import type { Command, OptionValues } from '@commander-js/extra-typings';
import { type Failures, MAX_VALUES } from '../../kernel/model/model.js';
import { MAX_AGREEMENT } from '../../kernel/set-agreement/model.js';
import type { AlgorithmFailures } from '../../model/failures/adversary.js';
import { ALGORITHM_FAILURES, FAILURES } from '../../model/failures/failure-kinds.js';
import { type CommandError, usageError } from '../framework/command-error.js';
import { option } from '../framework/declare/option.js';
import { WITH_OWN_SIZE } from '../framework/declare/subjects.js';
import { parseWholeNumber, processCount } from './number.js';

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
