import { FORGES } from '../../../model/failures/adversary.js';
import { ALGORITHM_FAILURES } from '../../../model/failures/failure-kinds.js';
import { PROBLEM_NAMES } from '../../../model/problem/question.js';
import { problemProperties } from '../../../proof/read/json/schema.js';
import type { Acceptable } from '../grading/assignment.js';

const ACCEPTABLE: Readonly<Record<Acceptable, true>> = {
  opaque: true,
  library: true,
  unrepeatable: true,
  unchecked: true,
  program: true,
  'printed-state': true,
  'hash-seed': true,
  exception: true,
  'whole-messages': true,
  'own-messages': true,
  'vector-length': true,
  'opaque-signature': true,
  unbuildable: true,
  unproven: true,
};

function integer(minimum: number, description: string, maximum = 1_000_000) {
  return { type: 'integer', minimum, maximum, description } as const;
}

/** The fields of a chain part or a test that select the problem. */
export const questionProperties = {
  problem: { enum: PROBLEM_NAMES, description: 'The problem to solve (default: consensus).' },
  ...problemProperties,
} as const;

const test = {
  type: 'object',
  description: 'One search. Most fields are options of "sameview refute".',
  properties: {
    n: integer(1, 'The number of processes.'),
    f: integer(0, 'The maximum number of faulty processes.'),
    failures: { enum: ALGORITHM_FAILURES, description: 'The failure model (default: crash).' },
    rounds: integer(0, "Run this many rounds instead of the algorithm's own."),
    maxRounds: integer(0, 'The algorithm is wrong if its own number of rounds is larger.'),
    properties: {
      type: 'array',
      items: { type: 'string' },
      minItems: 1,
      description:
        'Standard properties, those of the rules, or "all" (default: agreement, validity and ' +
        'termination).',
    },
    agreement: integer(1, 'The number of different decisions that are allowed.'),
    ...questionProperties,
    values: integer(2, 'The number of possible input values.'),
    forge: { enum: FORGES, description: 'What a Byzantine process may send.' },
    signatures: { type: 'boolean', description: 'Whether signatures are unforgeable.' },
    coin: { type: 'number', minimum: 0, exclusiveMaximum: 1, description: 'The common coin.' },
    assumeStateless: { type: 'boolean', description: 'Whether to skip the check of variables.' },
    method: { enum: ['exhaustive', 'random'], description: 'How to search (default: automatic).' },
    limit: integer(1, 'The maximum number of states or random executions.', 2 ** 50),
    seed: integer(0, 'The seed of a random search (default: 1).', 2 ** 32 - 1),
    timeout: integer(1, 'The time limit for one execution, in seconds (default: 10).'),
    totalTimeout: integer(1, 'The time limit for the whole test, in seconds (default: 120).'),
    memory: integer(1, 'The memory limit in MiB (default: 1024).'),
    weight: {
      type: 'number',
      exclusiveMinimum: 0,
      description: 'The relative weight. If any test has one, each passed test earns its share.',
    },
    accept: {
      type: 'array',
      items: { enum: Object.keys(ACCEPTABLE) },
      description:
        'What counts as correct instead of needing review: kinds of assumptions, or no ' +
        'counterexample (unproven).',
    },
  },
  required: ['n', 'f'],
  additionalProperties: false,
} as const;

/** The field `algorithm` of a part in an assignment file. */
export const algorithmSchema = {
  type: 'object',
  description: 'The tests for an algorithm that is submitted as NAME.py, NAME.ts or NAME.js.',
  properties: {
    tests: { type: 'array', items: test, minItems: 1 },
    rules: {
      type: 'string',
      minLength: 1,
      description: 'A module that exports properties or byzantineMessages, relative to this file.',
    },
    python: {
      type: 'string',
      pattern: '^3\\.\\d{1,2}$',
      description: 'The oldest Python version that may run the submissions, such as "3.12".',
    },
  },
  required: ['tests'],
  additionalProperties: false,
} as const;
