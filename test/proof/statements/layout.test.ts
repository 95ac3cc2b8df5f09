import fc from 'fast-check';
import { expect, test } from 'vitest';
import { draws, law, slowLaw, slowTest } from '../../law.js';
import { judged } from '../../oracle/statements.js';
import { gradeOf, guessesIn } from './guessed.js';
import {
  equationBeyondFamily,
  everySecondProcess,
  forOracle,
  laidOut,
  type Meant,
  meaning,
  styles,
} from './layouts.js';

const SETTING = { n: 4, f: 1, rounds: 1, first: 0, largest: 5 };
const options = { numRuns: draws(400) };

const isProof = (all: readonly Meant[]) => judged(SETTING, all.map(forOracle)) === 'proof';
const isFalse = (one: Meant) => judged(SETTING, [forOracle(one)]) === 'false';

slowLaw([fc.noBias(meaning).filter(isProof), fc.noBias(styles)], options)(
  'in any layout, a true proof gets its points, or stays open for a guess or for its syntax',
  async (statements, style) => {
    const text = `n=4 f=1${laidOut(statements, style)}`;
    const { status, codes, guesses } = await gradeOf(text);
    expect(status, text).not.toBe('wrong');
    if (status === 'open' && guesses.length === 0) expect(codes, text).toContain('format.syntax');
  },
);

test('a proof stays open if its clause is misplaced and also counts down', async () => {
  const lines = ['α_{j-1}^i ~ α_j^i', 'for j = n-1', 'α_j^i ~ β_j^i'];
  const text = [...lines, 'β_{j-1}^i ~ β_j^i', 'for j = 1, …, 0', 'α_0^i ~ α_j^i'].join('\n');
  expect((await gradeOf(text)).status).toBe('open');
});

slowTest.each([
  'α_{j-1}^i ~ α_j^i\nfor all i, j ≥ n-1\n  α_j^i ≈ β_j^i\nβ_{j-1}^i ~ β_j^i',
  'α_{j-1}^i ~ α_j^i\nβ_{j-1}^i ~ β_j^i for all i, j ≥ 1\n\nfor j = n-1\n\nα_j^i ≈ β_j^i',
])('%j stays open for its misplaced clause and its shared bound', async (text) => {
  expect((await gradeOf(text)).status).toBe('open');
});

test.each(['0, …, 1', '0, 1'])('the list %s of a neighbour excuses nothing', async (list) => {
  const text = `α_{j-2}^i ~ β_j^i\nα_j^i ~ α_{j+1}^i for j = ${list}`;
  expect((await gradeOf(text)).status).toBe('wrong');
});

slowLaw([fc.noBias(meaning).filter((it) => it.some(isFalse)), fc.noBias(styles)], options)(
  'in any layout, a false statement is rejected or gets a note at its line',
  async (statements, style) => {
    const text = `n=4 f=1${laidOut(statements, style)}`;
    const { status, guesses } = await guessesIn(text);
    const noted = guesses.map(({ at }) => text.split('\n')[at.line - 1]).join('\n');
    if (status !== 'rejected')
      for (const { chain } of statements.filter(isFalse)) expect(noted, text).toContain(chain);
  },
);

test.each([
  ['for j ≥ 1.', { status: 'rejected' }],
  ['for j ≥ 1', { status: 'proof', guesses: [{ at: { line: 5 } }] }],
])('"%s" directly above a heading does not silently become part of it', async (clause, outcome) => {
  const lines = ['α_{j-1}^i ~ α_j^i', clause, 'for j ≥ 0', '  α_j^i ~ β_j^i', 'β_j^i ~ β_{j+1}^i'];
  expect(await guessesIn(['n=4 f=1', ...lines].join('\n'))).toMatchObject(outcome);
});

slowLaw([fc.noBias(meaning).filter(isProof)], options)(
  'a true proof with each clause on its own statement’s line is accepted without a guess',
  async (statements) => {
    const text = statements.map(forOracle).join('\n');
    expect(await guessesIn(text), text).toEqual({ status: 'proof', guesses: [] });
  },
);

law([everySecondProcess, fc.constantFrom('', '\nX := 0^n')], { numRuns: draws(60) })(
  'a list of every second process gets one note, with or without statements',
  async (execution, definition) => {
    const { guesses } = await guessesIn(`n=8 f=1\n0^n ≈ ${execution}${definition}`);
    const notes = guesses.filter((it) => it.assumed.includes('steps of one'));
    expect(notes).toMatchObject([{ at: { line: 2 } }]);
  },
);

law([equationBeyondFamily], { numRuns: draws(60) })(
  'an equation beyond the end of a family gets a note',
  async (text) => {
    const expected = { status: 'unfinished', guesses: [{ at: { line: 4 } }] };
    expect(await guessesIn(text)).toMatchObject(expected);
  },
);
