import { expect, test } from 'vitest';
import type { Proof } from '../../../src/kernel/proof/proof.js';
import { check, proofOf } from '../../proof/lemmas/read.js';
import { SILENCE } from './silence.js';

const MODEL = { n: 8, f: 6, rounds: 4 };

/** What the lemmas below use. */
const KNOWN = `
lemma idle(p) from round k:
  from: nobody fails
  to: nobody fails
${SILENCE}lemma late(p) from round k:
  from: nobody fails
  to: p is silent from round k+2
  if k < rounds:
    silence(p) from round k+2
lemma later(p, q) from round k:
  from: q is silent from round k
  to: q is silent from round k and p is silent from round k+2
  if k < rounds:
    silence(p) from round k+2
lemma third(p, q) from round k:
  from: q is silent from round k
  to: q is silent from round k and p is silent from round 3
  silence(p) from round k+1
`;

/** Lemmas that hold in one round, and fail in the other. */
const LEMMAS: readonly (readonly [what: string, right: number, wrong: number, body: string])[] = [
  ['uses another one in round 2', 1, 3, 'idle(p) from round 2'],
  ['uses another one in round f-4', 1, 3, 'idle(p) from round f-4'],
  ['names its round, but not alone', 1, 3, 'idle(p) from round k+f-k-4'],
  [
    'speaks of another round in its second statement',
    1,
    3,
    'let q be the lowest other\nidle(p) from round k\nidle(p) from round 2',
  ],
  [
    'speaks of another round under a condition',
    1,
    3,
    'if k < 4:\n  idle(p) from round k\n  idle(p) from round 2',
  ],
  [
    'uses one that ends in the same round wherever it starts',
    2,
    1,
    'let q be the lowest other\nsilence(q) from round k\nthird(p, q) from round k\n' +
      'undo third(p, q) from round k\nundo silence(q) from round k',
  ],
  [
    'removes a message of the last round',
    4,
    3,
    'let q be the lowest other\nremove p→q in round k\nrestore p→q in round k',
  ],
  [
    'removes a message of the last round but one',
    3,
    2,
    'let q be the lowest other\nremove p→q in round k+1\nrestore p→q in round k+1',
  ],
  ['uses one in which a process fails after the last round', 2, 1, 'late(p) from round k+1'],
  [
    'uses one in which another process fails before',
    2,
    1,
    'let q be the lowest other\nsilence(q) from round k+1\nlater(p, q) from round k+1\n' +
      'undo silence(q) from round k+1',
  ],
  [
    'removes as many messages as its round says',
    1,
    2,
    `silence(p) from round k+1
for each q of the lowest 2 others, lowest first:
  silence(q) from round k+1
remove p→the lowest k others in round k
restore p→the lowest 1 others in round k
for each q of the lowest 2 others, highest first:
  undo silence(q) from round k+1
undo silence(p) from round k+1`,
  ],
];

test.each(LEMMAS)(
  'a lemma that %s is accepted for round %i, but rejected for round %i',
  async (...row) => {
    const [, right, wrong, body] = row;
    const kindWith = async (...rounds: readonly number[]): Promise<string> => {
      const uses = rounds.map((round) => `  lemma_(a) from round ${round}\n`);
      const { proof } = await proofOf(
        `sameview/proof 1${KNOWN}lemma lemma_(p) from round k:\n  from: nobody fails\n` +
          `  to: nobody fails\n  ${body.replaceAll('\n', '\n  ')}\ntheorem:\n` +
          `  let a be the lowest other\n${uses.join('')}`,
      );
      return check(proof, MODEL).kind;
    };
    expect(await kindWith(right)).toBe('accepted');
    expect(await kindWith(wrong)).toBe('rejected');
    expect(await kindWith(right, wrong)).toBe('rejected');
    expect(await kindWith(wrong, right)).toBe('rejected');
  },
);

test('a lemma that calls an unknown lemma throws a RangeError', async () => {
  const { proof } = await proofOf(
    'sameview/proof 1\nlemma a(p) from round k:\n  from: nobody fails\n  to: nobody fails\n' +
      '  a(p) from round k+1\ntheorem:\n  let p be the lowest other\n  a(p) from round 1\n',
  );
  const [lemma] = proof.lemmas;
  const body = [{ ...lemma!.body[0]!, lemma: 7 }] as Proof<number>['theorem'];
  const broken = { ...proof, lemmas: [{ ...lemma!, body }] };
  expect(() => check(broken, MODEL)).toThrow(new RangeError('no such lemma'));
});
