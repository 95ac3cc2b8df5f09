import { quote } from '../../text/json.js';
import type { AlgorithmTask } from '../grading/assignment.js';
import type { Grade, Marking, TestResult } from '../grading/grade.js';
import type { NamedFile } from '../handed-in/submission.js';
import { sumOf } from '../points.js';
import { programIn, type StudentProgram } from './program.js';

/** Runs a part's tests on a program. The host decides where, and whether that is allowed. */
export type AlgorithmTester = (
  program: StudentProgram,
  part: AlgorithmTask,
) => Promise<readonly TestResult[]>;

/** Grades the algorithm for one part among a student's files. */
export async function gradeAlgorithm(
  files: readonly NamedFile[],
  part: AlgorithmTask,
  runTests: AlgorithmTester,
): Promise<Grade> {
  const program = await programIn(files, part.name);
  if ('status' in program) return { part, ...program };
  const { file, main, text } = program;
  const tests = await runTests(program, part);
  const failed = tests.filter(({ status }) => status === 'wrong');
  const passed = tests.filter(({ status }) => status === 'right');
  const diagnostics = [...failed, ...tests.filter(({ status }) => status === 'open')].map(
    ({ title, diagnostic }) => ({ ...diagnostic!, message: `${title}: ${diagnostic!.message}` }),
  );
  const weightOf = (some: readonly TestResult[]): number => sumOf(some.map((it) => it.weight));
  return {
    part,
    file: file.path,
    status: statusOf(tests, part),
    faults: () => diagnostics,
    mistakes: failed.map(({ title, failure }) => `${title}: ${failure}`),
    share: weightOf(passed) / weightOf(tests),
    proven: ['Every test passed.'],
    content: text.trim(),
    notes: file.name === main ? [] : [`${main} was read from ${quote(file.name)}`],
    tests,
  };
}

/** An open test does not matter if another one has already cost all the points. */
function statusOf(tests: readonly TestResult[], { isPartial }: AlgorithmTask): Marking['status'] {
  const has = (status: Marking['status']): boolean => tests.some((it) => it.status === status);
  if (has('open') && (isPartial || !has('wrong'))) return 'open';
  return has('wrong') ? 'wrong' : 'right';
}
