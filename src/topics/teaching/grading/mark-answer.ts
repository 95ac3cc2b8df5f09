import { Reading } from '../../../support/input/reading.js';
import type { Attempt } from '../submissions/attempt.js';
import type { ChainPart, FormPart, TextPart } from './assignment.js';
import { betterMarking, type OtherConvention, tryOtherConventions } from './convention.js';
import { hasFault, type Marking, startsElsewhere } from './grade.js';
import { markChain, markReversedChain } from './mark-chain.js';
import { codeIn, markForm } from './mark-form.js';
import { markEachSize } from './mark-sizes.js';
import { roundConventions } from './round-conventions.js';

/**
 * Marks a written answer under every convention that it may follow.
 * @param reading collects the notes on the text, and has the numbering that chains are read in
 * @param statedFirst the number of the first process, if the instructor has stated it
 */
export function markAnswer(
  attempt: Attempt,
  part: TextPart,
  reading: Reading,
  statedFirst: number | undefined,
): Promise<Marking> {
  if (part.kind === 'form') return markFormAnswer(attempt, part, reading, statedFirst);
  return markEachSize(part, (sized) => markChainAnswer(attempt, sized, reading, statedFirst));
}

/**
 * Marks a chain as it is written. Unless it is right, it is marked again with other numbers for its
 * processes, and then for its rounds. Each of these readings may run in either direction.
 */
async function markChainAnswer(
  attempt: Attempt,
  part: ChainPart,
  reading: Reading,
  statedFirst: number | undefined,
): Promise<Marking> {
  // This comes first, because reading a chain that states its numbering changes `reading.first`.
  const conventions = [
    ...numberingConventions(attempt, part, reading, statedFirst),
    ...roundConventions(attempt, part, (corrected) =>
      markCorrectedChain(corrected, part, reading, statedFirst),
    ),
  ];

  const asWritten = await markInEitherDirection(attempt, part, reading);
  return tryOtherConventions(asWritten, conventions, part);
}

/** Marks a chain whose rounds were corrected, under each numbering. Its notes are discarded. */
async function markCorrectedChain(
  corrected: Attempt,
  part: ChainPart,
  { isStrict, first }: Reading,
  statedFirst: number | undefined,
): Promise<Marking> {
  const reading = new Reading(isStrict, first);
  const conventions = numberingConventions(corrected, part, reading, statedFirst);

  const marking = await markInEitherDirection(corrected, part, reading);
  return tryOtherConventions(marking, conventions, part);
}

/** Returns a convention for each other numbering that the instructor has not ruled out. */
function numberingConventions(
  attempt: Attempt,
  part: ChainPart,
  { isStrict, first: assumedFirst }: Reading,
  statedFirst: number | undefined,
): readonly OtherConvention[] {
  const countingFrom = (first: number, asked: ChainPart, doubt: string): OtherConvention => ({
    doubt,
    mark: async () => {
      const isPossible = first === assumedFirst || mayCountFrom(first, attempt.text, isStrict);
      if (!isPossible) return undefined;
      return markInEitherDirection(attempt, asked, new Reading(isStrict, first));
    },
  });
  const otherFirsts = statedFirst === assumedFirst ? [] : [1 - assumedFirst];
  const conventions = otherFirsts.map((first) => countingFrom(first, part, chainDoubt(first)));

  // If chains count from p1, the instructor may have written the part's ends that way too.
  if (assumedFirst === 1 && part.endsFromOne) {
    const renumbered = withRequirements(part, part.endsFromOne);
    for (const first of [assumedFirst, ...otherFirsts])
      conventions.push(countingFrom(first, renumbered, ENDS_DOUBT));
  }
  return conventions;
}

/**
 * Marks a chain from the part's `from` to its `to`, and with these ends swapped if that may do
 * better. Because ~ is symmetric, a chain from 100 to 000 solves a part from 000 to 100.
 */
