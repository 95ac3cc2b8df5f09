import { dirname, join } from 'node:path';
import { usageError } from '../../../../commands/framework/command-error.js';
import type { Context } from '../../../../commands/framework/host/context.js';
import { needsShell } from '../../../../commands/framework/host/host.js';
import { perform, Supervisor } from '../../../../commands/framework/host/perform.js';
import type { Names } from '../../../../support/text/names.js';
import { type Assignment, isAlgorithmPart } from '../../grading/assignment.js';
import { type ClassSubmissions, gradeClass } from '../../grading/grade-class.js';
import type { Gradebook } from '../../grading/gradebook.js';

interface RunOptions {
  /** The path of the assignment file. */
  readonly sheet: string;
  /** The names in counterexamples. */
  readonly names: Names;
  readonly trust?: true | undefined;
  readonly python?: string | undefined;
}

/**
 * Grades a class and shows the progress. Algorithms are tested on all cores.
 * @throws CommandError if there are algorithms that may not be run
 */
export async function gradeAll(
  context: Context,
  assignment: Assignment,
  submissions: ClassSubmissions,
  { sheet, trust, python, names }: RunOptions,
): Promise<Gradebook> {
  if (!assignment.parts.some(isAlgorithmPart)) {
    return gradeWithProgress(context, assignment, submissions);
  }

  if (!trust)
    throw usageError(
      "grading an algorithm runs the students' code with your permissions, and it is not sandboxed",
      'add --trust, preferably in a disposable container without network access or credentials',
    );
  await context.files.assertRunnable('the submissions', sheet);
  const scratch = await context.scratch?.();
  if (scratch === undefined) throw needsShell('grading algorithms');

  const { Tester } = await import('./algorithm-tester.js');
  const tester = new Tester(context, scratch, sheet, python, names);
  const running = new Set<Promise<unknown>>();
  const runTests: ClassSubmissions['runTests'] = (...request) => {
    const results = tester.run(...request);
    running.add(results);
    return results.finally(() => running.delete(results));
  };

  // After Ctrl-C, the programs must be stopped and their copies deleted.
  const release = context.holdInterrupts();
  try {
    await tester.checkRules(assignment.parts.filter(isAlgorithmPart));
    const testable = { ...submissions, jobs: scratch.cores, runTests };
    return await gradeWithProgress(context, assignment, testable);
  } finally {
    await Promise.allSettled(running);
    await release();
  }
}

async function gradeWithProgress(
  context: Context,
  assignment: Assignment,
  submissions: ClassSubmissions,
): Promise<Gradebook> {
  const task: { doing: string; unit: string; total?: number } = {
    doing: 'graded',
    unit: 'students',
  };
  const onSeated = (students: number): void => {
    task.total = students;
  };
  // `gradeClass` yields only between students, so this updates the same line during an answer.
  const supervisor = new Supervisor(context, task);
  const onProgress = async (graded: number): Promise<void> => {
    if (supervisor.isDue) await supervisor.checkIn(graded);
  };

  try {
    const work = gradeClass(assignment, { ...submissions, onSeated, onProgress });
    return await perform(context, task, work);
  } finally {
    await supervisor.end();
  }
}

/** The instructor's modules, which are not submissions even if they are in the same folder. */
export function rulesFiles({ parts }: Assignment, sheet: string): readonly string[] {
  return parts
    .filter(isAlgorithmPart)
    .flatMap(({ rules }) => (rules ? join(dirname(sheet), rules) : []));
}
