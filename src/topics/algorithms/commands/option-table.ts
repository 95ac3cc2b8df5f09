import {
  InvalidValue,
  type OptionSpec,
  type OptionTable,
  oneOf,
} from '../../../commands/framework/declare/option-spec.js';
import {
  numberBetween,
  parseWholeNumber,
  positiveCount,
} from '../../../commands/options/number.js';
import { DIAGRAM_OPTIONS } from '../../../commands/options/specs/diagram.js';
import { AGREEMENT, SIZE_OPTIONS, VALUES } from '../../../commands/options/specs/model.js';
import { PROBLEM_OPTIONS, validityWithDefault } from '../../../commands/options/specs/problem.js';
import { FORGES } from '../../../model/failures/adversary.js';
import { PROBLEM_NAMES } from '../../../model/problem/question.js';
import { STANDARD_PROPERTIES } from '../algorithm/property.js';
import { MAX_HASH_SEED } from '../algorithm/setting.js';

/* The options that the commands for algorithms share. The library validates by these rows too. */

/** Options for algorithms in other languages. */
export const LANGUAGE_OPTIONS = {
  exec: {
    flags: '--exec <command>',
    description: 'run the algorithm as a program in any language that speaks the line protocol',
    group: 'algorithm',
    path: 'code',
  },
  python: {
    flags: '--python <path>',
    description:
      'interpreter for a .py file (default: the active virtual environment, ' +
      'python3, python or py)',
    group: 'algorithm',
    path: 'code',
    notFor: ['proofPage'],
  },
  assumeStateless: {
    flags: '--assume-stateless',
    description:
      "assume that variables outside a process's state, such as a cache, never affect a result",
    group: 'algorithm',
    notFor: ['proofPage'],
  },
} as const satisfies OptionTable;

export const LIMIT_OPTIONS = {
  timeout: {
    flags: '--timeout <seconds>',
    description: 'time limit per execution',
    group: 'algorithm',
    parse: parseWholeNumber,
    default: 10,
  },
  memory: {
    flags: '--memory <MiB>',
    description: 'memory limit for the algorithm',
    group: 'algorithm',
    parse: parseWholeNumber,
    default: 1024,
  },
} as const satisfies OptionTable;

/** The problem that the algorithm must solve, and what the adversary may send. */
export const ALGORITHM_PROBLEM_OPTIONS = {
  forge: {
    flags: '--forge <messages>',
    description:
      'what a Byzantine process may send, as defined in "sameview help refute" (default: ' +
      'well-formed)',
    group: 'byzantine',
    ...oneOf(FORGES),
  },
  signatures: {
    flags: '--signatures',
    description:
      'with Byzantine failures, treat a record with a field "signer" as an unforgeable signature',
    group: 'byzantine',
    whyIgnored: ({ command, options }) =>
      command === 'explore' && !(options['algorithm'] ?? options['exec'])
        ? 'without --algorithm'
        : undefined,
  },
  property: {
    flags: '--property <property>',
    description:
      'property to check (repeatable), as listed in "sameview help refute" (default: ' +
      "agreement, validity, termination and the algorithm's own)",
    group: 'problem',
    multiple: 'repeated',
    notFor: ['proofPage'],
    completions: [...STANDARD_PROPERTIES, 'all'],
  },
  agreement: { ...AGREEMENT, parse: positiveCount },
  values: VALUES,
  ...PROBLEM_OPTIONS,
  problem: {
    ...PROBLEM_OPTIONS.problem,
    ...oneOf([...PROBLEM_NAMES, 'trb']),
    description: "the problem to solve (a broadcast delivers p0's input; trb adds integrity)",
  },
  validity: validityWithDefault(
    'proposed; with Byzantine failures it is unanimous, and only correct inputs count',
  ),
} as const satisfies OptionTable;

/** The size in which an algorithm runs, in a command that also takes an execution. */
export const EXECUTION_SIZE_OPTIONS = {
  n: { ...SIZE_OPTIONS.n, description: "number of processes (default: the execution's)" },
  f: { ...SIZE_OPTIONS.f, isRequired: true },
  rounds: {
    ...SIZE_OPTIONS.rounds,
    description: "number of rounds to run (default: the algorithm's own)",
  },
} as const satisfies OptionTable;

/** `--value-names`, which for an algorithm also applies without a diagram. */
export const DECISION_NAMES = {
  flags: '--value-names <names>',
  description:
    'names for the values, such as "RETREAT,ATTACK", which the algorithm may also decide',
  group: 'problem',
  notFor: ['file', 'windows', 'proofPage'],
  parse: DIAGRAM_OPTIONS.valueNames.parse,
} as const satisfies OptionSpec;

/** What `refute` adds to its verdict, and which verdicts count as success. */
export const VERDICT_OPTIONS = {
  acceptUnproven: {
    flags: '--accept-unproven',
    description: 'exit with 0 if an incomplete search finds no counterexample',
    group: 'search',
  },
  unconditional: {
    flags: '--unconditional',
    description: 'exit with 3 if a proof needs an assumption',
    group: 'search',
    conflicts: ['acceptUnproven'],
  },
  smallest: {
    flags: '--smallest',
    description: 'also find the smallest n, and then f, with a counterexample',
    group: 'search',
  },
} as const satisfies OptionTable;

export const HASH_SEED = {
  flags: '--hash-seed <number>',
  description: 'PYTHONHASHSEED for a Python algorithm (default: 0)',
  group: 'algorithm',
  parse: numberBetween(0, MAX_HASH_SEED),
} as const satisfies OptionSpec;

export const RULES = {
  flags: '--rules <file>',
  description:
    "JavaScript module whose properties and byzantineMessages replace the algorithm's own",
  group: 'problem',
  path: 'code',
} as const satisfies OptionSpec;

export function coinSpec(otherwise: string) {
  return {
    flags: '--coin <number>',
    description: `common coin for a randomised algorithm, in [0, 1) (default: ${otherwise})`,
    group: 'algorithm',
    notFor: ['proofPage'],
    parse: (text: string): number => {
      if (/^\d*\.?\d+(e-\d+)?$/.test(text) && Number(text) < 1) return Number(text);
      throw new InvalidValue('It must be at least 0 and less than 1, such as 0.25.');
    },
  } as const satisfies OptionSpec;
}

export function trialsSpec(where: string) {
  return {
    flags: '--trials <count>',
    description: `count violations ${where} over this many random coins`,
    group: 'simulation',
    parse: numberBetween(1, 100_000_000),
    conflicts: ['coin'],
  } as const satisfies OptionSpec;
}
