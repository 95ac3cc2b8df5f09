import { describe, expect, test } from 'vitest';
import { checkEveryLink, checkSteps } from '../../src/explorer/chain-check.js';
import { stepsFrom } from '../../src/similarity/chain/chain.js';
import { textbook } from '../../src/similarity/generate/textbook.js';
import { slowTest } from '../law.js';

describe('the in-browser chain check', () => {
  test('checks every link of a short chain and reports its progress', () => {
    const answers = [...checkEveryLink(textbook({ n: 6, f: 3, rounds: 3 }))];
    const done = { of: '4506', isWhole: true, isDone: true, fault: undefined };
    expect(answers.at(-1)).toEqual({ checked: 4506, ...done });
    expect(answers.map(({ checked }) => checked)).toEqual([1999, 3999, 4506]);
  });

  slowTest('spot-checks 10,000 links of a chain that is too long to check in full', () => {
    const answers = [...checkEveryLink(textbook({ n: 20, f: 18, rounds: 18 }))];
    const done = { isWhole: false, isDone: true, fault: undefined };
    expect(answers.at(-1)).toMatchObject({ checked: 10_000, ...done });
  });

  test('stops at the first invalid link', () => {
    const chain = textbook({ n: 4, f: 1, rounds: 1 });
    const steps = [...stepsFrom(chain)].map((step, i) =>
      i === 9 ? { ...step, witness: 1 } : step,
    );
    expect([...checkSteps(chain.model, steps, 28n)]).toEqual([
      { checked: 8, of: '28', isWhole: true, isDone: true, fault: '9' },
    ]);
  });

  test('stops spot-checking a long chain as soon as it finds an invalid link', () => {
    const chain = textbook({ n: 20, f: 18, rounds: 18 });
    const { start } = chain;
    const lying = {
      ...chain,
      start: { ...start, crashes: [{ process: 19, round: 9, reaches: [] }] },
    };
    const answers = [...checkEveryLink(lying)];
    expect(answers.at(-1)).toMatchObject({ isDone: true, fault: expect.stringMatching(/^\d+$/) });
    expect(answers.filter(({ isDone }) => isDone)).toHaveLength(1);
  });
});
