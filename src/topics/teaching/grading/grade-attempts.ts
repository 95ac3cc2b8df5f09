import { diagnosticOf } from '../../../support/input/diagnostic.js';
import type { Reading } from '../../../support/input/reading.js';
import { quote } from '../../../support/text/json.js';
import { teachingCode } from '../codes.js';
import { type Attempt, isNewer, newest } from '../submissions/attempt.js';
import { ALL_ANSWERS } from '../submissions/sections.js';
import {
  hasNotation,
  relevantSkippedLine,
  type SkippedLine,
} from '../submissions/skipped-lines.js';
import type { TextPart } from './assignment.js';
import { duplicateGrade, namesOf, unreadableGrade } from './file-grades.js';
import {
  fixedFaults,
  type Grade,
  isUnmetRequirement,
  type Marking,
  simpleMarking,
} from './grade.js';
import { markAnswer } from './mark-answer.js';
import type { StudentTask } from './student-task.js';

/** The attempts of the same student that may hold the intended answer, or a piece of it. */
interface LooseAttempts {
  /** Those that match no part. */
  readonly unmatched: readonly Attempt[];
  /** Those that may be one half of a chain that was split by mistake. */
  readonly fragments: readonly Attempt[];
}

/**
 * Grades a part in three steps: it chooses the attempt that counts, marks it, and leaves a wrong
 * answer open if the intended one may be elsewhere.
 */
export async function gradeAttempts(
  attempts: readonly Attempt[],
  { unmatched, fragments }: LooseAttempts,
  part: TextPart,
  task: StudentTask,
): Promise<Grade> {
  const candidates = preferredAttempts(attempts);
  const finalists = answersOrAll(candidates);
  const chosen = newest(finalists);
  if (chosen === undefined) return duplicateGrade(part, finalists);
  if (chosen.fault) return unreadableGrade(part, chosen);

  const reading = task.reading();
  const asRead = await markOrFindOtherPart(chosen, part, reading, task);

  const marking = reviewIfLineSkipped(asRead, chosen, fragments, part);
  if (marking.status === 'wrong') {
    const openGrade = await reviewIfAnswerElsewhere(chosen, { attempts, unmatched }, part, task);
    if (openGrade) return openGrade;
  }

  const notes = [
    ...fileNotes(chosen, candidates, part),
    ...chosen.notes,
    ...parserNotes(reading, chosen, marking),
  ];
  return {
    ...marking,
    part,
    file: chosen.file.path,
    notes: [...new Set(notes)],
    isChosen: candidates.length > 1,
  };
}

/** Other text only counts if there is no answer. */
function answersOrAll(attempts: readonly Attempt[]): readonly Attempt[] {
  const answers = attempts.filter((attempt) => attempt.isAnswer);
  return answers.length > 0 ? answers : attempts;
}

/** Prefers files that are named as the worksheet asks over drafts with other names. */
function preferredAttempts(attempts: readonly Attempt[]): readonly Attempt[] {
  const namedAsRequested = attempts.filter(
    ({ file, part }) => (part && file.part === part) || ALL_ANSWERS.test(file.name),
  );
  return namedAsRequested.some((it) => it.isAnswer) ? namedAsRequested : attempts;
}

/** Checks one attempt against a part. A chain that solves another part instead is left open. */
async function markOrFindOtherPart(
  attempt: Attempt,
  part: TextPart,
  reading: Reading,
  task: StudentTask,
): Promise<Marking> {
  const marking = await markAnswer(attempt, part, reading, task.statedFirst);

  // `share` is partial credit, which shows that the chain was meant for this part.
  const mayBeMisplaced = marking.status === 'wrong' && isOtherChain(marking) && !marking.share;
  // A proof for one size is an attempt at a range, even if another part asks for that size.
  const asksForRange = part.kind === 'chain' && part.sizes !== undefined;
  if (!mayBeMisplaced || asksForRange) return marking;

  for (const other of task.parts) {
    if (other === part || other.kind !== 'chain') continue;
    // Another numbering cannot make the answer right, so it is not tried.
    const assumed = task.reading();
    const { status, isResized } = await markAnswer(attempt, other, assumed, assumed.first);
    if (status === 'right' && !isResized)
      return simpleMarking('open', 'submission.other-part', `this is an answer to ${other.name}`);
  }
  return marking;
}

