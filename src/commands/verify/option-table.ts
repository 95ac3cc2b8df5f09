import { CHECK_OPTIONS } from '../check/option-table.js';
import type { OptionTable } from '../framework/declare/option-spec.js';
import { PROBLEM_OPTIONS } from '../options/specs/problem.js';

const { n, f, rounds, failures, values, first, hints, reporter } = CHECK_OPTIONS;

/** The options of `check` that state the question or shape the output. None can weaken the rule. */
export const VERIFY_OPTIONS = {
  n,
  f,
  rounds: { ...rounds, description: 'number of rounds (default: those of the whole bound)' },
  failures,
  values,
  ...PROBLEM_OPTIONS,
  first,
  hints,
  reporter,
} as const satisfies OptionTable;
