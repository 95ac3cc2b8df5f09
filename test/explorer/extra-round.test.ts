import { expect, test } from 'vitest';
import { embeddedChain } from '../../src/explorer/embedded-chain.js';
import {
  brokenLinkIn,
  compareLonger,
  deadEndNear,
  faultyAtOnce,
} from '../../src/explorer/extra-round.js';
import { givenChainSubject } from '../../src/explorer/subject/given-chain.js';
import { lemmaText } from '../../src/explorer/views/level-reasons.js';
import { openInput } from '../../src/input/input.js';
import { textbook } from '../../src/lower-bound/generate/textbook.js';
import { ProofLevel } from '../../src/lower-bound/levels/level.js';
import { DEFAULT_NAMES } from '../../src/text/names.js';

const partsOf = (level: ProofLevel) => Array.from({ length: level.size }, (_, i) => level.part(i));
const levelsIn = (level: ProofLevel): ProofLevel[] => [level, ...partsOf(level).flatMap(levelsIn)];

test.each([
  [3, 1],
  [4, 2],
  [5, 2],
  [5, 3],
])('for n=%d, f=%d, a level fails with an extra round exactly if a link in it does', (n, f) => {
  const turn = new ProofLevel(textbook({ n, f, rounds: f })).part(1);
  for (const level of levelsIn(turn)) {
    const broken = levelsIn(level).filter(
      (it) => it.isLink && compareLonger(it).witnesses.length === 0,
    );
    expect(brokenLinkIn(level)?.isFinal).toBe(
      broken.length === 0 ? undefined : broken.some((it) => it.faulty.length === f),
    );
    const { link, informer } = deadEndNear(level)!;
    expect(new Set([...link.faulty, informer]).size).toBe(f + 1);
  }
});

test('a proof with crashes to spare has no dead end', () => {
  expect(deadEndNear(new ProofLevel(textbook({ n: 5, f: 3, rounds: 2 })))).toBeUndefined();
});

async function written(lines: string): Promise<ProofLevel> {
  const result = await givenChainSubject(
    await openInput(`sameview/chain 3\n${lines}\n`),
    'a.chain',
  );
  if (result.kind === 'invalid' || result.subject.kind !== 'given') throw new Error('no chain');
  expect(result.subject.verdict.kind).not.toBe('rejected');
  return embeddedChain(result.subject).whole;
}

test('crashes at different ends of a link are not added up', async () => {
  const link = await written('n=5 f=2\n00000 p0@2-p2\n~p3 00000 p1@2-p2');
  expect(faultyAtOnce(link)).toEqual([0]);
  expect(brokenLinkIn(link)).toMatchObject({ informer: 2, isFinal: false });
});

test('silencing a process that is already faulty takes no further crash', async () => {
  const link = await written('n=4 f=1 failures=receive-omission\n0000\n~p1 0000 p0?1-p2');
  expect(brokenLinkIn(link)).toMatchObject({ informer: 0, isFinal: false });
});

test('a broken link is found behind one that holds', async () => {
  const whole = await written('n=4 f=1\n0000\n~p1 0000\n~p1 0000 p0@1-p2');
  expect(brokenLinkIn(whole)?.link.to).toBe(2n);
});

test('the lemma is not stated for more than f rounds', async () => {
  const lemma = async (rounds: number) =>
    lemmaText(await written(`n=4 f=2 rounds=${rounds}\n0000\n≈ 0000 p0@${rounds}`), DEFAULT_NAMES);
  expect(await lemma(2)).toContain('If fewer than k processes');
  expect(await lemma(3)).toBeUndefined();
});
