import { basename, resolve } from 'node:path';
import { Option } from '@commander-js/extra-typings';
import {
  type Assignment,
  FEEDBACK_HINTS,
  type FeedbackHints,
} from '../../exercises/grading/assignment.js';
import { gradeAll } from '../../exercises/grading/grade.js';
import { type Gradebook, gradebookData, gradebookOf } from '../../exercises/grading/gradebook.js';
import { gradebookCsv } from '../../exercises/grading/gradebook-csv.js';
import { gradingAnswer } from '../../exercises/grading/grading-answer.js';
import { readAssignment } from '../../exercises/grading/read-assignment.js';
import { sheetAssignment } from '../../exercises/grading/sheet-assignment.js';
import { type SubmittedFile, submissionsIn } from '../../exercises/grading/submission.js';
import { Reading } from '../../input/reading.js';
import type { Chain } from '../../lower-bound/chain/chain.js';
import type { Strategy } from '../../lower-bound/chain/strategy.js';
import type { Answer } from '../../present/answer.js';
import type { Context } from '../context.js';
import type { Files } from '../files.js';
import { exists, reasonOf, unreadable } from '../files.js';
import { openFor } from '../input.js';
import { chainFor, strategyOption } from '../options/chain.js';
import {
  faultyOption,
  type ModelOptions,
  modelOf,
  processesOption,
  roundsOption,
} from '../options/model.js';
import { firstOption } from '../options/naming.js';
import { type SheetChoice, sheetFor, sheetOptions } from '../options/sheet.js';
import { perform } from '../perform.js';
import type { Declare } from '../question.js';
import { Refusal, usageError } from '../refusal.js';
import { type Reporter, reporterOption } from '../reporters/report.js';
import { filesInArchive } from './grade/archive.js';
import { filesIn } from './grade/folder.js';
import { writeFeedback } from './grade/write-feedback.js';

const FORMATS = ['csv', 'json'] as const;

const HELP = `
The sheet is an assignment that you wrote ("sameview schema assignment" describes it), or the
number of a worksheet, with the options that it was made with. Each student has a folder with
files that are called like the parts, as in ada/answer1.chain; or the files are called
ada-answer1.chain. With -o, the table of all grades is kept as CSV or JSON.

Example:
  sameview generate -n 4 -f 1 -o ada-answer1.chain && sameview grade 7 . -n 4 -f 1
`;

export const declare: Declare = (command, context, answering) => {
  for (const option of sheetOptions()) command.addOption(option);
  command
    .description(
      'Grades the chains that a class has handed in. A file that cannot be read gets a line with ' +
        'the reason, and does not stop the others.',
    )
    .argument('<sheet>', 'an assignment, or the number of a worksheet')
    .argument('[submissions]', 'a folder or a zip archive')
    .addOption(processesOption('number of processes on the worksheet'))
    .addOption(faultyOption())
    .addOption(roundsOption())
    .addOption(strategyOption())
    .addOption(firstOption())
    .option('--strict', 'read answers to the letter, not as their writers meant them')
    .addOption(reporterOption())
    .option('-o, --output <file>', 'keep the grades in this file')
    .addOption(
      new Option(
        '--format <format>',
        'how to write the grades (default: the ending of the file, or csv); without -o they are ' +
          'written instead of the report',
      ).choices(FORMATS),
    )
    .option('--feedback <folder>', 'write a file for each student into this folder')
    .addOption(
      new Option(
        '--hints <amount>',
        'what students are told: why a link is wrong, which one, or only that there is one ' +
          '(default: as the assignment says, or few)',
      ).choices(FEEDBACK_HINTS),
    )
    .addHelpText('after', HELP)
    .action(
      answering(async (sheet, path, options) => {
        const { format, output = '-', reporter, feedback } = options;
        const book = await grade(context, sheet, path, options as GradeOptions);
        if (feedback !== undefined) await writeFeedback(context.files, feedback, book);
        const answer = gradingAnswer(book, path ?? '');
        const table = { ...gradesTable(answer.outcome, book), form: { format, output } };
        const report = { ...answer, form: { reporter, format: 'text' } };
        if (output !== '-') return { ...report, attachment: table };
        return format === undefined ? report : table;
      }),
    );
};

interface GradeOptions extends Partial<ModelOptions>, SheetChoice {
  readonly strategy?: Strategy | undefined;
  readonly first?: number | undefined;
  readonly strict?: true | undefined;
  readonly reporter: Reporter;
  readonly output?: string | undefined;
  readonly format?: (typeof FORMATS)[number] | undefined;
  readonly feedback?: string | undefined;
  readonly hints?: FeedbackHints | undefined;
}

async function grade(
  context: Context,
  sheet: string,
  path: string | undefined,
  options: GradeOptions,
): Promise<Gradebook> {
  const assignment = await assignmentOf(context, sheet, options);
  if (path === undefined) throw usageError('nothing to grade: name a folder or a zip archive');
  const { output = '-', hints = assignment.hints } = options;
  if (output !== '-') await context.files.assertWritable(output);
  return graded(
    context,
    { ...assignment, hints },
    path,
    () => new Reading(options.strict, options.first),
  );
}

function gradesTable(outcome: Answer['outcome'], book: Gradebook): Answer {
  return {
    outcome,
    data: gradebookData(book),
    documents: { csv: () => gradebookCsv(book) },
  };
}

async function graded(
  context: Context,
  assignment: Assignment,
  path: string,
  reading: () => Reading,
): Promise<Gradebook> {
  const { parts } = assignment;
  const submissions = submissionsIn(
    await submittedIn(context.files, path),
    parts,
    basename(resolve(context.files.directory, path), '.zip'),
  );
  if (submissions.length === 0) throw usageError(`there is nothing to grade in ${path}`);
  const task = { doing: 'graded', unit: 'submissions', total: submissions.length };
  return gradebookOf(
    assignment,
    await perform(context, task, gradeAll(submissions, parts, reading)),
  );
}

async function assignmentOf(
  context: Context,
  sheet: string,
  options: GradeOptions,
): Promise<Assignment> {
  if (/^\d{1,15}$/.test(sheet) && !(await exists(context.files, sheet)))
    return sheetAssignment(sheetFor(sheetChain(options), Number(sheet), options));
  if ((options.processes ?? options.faulty ?? options.rounds ?? options.strategy) !== undefined)
    throw usageError('-n, -f, -r and --strategy are for the number of a worksheet');
  const { name, input } = await openFor(context, sheet, 'grade');
  const result = await readAssignment(input);
  if (result.kind === 'invalid') throw new Refusal(result.diagnostic, name);
  return result.assignment;
}

function sheetChain({ processes, faulty, strategy = 'textbook', ...others }: GradeOptions): Chain {
  if (processes === undefined || faulty === undefined)
    throw usageError('the number of a worksheet needs the -n and -f that the sheet was made with');
  return chainFor(strategy, modelOf({ ...others, processes, faulty }));
}

/** The files in a folder or an archive. Throws Refusal if it is neither. */
async function submittedIn(files: Files, path: string): Promise<readonly SubmittedFile[]> {
  try {
    const { kind } = await files.status(path);
    return await (kind === 'folder' ? filesIn : filesInArchive)(files, path);
  } catch (error) {
    throw error instanceof Refusal ? error : unreadable(path, reasonOf(error));
  }
}
