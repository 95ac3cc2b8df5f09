import { usageError } from '../../../commands/framework/command-error.js';
import type { Declare, Reply } from '../../../commands/framework/declare/declaration.js';
import { type HelpExample, withExamples } from '../../../commands/framework/declare/examples.js';
import { withTable } from '../../../commands/framework/declare/option.js';
import type { OptionTable } from '../../../commands/framework/declare/option-spec.js';
import { reportFields } from '../../../commands/framework/declare/result.js';
import type { Context } from '../../../commands/framework/host/context.js';
import { perform } from '../../../commands/framework/host/perform.js';
import { type AlgorithmModelOptions, algorithmModelOf } from '../../../commands/model/model-of.js';
import {
  modelWithProblem,
  type QuestionOptions,
  unanswered,
} from '../../../commands/model/question.js';
import { implyingProcesses } from '../../../commands/options/model.js';
import { parseWholeNumber } from '../../../commands/options/number.js';
import { optionalPictureOptions } from '../../../commands/options/picture.js';
import { askingQuestion } from '../../../commands/options/problem.js';
import {
  AGREEMENT,
  algorithmFailures,
  FIRST,
  REQUIRED_SIZE,
  SIZE_OPTIONS,
} from '../../../commands/options/specs/model.js';
import { JSON_OUTPUT } from '../../../commands/options/specs/output.js';
import { PROBLEM_OPTIONS, validityWithDefault } from '../../../commands/options/specs/problem.js';
import { PICTURE_FORMATS } from '../../../draw/output/formats.js';
import type { Model } from '../../../kernel/model/model.js';
import { isByzantine } from '../../../model/failures/adversary.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { statedProblem } from '../../../model/problem/question.js';
import { DEFAULT_SEARCH_LIMIT } from '../../../similarity/problem-search/search.js';
import { evidenceAsAsked } from '../analyses/solve/as-asked.js';
import { Budget } from '../analyses/solve/budget.js';
import { earliestDeadlines } from '../analyses/solve/earliest.js';
import { type RoundBounds, solve } from '../analyses/solve/solve.js';
import { boundsAnswer, earliestAnswer } from '../report/solve.js';
import { nonUniformWarnings } from './option-warnings.js';
import { checkCommandWords } from './solve/check-command.js';
import { assertWritable, type EvidenceFiles, withEvidence } from './solve/evidence-files.js';

const HELP = `
Every chain is checked as by "check", and every algorithm as by "refute", before it is reported.

Exit code: 0 if solved or possible, 1 if impossible, 3 if a limit was reached.
`;

const EXAMPLES: readonly HelpExample[] = [
  ['Find the rounds that atomic commit needs', 'solve -n 4 -f 2 --problem commit'],
  ['Ask whether one round is enough for broadcast', 'solve -n 3 -f 1 -r 1 --problem broadcast'],
  [
    'Find out how early uniform consensus can decide',
    'solve -n 4 -f 2 --problem uniform-consensus --early',
  ],
  ['Save both halves of the answer', 'solve -n 3 -f 1 --chain lower.chain --algorithm upper.mjs'],
];

const RESULT = reportFields(
  'verdict',
  'model',
  'problem',
  'rounds',
  'atLeast',
  'atMost',
  'deadline',
);

const OPTIONS = {
  ...REQUIRED_SIZE,
  rounds: { ...SIZE_OPTIONS.rounds, description: 'only ask whether this many rounds are enough' },
  failures: algorithmFailures(),
  first: FIRST,
  ...PROBLEM_OPTIONS,
  validity: validityWithDefault('proposed, or unanimous with Byzantine failures'),
  ...optionalPictureOptions(PICTURE_FORMATS, 'draw the chain in this file'),
  early: {
    flags: '--early',
    description:
      'find the earliest deadline for each number of failures, with -r rounds (default: f+1)',
    group: 'problem',
    common: true,
    conflicts: ['deadline'],
  },
  chain: {
    flags: '--chain <file>',
    description: 'write the chain or proof to this file (NAME.json for JSON)',
    group: 'output',
    path: 'output',
  },
  algorithm: {
    flags: '--algorithm <file>',
    description: 'write the algorithm to this file, as a JavaScript module',
    group: 'algorithm',
    path: 'output',
  },
  limit: {
    flags: '--limit <count>',
    description:
      'maximum number of executions in one search, which also scales the limit of a proof',
    group: 'search',
    parse: parseWholeNumber,
    default: DEFAULT_SEARCH_LIMIT,
  },
  agreement: { ...AGREEMENT, isHidden: true },
  signatures: { flags: '--signatures', description: '', group: 'byzantine', isHidden: true },
  json: JSON_OUTPUT,
} as const satisfies OptionTable;

