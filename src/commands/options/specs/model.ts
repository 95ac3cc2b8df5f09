import { type Failures, MAX_VALUES } from '../../../kernel/model/model.js';
import { MAX_AGREEMENT } from '../../../kernel/set-agreement/model.js';
import type { AlgorithmFailures } from '../../../model/failures/adversary.js';
import { ALGORITHM_FAILURES, FAILURES } from '../../../model/failures/failure-kinds.js';
import type { Strategy } from '../../../similarity/generate/strategy.js';
import { type CommandError, usageError } from '../../framework/command-error.js';
import { type ChoiceSpec, oneOf } from '../../framework/declare/option-spec.js';
import { ALL_BUT_CHAIN_FILES, WITH_OWN_SIZE } from '../../framework/declare/subjects.js';
import { numberBetween, parseWholeNumber, processCount } from '../number.js';

/* The options that select a model and its chain. Nothing in this folder imports commander. */

const SIZE = {
  group: 'model',
  common: true,
  notFor: WITH_OWN_SIZE,
  parse: parseWholeNumber,
} as const;

export const SIZE_OPTIONS = {
  n: {
    ...SIZE,
    flags: '-n, --processes <count>',
    description: 'number of processes',
    field: 'processes',
    parse: (text: string) => processCount(text),
  },
  f: {
    ...SIZE,
    flags: '-f, --faulty <count>',
    description: 'maximum number of faulty processes (message-loss: lost messages per round)',
    field: 'faulty',
  },
  rounds: {
    ...SIZE,
    flags: '-r, --rounds <count>',
    description: 'number of rounds (default: same as -f)',
  },
} as const;

/** -f, and -n, which `implyingProcesses` derives from it unless it is given. */
export const REQUIRED_SIZE = {
  f: { ...SIZE_OPTIONS.f, isRequired: true },
  n: { ...SIZE_OPTIONS.n, description: 'number of processes (default: f+2)', isRequired: true },
} as const;

export const VALUES = {
  flags: '--values <count>',
  description: `number of possible input values, from 2 to ${MAX_VALUES} (default: 2)`,
  group: 'model',
  notFor: ['proofFile', 'simplicesFile', 'runFile', 'simplices', 'windowsText'],
  parse: parseWholeNumber,
} as const;

export const AGREEMENT = {
  flags: '--agreement <k>',
  description:
    `allow k different decisions (k-set agreement), from 1 to ${MAX_AGREEMENT} ` +
    '(default: 1, which is consensus)',
  group: 'model',
  notFor: ['proofPage', 'windows'],
  parse: parseWholeNumber,
} as const;

export const FIRST = {
  flags: '--first <number>',
  description: 'number of the first process in input and output (0 or 1)',
  group: 'input',
  notFor: ALL_BUT_CHAIN_FILES,
  parse: numberBetween(0, 1),
} as const;

/** The model of a command that takes executions. See `inferredModel`. */
export const EXECUTION_MODEL_OPTIONS = {
  n: { ...SIZE_OPTIONS.n, description: 'number of processes, for a name such as alpha_1^0' },
  f: { ...SIZE_OPTIONS.f, description: 'maximum number of faulty processes (default: inferred)' },
  rounds: {
    ...SIZE_OPTIONS.rounds,
    description: 'number of rounds (default: same as -f, or inferred)',
  },
  failures: failuresAmong([...FAILURES, 'clean-crash']),
  values: VALUES,
} as const;

/** `--failures` with these choices. If `clean-crash` is missing, the error says why. */
export function failuresAmong<Name extends AlgorithmFailures>(
  choices: readonly Name[],
): ChoiceSpec<'--failures <kind>', Name> {
  return {
    flags: '--failures <kind>',
    description: 'failure model (default: crash)',
    group: 'model',
    common: ['solve', 'refute', 'run', 'valence', 'graph'],
    notFor: ['proofFile', 'simplicesFile', 'runFile'],
    // A proof with lemmas is about crashes, and a Byzantine process can also crash.
    allowedValues: { proofFile: ['byzantine', 'lying'] },
    choices,
    parse(text) {
      if (text === 'clean-crash' && !choices.some((it) => it === text))
        throw cleanCrashError('this command does not support --failures clean-crash');
      return oneOf(choices).parse(text);
    },
  };
}

/**
 * `--failures` for chains, with `byzantine` and any `others`. The parsed value of `byzantine` is
 * `lying`, which is the name in files and JSON and remains a hidden alias.
 */
export function failuresOrByzantine<Other extends 'clean-crash' = never>(
  ...others: Other[]
): ChoiceSpec<'--failures <kind>', Failures | 'lying' | NoInfer<Other>> {
  const spec = failuresAmong([...FAILURES, 'byzantine', ...others]);
  return {
    ...spec,
    parse(text) {
      const name = text === 'lying' ? text : spec.parse(text);
      return name === 'byzantine' ? 'lying' : name;
    },
  };
}

/**
 * `--failures` for a command that runs an algorithm. `byzantine` is parsed even if it is not one of
 * the choices, so that the command can suggest an alternative.
 */
export function algorithmFailures(
  choices: readonly AlgorithmFailures[] = ALGORITHM_FAILURES,
): ChoiceSpec<'--failures <kind>', AlgorithmFailures> {
  const spec = failuresAmong(choices);
  return {
    ...spec,
    parse: (text) => (text === 'byzantine' || text === 'lying' ? 'byzantine' : spec.parse(text)),
  };
}

export function cleanCrashError(message: string): CommandError {
  return usageError(
    message,
    'one round solves consensus with clean crashes, so there is no chain; ' +
      'use refute, run, valence or graph',
  );
}

/** Listed here, so that checking a file does not load the generators. */
const CONSTRUCTIONS: Readonly<Record<Strategy, Strategy>> = {
  textbook: 'textbook',
  short: 'short',
};

/** `--strategy` with the constructions, and with the search if it is named. */
export function strategies<Search extends 'shortest' = never>(
  ...search: Search[]
): ChoiceSpec<'--strategy <strategy>', Strategy | NoInfer<Search>> {
  return {
    flags: '--strategy <strategy>',
    description: 'how to build the chain (default: textbook)',
    group: 'chain',
    notFor: ['file', 'assignment'],
    ...oneOf([...Object.values(CONSTRUCTIONS), ...search]),
  };
}
