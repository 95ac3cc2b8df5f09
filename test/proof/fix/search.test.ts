import { expect, test } from 'vitest';
import { allPropose } from '../../../src/model/failures/omissions.js';
import { FixBudget } from '../../../src/proof/fix/budget.js';
import type { FixCandidate } from '../../../src/proof/fix/draft.js';
import {
  type EditProgress,
  type EditTrial,
  type Fixable,
  type Scored,
  searchFix,
} from '../../../src/proof/fix/search.js';
import { chainEvidence } from '../../../src/proof/verdict/evidence.js';
import { DEFAULT_GOAL } from '../../../src/proof/verdict/goal.js';
import { judge } from '../../../src/proof/verdict/judge.js';

/** An edit, and what happens if it is tried. By default, it is on line 1 and gets further. */
interface Guess {
  readonly name: string;
  readonly line?: number;
  readonly cost?: number;
  readonly completes?: EditTrial<Scored>['completes'];
  readonly score?: number;
  readonly meaning?: string;
  readonly progress?: EditProgress;
  /** The guesses in the edited draft. */
  readonly next?: readonly Guess[];
}

type Result = Scored & { readonly guess: Guess };

const ACCEPTED = judge(
  chainEvidence({
    model: { n: 3, f: 1, rounds: 1 },
    start: allPropose(3, 0),
    end: allPropose(3, 1),
    claim: 'bound',
  }),
  DEFAULT_GOAL,
);

function candidateOf({ name, line = 1 }: Guess): FixCandidate {
  return { question: name, edits: [{ line, column: 1, length: 0, text: name }] };
}

/** A draft in which each guess is a group of its own, and which has one repair. */
function draftWith(guesses: readonly Guess[], budget = new FixBudget()): Fixable<Result> {
  return {
    budget,
    maxFinalists: 2,
    hasOneStepPerLine: true,
    guesses: () =>
      guesses.map((guess) => ({
        share: 0.5,
        candidates: () => [candidateOf(guess)],
        attempt: async (candidate) => {
          const { name, cost = 0, completes, score = 0, meaning = name } = guess;
          budget.spend(cost);
          return { candidate, completes, result: { score: [score], meaning, guess } };
        },
      })),
    progressOf: async ({ result }) => result.guess.progress ?? 'further',
    outcomeOf: async () => 'It gets further.',
    after: async ({ result }) => ({ draft: draftWith(result.guess.next ?? [], budget) }),
    repairs: () => [
      {
        share: 1,
        candidates: () => [candidateOf({ name: 'repair' })],
        attempt: async (candidate) => ({ candidate, outcome: 'The step holds.' }),
      },
    ],
    completesRange: async () => true,
    verdictAfter: async () => ACCEPTED,
  };
}

async function offerAmong(...guesses: readonly Guess[]): Promise<string | undefined> {
  const offer = await searchFix(draftWith(guesses));
  const achievement = offer && ('verdict' in offer ? offer.completes : offer.outcome);
  return offer && `${offer.candidate.question}: ${achievement}`;
}

const COMPLETE: Guess = { name: 'complete', completes: 'every-size' };
const ONE_SIZE: Guess = { name: 'small', completes: 'one-size', progress: 'refused' };
const REPAIR = 'repair: The step holds.';
const TWO_EDITS = 'b: One more edit then completes the proof.';

test('the first edit that completes the proof beats any score', async () => {
  const later = { ...COMPLETE, name: 'later' };
  expect(await offerAmong({ name: 'a', score: -9 }, COMPLETE, later)).toBe('complete: every-size');
});

test('a clear winner beats an edit after which a second one completes the proof', async () => {
  const offer = await offerAmong({ name: 'b', next: [COMPLETE] }, { name: 'a', score: -1 });
  expect(offer).toBe('a: It gets further.');
});

test('a second edit breaks a tie, but only among the finalists', async () => {
  const b = { name: 'b', next: [{ ...COMPLETE, line: 2 }] };
  expect(await offerAmong({ name: 'a' }, b)).toBe(TWO_EDITS);
  expect(await offerAmong({ name: 'a' }, { name: 'c' }, b)).toBe(REPAIR);
});

test('a second edit to the same step does not break a tie', async () => {
  const draft = draftWith([{ name: 'a' }, { name: 'b', next: [COMPLETE] }]);
  expect((await searchFix(draft))?.candidate.question).toBe('repair');
  expect((await searchFix({ ...draft, hasOneStepPerLine: false }))?.candidate.question).toBe('b');
});

test('two edits with the same meaning are not tied', async () => {
  expect(await offerAmong({ name: 'a' }, { name: 'b', meaning: 'a' })).toBe('a: It gets further.');
});

test('a refused edit is never offered', async () => {
  const next = [{ ...COMPLETE, line: 2 }];
  expect(await offerAmong({ name: 'a', progress: 'refused', next })).toBe(REPAIR);
});

test('an edit that gets no further needs a second edit on another line', async () => {
  const b = { name: 'b', progress: 'no-further' } as const;
  expect(await offerAmong({ ...b, next: [{ ...COMPLETE, line: 2 }] })).toBe(TWO_EDITS);
  expect(await offerAmong({ ...b, next: [COMPLETE] })).toBe(REPAIR);
});

test('a proof for one size beats mere progress, but not two edits that complete it', async () => {
  expect(await offerAmong({ name: 'a' }, ONE_SIZE)).toBe('small: one-size');
  expect(await offerAmong(ONE_SIZE, { name: 'b', next: [COMPLETE] })).toBe(TWO_EDITS);
});

test('a group that exceeds its share of the budget does not end the search', async () => {
  const costly = { ...COMPLETE, name: 'costly', cost: Number.POSITIVE_INFINITY };
  expect(await offerAmong(costly, COMPLETE)).toBe('complete: every-size');
});