export const declare: Declare = (command, context, toAction) => {
  const baseCommand = withExamples(command, EXAMPLES).description(
    'Finds the number of rounds that an agreement problem needs: a chain shows that fewer are ' +
      'impossible, and an algorithm shows that they are enough.',
  );
  askingQuestion(implyingProcesses(withTable(baseCommand, OPTIONS)))
    .addHelpText('after', HELP)
    .action(toAction(RESULT, (options) => answer(context, options)));
};

interface SolveOptions extends AlgorithmModelOptions, QuestionOptions, EvidenceFiles {
  readonly early?: true | undefined;
  readonly limit: number;
  readonly agreement?: number | undefined;
  readonly signatures?: true | undefined;
}

const TASK = { doing: 'searching', unit: 'steps' };

async function answer(context: Context, options: SolveOptions): Promise<Reply> {
  const {
    early,
    limit,
    faulty,
    rounds = early ? faulty + 1 : undefined,
    chain,
    question,
  } = options;
  rejectOtherQuestions(options);
  const model = modelFor({ ...options, rounds: rounds ?? 0 });
  await assertWritable(context, options);
  const budget = new Budget(limit);
  const notesOn = ({ impossible, possible }: RoundBounds): readonly string[] => [
    ...(possible ? nonUniformWarnings(context, model) : []),
    ...(chain && impossible ? checkCommandWords(context, chain, impossible, model, question) : []),
  ];
  let bounds = await perform(context, TASK, solve(model, budget, rounds));
  if (early && bounds.possible) {
    const found = await perform(context, TASK, earliestDeadlines(model, budget));
    const { rows, together } = found;
    const possible = together?.kind === 'possible' ? together : undefined;
    bounds = { impossible: rows.at(-1)?.impossible, possible };
    return withEvidence(
      context,
      earliestAnswer(model, found, budget, notesOn(bounds)),
      bounds,
      options,
    );
  }
  if (chain !== undefined) {
    const asked = { rounds, isTextbook: statedProblem(question) === undefined };
    const impossible = await perform(context, TASK, evidenceAsAsked(bounds, model, asked, budget));
    bounds = { ...bounds, impossible };
  }
  const verdict = boundsAnswer(model, bounds, { asked: rounds, budget, notes: notesOn(bounds) });
  return withEvidence(context, verdict, bounds, options);
}

/** @throws CommandError for a question that other commands answer */
function rejectOtherQuestions(options: SolveOptions): void {
  const { processes, faulty, agreement = 1, signatures } = options;
  const size = `-n ${processes} -f ${faulty}`;
  if (agreement !== 1) {
    const setting = `${size} --agreement ${agreement}`;
    const rounds = Math.max(0, Math.floor(Math.min(faulty, processes - agreement - 1) / agreement));
    throw usageError(
      'solve does not cover k-set agreement',
      `for the lower bound, run "sameview generate ${setting} -r ${rounds} | sameview check -", ` +
        `and for the algorithm, "sameview refute floodmin ${setting} -r ${rounds + 1}"`,
    );
  }
  if (signatures) {
    const setting = `${size} --problem broadcast`;
    const rounds = Math.max(0, Math.min(faulty, processes - 2));
    throw usageError(
      'solve does not cover signatures',
      `the lower bound for crashes still holds, so run "sameview check ${setting} -r ${rounds}", ` +
        `and for the algorithm, "sameview refute dolev-strong ${setting} --failures byzantine ` +
        '--signatures"',
    );
  }
}

/** @throws CommandError */
function modelFor(options: SolveOptions): Model {
  const model = algorithmModelOf(options);
  const { question, early } = options;
  const { uniform, deadline } = question.problem;
  if (isByzantine(model) && (uniform || deadline))
    throw unanswered(question, '--failures byzantine');
  if (early && (isByzantine(model) || !failuresOf(model).blamesProcesses))
    throw usageError(`--early cannot be used with --failures ${options.failures}`);
  if (model.f === model.n && failuresOf(model).blamesProcesses)
    throw usageError('solve needs a correct process', 'make -f smaller than -n');
  return modelWithProblem(model, question.problem);
}