/** Whether a chain is for another n, or its first fault is that it misses a requirement. */
function isOtherChain({ isResized, faults }: Marking): boolean {
  if (isResized) return true;
  const [firstFault] = faults('few');
  return firstFault !== undefined && isUnmetRequirement(firstFault.code);
}

/** Leaves a wrong answer open if a line that was skipped may belong to it. */
function reviewIfLineSkipped(
  marking: Marking,
  attempt: Attempt,
  fragments: readonly Attempt[],
  part: TextPart,
): Marking {
  if (marking.status !== 'wrong') return marking;

  const { skipped = [], file } = attempt;
  // A link that lacks its ~ splits a chain in two.
  const rest = fragments.filter((it) => it.file === file && it !== attempt).map(firstLine);
  const line = marking.isIncomplete
    ? relevantSkippedLine([...skipped, ...rest], part.name, firstLine(attempt).number)
    : relevantSkippedLine(skipped, part.name);
  if (line === undefined) return marking;

  const unread = diagnosticOf(
    teachingCode('answer.unclear'),
    { line: line.number, column: 1 },
    `${quote(line.text)} could not be read, and may be part of the answer`,
    'write it in the notation of the form, or start the line with # if it is a comment',
  );
  return { ...marking, status: 'open', faults: fixedFaults([unread]), content: undefined };
}

/** The line where an answer begins, below any title. */
function firstLine({ text }: Attempt): SkippedLine {
  const start = Math.max(0, text.search(/\S/), text.search(/sameview\/chain/i));
  const number = text.slice(0, start).split('\n').length;
  return { number, text: text.slice(start).split('\n', 1)[0]!, parts: undefined };
}

/** An unfilled question mark outside comments. The answer may then be in a scan with any name. */
const UNFILLED = /^[^#\n]*\?/m;

/** Returns an open grade if the student may have intended another attempt than the `wrong` one. */
async function reviewIfAnswerElsewhere(
  wrong: Attempt,
  { attempts, unmatched }: Record<'attempts' | 'unmatched', readonly Attempt[]>,
  part: TextPart,
  task: StudentTask,
): Promise<Grade | undefined> {
  const damaged = unmatched.find((attempt) => attempt.fault?.code === 'file.unreadable');
  if (damaged) return unreadableGrade(part, damaged);

  const possibleScans = UNFILLED.test(wrong.text) ? unmatched : [];
  const alternatives = await alternativesOf(wrong, [...attempts, ...possibleScans], part, task);
  return alternatives.length > 0 ? duplicateGrade(part, [wrong, ...alternatives]) : undefined;
}

/** Returns the attempts that may be right or are unreadable, unless the `wrong` one is newer. */
async function alternativesOf(
  wrong: Attempt,
  attempts: readonly Attempt[],
  part: TextPart,
  task: StudentTask,
): Promise<readonly Attempt[]> {
  const alternatives: Attempt[] = [];
  for (const attempt of attempts) {
    if (attempt === wrong || isNewer(wrong, attempt)) continue;
    const mayBeRight = attempt.isAnswer
      ? (await markOrFindOtherPart(attempt, part, task.reading(), task)).status !== 'wrong'
      : hasNotation(attempt.text);
    if (attempt.fault || mayBeRight) alternatives.push(attempt);
  }
  return alternatives;
}

/** Says what was reinterpreted, but not how the parser has tried in vain to read prose. */
function parserNotes({ notes }: Reading, attempt: Attempt, marking: Marking): readonly string[] {
  if (marking.status === 'open' && !attempt.isAnswer) return [];
  const unread = marking.faults('few').filter(({ code }) => code.startsWith('format.'));
  const unreadLines = new Set(unread.map(({ at }) => at?.line));
  return notes.filter(({ at }) => !unreadLines.has(at.line)).map(({ message }) => message);
}

function fileNotes(attempt: Attempt, all: readonly Attempt[], part: TextPart): readonly string[] {
  const { name } = attempt.file;
  const others = all.filter((it) => it !== attempt);
  if (others.length === 0)
    return name.replace(/\.\w+$/, '') === part.name
      ? []
      : [`${part.name} was read from ${quote(name)}`];
  const why = others.every((it) => isNewer(attempt, it))
    ? 'is the newest and was graded'
    : 'was graded';
  return [`${namesOf([attempt], all)} ${why}, not ${namesOf(others, all)}`];
}