async function markInEitherDirection(
  attempt: Attempt,
  part: ChainPart,
  reading: Reading,
): Promise<Marking> {
  const { from, to, executions, lastMessages } = part.requirements;
  const forwards = await markBetweenEnds(attempt, part, reading);

  // An exercise that asks for the next execution does have a direction.
  const canSwapEnds = (from ?? to) !== undefined && !lastMessages;
  const hasOtherEnds =
    forwards.isBackwards || hasFault(forwards, from ? 'claim.start' : 'claim.end');
  const mayRunBackwards = hasOtherEnds || forwards.status === 'open';
  if (!canSwapEnds || !mayRunBackwards) return forwards;

  const swapped = { from: to, to: from, executions: executions?.toReversed() };
  const backwards = await markBetweenEnds(attempt, withRequirements(part, swapped), reading);

  // If both directions earn the same, the feedback is for the one in which the start is right.
  const startsAtEnd = hasOtherEnds && to !== undefined && !startsElsewhere(backwards);
  return startsAtEnd
    ? betterMarking(backwards, forwards, part)
    : betterMarking(forwards, backwards, part);
}

/**
 * Marks a chain with the part's `from` and `to` in their places. A proof of the bound may still run
 * from 111 to 000.
 */
async function markBetweenEnds(
  attempt: Attempt,
  part: ChainPart,
  reading: Reading,
): Promise<Marking> {
  const forwards = await markChain(attempt, part, reading);
  if (forwards.status === 'right') return forwards;

  // Unless the model has a problem, a chain that runs backwards is rejected for its start.
  const allowsAnyStart = part.requirements.model?.problem !== undefined;
  const mayRunBackwards =
    allowsAnyStart ||
    forwards.status === 'open' ||
    forwards.isBackwards ||
    hasFault(forwards, 'claim.start');
  if (!mayRunBackwards) return forwards;

  const backwards = await markReversedChain(attempt, part, reading);
  return backwards ? betterMarking(forwards, backwards, part) : forwards;
}

function withRequirements(part: ChainPart, changes: ChainPart['requirements']): ChainPart {
  return { ...part, requirements: { ...part.requirements, ...changes } };
}

/**
 * Whether a chain may do better if its processes count from `first`. A written `first=` overrides
 * every reading, and a link with p0 cannot be read from 1, which leaves the answer without points
 * unless it is strict.
 */
function mayCountFrom(first: number, text: string, isStrict: boolean): boolean {
  if (/^n=[^#%\n]*\bfirst=/m.test(text)) return false;
  return first === 0 || isStrict || !/^~p0 +\d/m.test(text);
}

function chainDoubt(first: number): string {
  const options = (number: number): string => `--first ${number} --first-process ${number}`;
  return (
    `the chain states no numbering, and does better if the processes start at p${first}; grade ` +
    `with ${options(first)} if they do, or with ${options(1 - first)} if they do not`
  );
}

const ENDS_DOUBT =
  'the chain does better if "from" and "to" count from p1, but they count from p0; add ' +
  '"first": 1 to the assignment, and write both in that numbering';

/**
 * Marks a form in the numbering that the instructor or the form's code gives, or else in both.
 *
 * Up to version 1.3, `--first 1` applied only to chains. So under that option a form may have
 * either numbering, and one without a code is right if it is right when counted from 0.
 */
async function markFormAnswer(
  { text }: Attempt,
  part: FormPart,
  reading: Reading,
  statedFirst: number | undefined,
): Promise<Marking> {
  const markFrom = (first: number): Marking => markForm(text, { ...part, first }, reading);
  if (statedFirst !== undefined) return markFrom(statedFirst);

  const code = codeIn(text, part, reading);
  if (code !== undefined) {
    // One form in 10,000 has the same code in both numberings, and then the worksheet's applies.
    const isOnlyFromZero = code === part.codes[0] && code !== part.codes[1];
    return markFrom(isOnlyFromZero ? 0 : reading.first);
  }

  const fromOne: OtherConvention = {
    mark: async () => markFrom(1),
    doubt: FORM_DOUBT,
    isAsLikely: reading.first === 1,
  };
  return tryOtherConventions(markFrom(0), [fromOne], part);
}

const FORM_DOUBT =
  'the form has no code line, so its numbering is unknown; grade with --first-process 1 if the ' +
  'worksheet starts at p1, or with --first-process 0 if it starts at p0';
