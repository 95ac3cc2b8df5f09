import { usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { once } from '../../../../support/collections/lazy.js';
import { LATEST_EDITION } from '../../exercise-types.js';
import type { Assignment } from '../../grading/assignment.js';
import { ofUnknownEdition, onlyChains, sheetAssignment } from '../../grading/sheet-assignment.js';
import type { TaskList } from '../../tasks/task-list.js';
import { generateSheets, variantCount } from '../generate-sheets.js';
import { type GradedClass, loadClass } from './load-class.js';
import type { GradingJob, SeedDoubts } from './open-job.js';

/** A job, with its students and with what each of them had to submit. */
export interface ClassAssignment extends GradingJob, GradedClass {
  readonly assignment: Assignment;
}

/**
 * Reads the roster, and generates the worksheets that the class has received.
 * @throws CommandError
 */
export async function assignToClass(context: Context, job: GradingJob): Promise<ClassAssignment> {
  const { list, doubts } = job;
  const { roster, authors } = await loadClass(context, job.sheet, job.options);
  if (roster === undefined && variantCount(list, roster) > 1) {
    throw usageError(
      '--variants requires --roster',
      'use the roster that "worksheet" wrote, or one with the column "variant"',
    );
  }

  const generate: Generate = async (tasks) => {
    const { sheets } = await generateSheets(context, tasks, roster);
    const all = sheetAssignment(...sheets);
    return tasks.generator.edition === 1 ? onlyChains(all) : all;
  };
  const assignment = doubts ? await seedAssignment(list, doubts, generate) : await generate(list);
  return { ...job, roster, authors, assignment };
}

type Generate = (list: TaskList) => Promise<Assignment>;

/** The assignment for a seed, with the other worksheets that the students may have received. */
async function seedAssignment(
  list: TaskList,
  { mayBeShorter, mayLackForms }: SeedDoubts,
  generate: Generate,
): Promise<Assignment> {
  const { generator } = list;
  const generated = await generate(list);
  const title = list.title ?? generated.texts.head.sheet(generator.seed);
  const requested = { ...generated, title, heading: generated.title, mayBeShorter };
  if (generator.edition === 1) return requested;

  const variantsIn = async (edition: number): Promise<Assignment['variants']> =>
    (await generate({ ...list, generator: { ...generator, edition } })).variants;
  const otherEditions = Array.from({ length: LATEST_EDITION - 1 }, (_, i) => i + 2)
    .filter((number) => number !== generator.edition)
    .map((number) => ({ number, variants: once(() => variantsIn(number)) }));
  const assignment = { ...requested, otherEditions };
  // Edition 1 had no variants either.
  const mayBeFirstEdition = mayLackForms && requested.variants.length === 1;
  return mayBeFirstEdition ? ofUnknownEdition(assignment) : assignment;
}
