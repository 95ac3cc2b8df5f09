import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import type { AlgorithmPart } from '../grading/assignment.js';
import { type Grade, type Marking, simpleMarking } from '../grading/grade.js';
import { MAX_FILES, tooLarge } from '../submissions/read-files.js';
import type { PartNames } from '../submissions/sections.js';
import { type NamedFile, SOURCE_FILE } from '../submissions/submission.js';
import {
  alternativesIn,
  answersIn,
  type CandidateFile,
  isBlank,
  MAX_CANDIDATES,
  possibleAnswerFiles,
} from './answer-files.js';
import { type AlgorithmTester, type TestedCandidate, testCandidate } from './candidate.js';
import { copyFolderCount } from './copy-folders.js';
import { markForReview } from './review-reasons.js';
import { currentFiles, realPlace } from './uploads.js';

/**
 * Grades the algorithm for one part among a student's files. The grade is final only if no other
 * file or class in the submission could earn more, and the answer is not an outdated build or
 * backup. Otherwise its status is `open`, which means that the instructor must review it.
 */
export async function gradeAlgorithm(
  submitted: readonly NamedFile[],
  part: AlgorithmPart,
  names: PartNames,
  runTests: AlgorithmTester,
): Promise<Grade> {
  if (submitted.length > MAX_FILES)
    return { part, status: 'open', faults: () => [tooLarge(`${MAX_FILES} files`).diagnostic] };
  const files = currentFiles(submitted, names);
  const answers = (await answersIn(files, part.name)).filter((it) => !isBlank(it));
  if (answers.length === 0) return { part, ...(await markMissing(files, part.name)) };
  if (answers.length > MAX_CANDIDATES)
    return { part, ...markAmbiguous(part, answers.map(placeOf)) };
  const test = (candidate: CandidateFile, choice?: string) =>
    testCandidate({ ...candidate, choice }, { files, part, runTests });
  const tested: TestedCandidate[] = [];
  for (const answer of answers) tested.push(...(await test(answer)));
  const [first] = tested as [TestedCandidate];
  const labels = tested.map(({ label }) => label);
  if (tested.some((it) => it.status !== first.status || it.mostCredit !== first.mostCredit))
    return { part, ...markAmbiguous(part, labels) };
  const grade = { ...first.marking, part, file: first.file.path, graded: first.label };
  const alternatives = alternativesOf(tested, alternativesIn(files, part.name, answers), test);
  const originals = alternativesOf([], originalsOf(first, files, part.name), test);
  const reviewReason =
    (first.status === 'wrong' && (await reviewReasonFor(first, alternatives))) ||
    (first.status !== 'open' && (await outdatedReasonFor(first, originals)));
  if (!reviewReason) return grade;
  const open = markForReview('which-file', 'submission.twice', reviewReason);
  return { ...grade, ...open, faults: (hints) => [...open.faults(hints), ...grade.faults(hints)] };
}

/** The other algorithms in the answer's file, and then those in other files, tested on demand. */
async function* alternativesOf(
  answers: readonly TestedCandidate[],
  files: AsyncIterable<CandidateFile>,
  test: (candidate: CandidateFile, choice?: string) => Promise<readonly TestedCandidate[]>,
): AsyncGenerator<TestedCandidate> {
  async function* otherCandidates(
    all: readonly TestedCandidate[],
  ): AsyncGenerator<TestedCandidate> {
    for (const tested of all) for (const name of tested.others) yield* await test(tested, name);
  }
  yield* otherCandidates(answers);
  for await (const file of files) {
    if (answers.some((it) => isCopy(it, file))) continue;
    const tested = await test(file);
    yield* tested;
    yield* otherCandidates(tested);
  }
}

/** The same text in another folder may import other helpers. */
function isCopy(one: CandidateFile, other: CandidateFile): boolean {
  const folderOf = ({ file }: CandidateFile): string => file.place.replace(/[^/]*$/, '');
  return one.text === other.text && folderOf(one) === folderOf(other);
}

/** Why a wrong answer may not be the one that the student meant. */
async function reviewReasonFor(
  answer: TestedCandidate,
  alternatives: AsyncIterable<TestedCandidate>,
): Promise<string | undefined> {
  const start = `${quote(answer.label)} loses points, but`;
  let tried = 0;
  for await (const { label, status, mostCredit, isHelper } of alternatives) {
    if (mostCredit > answer.mostCredit && !isHelper)
      return `${start} ${quote(label)} ${status === 'open' ? 'may do' : 'does'} better`;
    if (++tried === MAX_CANDIDATES) return `${start} there are too many other files to test`;
  }
  return undefined;
}

/** The programs outside the folder for builds or backups in which the answer lies, if it does. */
function originalsOf(
  answer: CandidateFile,
  files: readonly NamedFile[],
  part: string,
): AsyncIterable<CandidateFile> {
  const isOriginal = (file: NamedFile): boolean =>
    SOURCE_FILE.test(file.name) && copyFolderCount(file) < copyFolderCount(answer.file);
  return alternativesIn(files.filter(isOriginal), part, []);
}

/** Why an answer in a folder for builds or backups may be out of date. */
async function outdatedReasonFor(
  answer: TestedCandidate,
  originals: AsyncIterable<TestedCandidate>,
): Promise<string | undefined> {
  const start = `${quote(answer.label)} is in a folder for builds or backups, and`;
  let tried = 0;
  for await (const { label, status, mostCredit, isHelper } of originals) {
    const isSameResult = status === answer.status && mostCredit === answer.mostCredit;
    if (!isSameResult && !isHelper) return `${start} ${quote(label)} gives another result`;
    if (++tried === MAX_CANDIDATES) return `${start} there are too many other files to test`;
  }
  return undefined;
}

async function markMissing(files: readonly NamedFile[], name: string): Promise<Marking> {
  const places = (await possibleAnswerFiles(files, name)).map(realPlace);
  const message = `${name} was not submitted`;
  const hint = `name the file ${name}.py, ${name}.ts or ${name}.js`;
  if (places.length === 0) return simpleMarking('wrong', 'submission.missing', message, hint);
  const reviewReason = `${message}, unless it is in ${namesOf(places)}`;
  return markForReview('which-file', 'submission.missing', reviewReason, hint);
}

function markAmbiguous({ name }: AlgorithmPart, labels: readonly string[]): Marking {
  const message = `${name} was submitted more than once: ${namesOf(labels)}`;
  return markForReview('which-file', 'submission.twice', message);
}

function placeOf({ file }: CandidateFile): string {
  return realPlace(file);
}

function namesOf(labels: readonly string[]): string {
  const names = labels.slice(0, 4).map((it) => quote(it));
  return list(labels.length > 4 ? [...names, 'more'] : names);
}
