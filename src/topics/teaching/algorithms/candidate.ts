import { readableText } from '../../../support/input/bytes.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { quote } from '../../../support/text/json.js';
import type { AlgorithmPart } from '../grading/assignment.js';
import { hasFault, type Marking, type TestResult } from '../grading/grade.js';
import { sumOf } from '../points.js';
import { MAX_TEXT_MIB, tooLarge } from '../submissions/read-files.js';
import { type NamedFile, SOURCE_FILE } from '../submissions/submission.js';
import { type CandidateFile, MAX_CANDIDATES } from './answer-files.js';
import { programOf, type StudentProgram } from './program.js';
import { markForReview } from './review-reasons.js';
import { importerOfBundled } from './source-scan.js';
import { realPlace } from './uploads.js';

/** Runs a part's tests on a program. The host decides where, and whether that is allowed. */
export type AlgorithmTester = (
  program: StudentProgram,
  part: AlgorithmPart,
) => Promise<ProgramResults>;

interface ProgramResults {
  /** Empty if the file has several algorithms, and none is the default. */
  readonly tests: readonly TestResult[];
  /** The file's untested classes or exports. They may be left out if no test has failed. */
  readonly others: readonly string[];
}

/** One algorithm of a submission, with the grade that it would get as the answer. */
export interface TestedCandidate extends CandidateFile {
  /** Such as `src/king.py`, or `king.py#Second` for one of several algorithms in a file. */
  readonly label: string;
  readonly marking: Marking;
  readonly status: Marking['status'];
  /** Its share of the points if every open test (one that needs manual review) passed. */
  readonly mostCredit: number;
  readonly others: readonly string[];
  /** True if the file is not an algorithm, and its name does not say that it was meant as one. */
  readonly isHelper: boolean;
}

interface Submitted {
  readonly files: readonly NamedFile[];
  readonly part: AlgorithmPart;
  readonly runTests: AlgorithmTester;
}

/** Tests a file's default algorithm or, if it has none, each of its algorithms. */
export async function testCandidate(
  candidate: CandidateFile & { readonly choice?: string | undefined },
  submitted: Submitted,
): Promise<readonly TestedCandidate[]> {
  const { file, text, choice } = candidate;
  const { files, part, runTests } = submitted;
  const label = realPlace(file) + (choice === undefined ? '' : `#${choice}`);
  const resultOf = (marking: Marking, others: readonly string[] = []): TestedCandidate => ({
    ...candidate,
    label,
    marking,
    status: marking.status,
    mostCredit: maxCreditOf(marking.tests, part),
    others,
    isHelper: file.part === undefined && hasFault(marking, 'algorithm.shape'),
  });
  const program = await runnable(candidate, files);
  if ('status' in program) return [resultOf(program)];
  const { tests, others } = await runTests({ ...program, choice }, part);
  if (tests.length > 0) return [resultOf(markingOf(tests, part, text), others)];
  if (others.length > MAX_CANDIDATES) {
    const message = `the file has ${others.length} algorithms`;
    return [resultOf(markForReview('which-file', 'submission.twice', message))];
  }
  const all: TestedCandidate[] = [];
  for (const name of others)
    all.push(...(await testCandidate({ ...candidate, choice: name }, submitted)));
  return all;
}

/** The program to test, or why the file cannot be graded. */
async function runnable(
  { file, unreadable }: CandidateFile,
  files: readonly NamedFile[],
): Promise<StudentProgram | Marking> {
  if (unreadable) return unreadableMarking(unreadable);
  if (!SOURCE_FILE.test(file.name))
    return markForReview('which-file', 'submission.missing', `${quote(file.name)} cannot be run`);
  const program = await programOf(file, files);
  if (program === undefined) return unreadableMarking(tooLarge(`${MAX_TEXT_MIB} MiB`).diagnostic);
  const sources = [...program.files].filter(([path]) => SOURCE_FILE.test(path));
  const texts = new Map(sources.map(([path, bytes]) => [path, readableText(bytes)]));
  const importer = importerOfBundled(program.main, texts);
  if (importer === undefined) return program;
  const message = `${quote(importer)} imports sameview's bundled algorithms`;
  return markForReview('bundled', 'submission.bundled', message);
}

function unreadableMarking(diagnostic: Diagnostic): Marking {
  return { status: 'open', faults: () => [diagnostic] };
}

function markingOf(tests: readonly TestResult[], part: AlgorithmPart, text: string): Marking {
  const [failed, open] = [withStatus(tests, 'wrong'), withStatus(tests, 'open')];
  // An open test does not matter if another one has already cost all the points.
  const isOpen = open.length > 0 && (part.isPartial || failed.length === 0);
  const diagnostics = (isOpen ? [...open, ...failed] : [...failed, ...open]).map(
    ({ title, diagnostic }) => ({ ...diagnostic!, message: `${title}: ${diagnostic!.message}` }),
  );
  return {
    status: isOpen ? 'open' : failed.length > 0 ? 'wrong' : 'right',
    faults: () => diagnostics,
    mistakes: failed.map(({ title, failure }) => `${title}: ${failure}`),
    share: weightOf(withStatus(tests, 'right')) / weightOf(tests),
    proposedShare: isOpen ? proposedShareOf(tests, part) : undefined,
    proven: ['Every test passed.'],
    content: text.trim(),
    tests,
    review: isOpen ? open[0]!.review : undefined,
  };
}

/** The share of the points if every doubt is dismissed. Undefined if a test has no result. */
function proposedShareOf(tests: readonly TestResult[], part: AlgorithmPart): number | undefined {
  const settled = tests.map((test) => ({ ...test, status: test.proposed ?? test.status }));
  return withStatus(settled, 'open').length > 0 ? undefined : maxCreditOf(settled, part);
}

function maxCreditOf(tests: Marking['tests'], { isPartial }: AlgorithmPart): number {
  const failed = withStatus(tests ?? [], 'wrong');
  if (failed.length === 0) return 1;
  return isPartial ? 1 - weightOf(failed) / weightOf(tests!) : 0;
}

function withStatus(tests: readonly TestResult[], status: Marking['status']) {
  return tests.filter((it) => it.status === status);
}

function weightOf(tests: readonly TestResult[]): number {
  return sumOf(tests.map((it) => it.weight));
}
