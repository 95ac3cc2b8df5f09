import { type AgreementProblem, VALIDITIES } from '../../../kernel/model/model.js';
import { PROBLEM_NAMES, type ProblemName } from '../../../model/problem/question.js';
import { usageError } from '../../framework/command-error.js';
import { type OptionTable, oneOf } from '../../framework/declare/option-spec.js';
import { itemsOf } from '../list.js';
import { parseWholeNumber } from '../number.js';

/** Returns the text of `--validity`, whose default depends on the command. */
function validityHelp(byDefault = 'weak, or proposed with --uniform or --deadline'): string {
  return `validity condition, as defined in docs/more/other-models.md (default: ${byDefault})`;
}

/** The options that select the problem of a chain. */
export const PROBLEM_OPTIONS = {
  problem: {
    flags: '--problem <name>',
    description: "the problem to solve (a broadcast delivers p0's input)",
    group: 'problem',
    common: ['solve', 'refute'],
    choices: PROBLEM_NAMES,
    parse: problemNamed,
  },
  validity: {
    flags: '--validity <kind>',
    description: validityHelp(),
    group: 'problem',
    choices: VALIDITIES,
    parse: validityNamed,
  },
  uniform: {
    flags: '--uniform',
    description: 'require agreement among faulty processes too',
    group: 'problem',
  },
  deadline: {
    flags: '--deadline <rounds>',
    description:
      'decision deadlines: 1,2 means by round 1 without failures, and by round 2 with one',
    group: 'problem',
    multiple: 'list',
    parse: (text: string) => itemsOf(text).map((round) => parseWholeNumber(round)),
  },
} as const satisfies OptionTable;

/** `--validity`, in a command whose default is not that of a chain. `byDefault` names it. */
export function validityWithDefault(byDefault: string): typeof PROBLEM_OPTIONS.validity {
  return { ...PROBLEM_OPTIONS.validity, description: validityHelp(byDefault) };
}

function problemNamed(text: string): ProblemName {
  if (text !== 'trb') return oneOf(PROBLEM_NAMES).parse(text);
  throw usageError(
    'only refute and run check the integrity of terminating reliable broadcast',
    'use --problem broadcast, whose lower bounds hold for TRB too',
  );
}

function validityNamed(text: string): AgreementProblem['validity'] {
  if (text === 'commit' || !PROBLEM_NAMES.some((name) => name === text))
    return oneOf(VALIDITIES).parse(text);
  throw usageError(`${text} is a problem, not a validity condition`, `use --problem ${text}`);
}
