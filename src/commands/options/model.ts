import type { Command, OptionValues } from '@commander-js/extra-typings';
import { MAX_AGREEMENT } from '../../kernel/set-agreement/model.js';
import type { AlgorithmFailures } from '../../model/failures/adversary.js';
import { ALGORITHM_FAILURES, FAILURES } from '../../model/failures/failure-kinds.js';
import { option, optionFrom } from '../framework/declare/option.js';
import { impliedProcesses } from '../model/model-of.js';
import { parseWholeNumber } from './number.js';
import { failuresAmong, failuresOrByzantine, SIZE_OPTIONS, VALUES } from './specs/model.js';

/** Adds -f, which is required, and -n, which follows from it unless it is given. */
export function withSize<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  const sized = command
    .addOption(faultyOption().makeOptionMandatory())
    .addOption(processesOption('number of processes (default: f+2)').makeOptionMandatory());
  return sized.on('option:faulty', () => {
    if (sized.getOptionValueSource('processes') === 'cli') return;
    const processes = impliedProcesses(Number(sized.getOptionValue('faulty')));
    sized.setOptionValueWithSource('processes', processes, 'implied');
  });
}

/** Adds the model options to a command. */
export function withModel<A extends unknown[], O extends OptionValues, G extends OptionValues>(
  command: Command<A, O, G>,
) {
  return withSize(command)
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

export function processesOption(description: string = SIZE_OPTIONS.n.description) {
  return optionFrom({ ...SIZE_OPTIONS.n, description });
}

export function faultyOption(description: string = SIZE_OPTIONS.f.description) {
  return optionFrom({ ...SIZE_OPTIONS.f, description });
}

export function roundsOption(description: string = SIZE_OPTIONS.rounds.description) {
  return optionFrom({ ...SIZE_OPTIONS.rounds, description });
}

function failuresOptionWith<Name extends AlgorithmFailures>(names: readonly Name[]) {
  return optionFrom(failuresAmong(names));
}

/** The `--failures` option with the choices that a chain file can state. */
export function chainFailuresOption() {
  return failuresOptionWith(FAILURES);
}

export function failuresOrByzantineOption() {
  return optionFrom(failuresOrByzantine());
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
  return optionFrom(VALUES);
}

export function agreementOption() {
  return option(
    '--agreement <k>',
    `allow k different decisions (k-set agreement), from 1 to ${MAX_AGREEMENT} ` +
      '(default: 1, which is consensus)',
    { group: 'model', notFor: ['proofPage', 'windows'] },
  ).argParser(parseWholeNumber);
}
