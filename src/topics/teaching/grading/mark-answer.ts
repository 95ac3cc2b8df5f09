import { Reading } from '../../../support/input/reading.js';
import type { Attempt } from '../submissions/attempt.js';
import type { ChainPart, FormPart, TextPart } from './assignment.js';
import { type Conventions, markUnderConventions, type OtherConvention } from './convention.js';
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
  if ('questions' in part)
    return markUnderConventions(formConventions(attempt, part, reading, statedFirst), part);
  return markEachSize(part, (task) =>
    markUnderConventions(chainConventions(attempt, task, reading, statedFirst), task),
  );
}

/*
 * A chain is marked as it is written, and then under other conventions that its author may have
 * used. The functions below nest in this order, from the outside in:
 *
 * 1. `chainConventions` tries other numbers for the rounds.
 * 2. `numberingConventions` counts the processes from p0 or from p1.
 * 3. `markInEitherDirection` swaps a part's two ends, for a chain from 100 to 000 if the part
 *    asks for one from 000 to 100.
 * 4. `markBetweenEnds` lets a proof of the bound run from 111 to 000.
 */

function chainConventions(
  attempt: Attempt,
  part: ChainPart,
  reading: Reading,
  statedFirst: number | undefined,
): Conventions {
  const { mark, others } = numberingConventions(attempt, part, reading, statedFirst);
  const markCorrected = (corrected: Attempt): Promise<Marking> => {
    const fresh = new Reading(reading.isStrict, reading.first);
    return markUnderConventions(numberingConventions(corrected, part, fresh, statedFirst), part);
  };
  return { mark, others: [...others, ...roundConventions(attempt, part, markCorrected)] };
}

function numberingConventions(
  attempt: Attempt,
  part: ChainPart,
  reading: Reading,
  statedFirst: number | undefined,
): Conventions {
  const { isStrict, first } = reading;
  const other = 1 - first;
  const doubted = (task: ChainPart, from: number, doubt: string): OtherConvention => ({
    mark: async () =>
      from === first || mayCountFrom(from, attempt.text, isStrict)
        ? markInEitherDirection(attempt, task, new Reading(isStrict, from))
        : undefined,
    doubt,
  });
  const isSettled = statedFirst === first;
  const others = isSettled ? [] : [doubted(part, other, chainDoubt(other))];
  if (first === 1 && part.endsFromOne) {
    const task = { ...part, requirements: { ...part.requirements, ...part.endsFromOne } };
    for (const from of isSettled ? [first] : [first, other])
      others.push(doubted(task, from, ENDS_DOUBT));
  }
  return { mark: () => markInEitherDirection(attempt, part, reading), others };
}

/** Because ~ is symmetric, a chain from `to` to `from` solves the task as well. */
async function markInEitherDirection(
  attempt: Attempt,
  task: ChainPart,
  reading: Reading,
): Promise<Marking> {
  const forwards = await markBetweenEnds(attempt, task, reading);
  const { from, to, executions, lastMessages } = task.requirements;
  const hasOtherEnds =
    forwards.isBackwards || hasFault(forwards, from ? 'claim.start' : 'claim.end');
  // An exercise that asks for the next execution does have a direction.
  if (!(from || to) || lastMessages || !(hasOtherEnds || forwards.status === 'open'))
    return forwards;
  const swapped = { from: to, to: from, executions: executions?.toReversed() };
  const requirements = { ...task.requirements, ...swapped };
  const backwards = await markBetweenEnds(attempt, { ...task, requirements }, reading);
  // If both directions earn the same, the feedback is for the one in which the start is right.
  const startsAtEnd = hasOtherEnds && to && !startsElsewhere(backwards);
  const [likely, other] = startsAtEnd ? [backwards, forwards] : [forwards, backwards];
  return markUnderConventions(
    { mark: async () => likely, others: [{ mark: async () => other }] },
    task,
  );
}

/** Keeps `from` and `to` in their places, but lets a proof of the bound start at all inputs 1. */
function markBetweenEnds(attempt: Attempt, task: ChainPart, reading: Reading): Promise<Marking> {
  // Unless the model has a problem, a chain that runs backwards is rejected for its start.
  const allowsAnyStart = task.requirements.model?.problem !== undefined;
  const backwards = async (forwards: Marking): Promise<Marking | undefined> =>
    allowsAnyStart ||
    forwards.status === 'open' ||
    forwards.isBackwards ||
    hasFault(forwards, 'claim.start')
      ? markReversedChain(attempt, task, reading)
      : undefined;
  const mark = (): Promise<Marking> => markChain(attempt, task, reading);
  return markUnderConventions({ mark, others: [{ mark: backwards }] }, task);
}

/**
 * Saves a second check where it cannot do better: a written `first=` overrides every reading, and a
 * link with p0 cannot be read from 1, which leaves the answer without points unless it is strict.
 */
function mayCountFrom(first: number, text: string, isStrict: boolean): boolean {
  if (/^n=[^#%\n]*\bfirst=/m.test(text)) return false;
  return first === 0 || isStrict || !/^~p0 +\d/m.test(text);
}

function chainDoubt(first: number): string {
  const options = (it: number): string => `--first ${it} --first-process ${it}`;
  return (
    `the chain states no numbering, and does better if the processes start at p${first}; grade ` +
    `with ${options(first)} if they do, or with ${options(1 - first)} if they do not`
  );
}

const ENDS_DOUBT =
  'the chain does better if "from" and "to" count from p1, but they count from p0; add ' +
  '"first": 1 to the assignment, and write both in that numbering';

/**
 * Up to version 1.3, `--first 1` applied only to chains. So under that option a form may have
 * either numbering, and one without a code is right if it is right when counted from 0.
 */
function formConventions(
  { text }: Attempt,
  part: FormPart,
  reading: Reading,
  statedFirst: number | undefined,
): Conventions {
  const markFrom = (first: number) => async () => markForm(text, { ...part, first }, reading);
  if (statedFirst !== undefined) return { mark: markFrom(statedFirst), others: [] };
  const code = codeIn(text, part, reading);
  if (code !== undefined)
    return { mark: markFrom(code === part.codes[0] ? 0 : reading.first), others: [] };
  const fromOne = { mark: markFrom(1), doubt: FORM_DOUBT, isAsLikely: reading.first === 1 };
  return { mark: markFrom(0), others: [fromOne] };
}

const FORM_DOUBT =
  'the form has no code line, so its numbering is unknown; grade with --first-process 1 if the ' +
  'worksheet starts at p1, or with --first-process 0 if it starts at p0';
