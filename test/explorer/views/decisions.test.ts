import { describe, expect, test } from 'vitest';
import { algorithmDecisions, forcedDecisions } from '../../../src/explorer/views/decisions.js';

const ZEROS = { inputs: [0, 0, 0], crashes: [] };

describe('a decision that is forced along the chain', () => {
  test.each([
    ['0', 'first', undefined],
    ['0', undefined, undefined],
    ['0', 'last', '1'],
    ['1', 'first', '0'],
    ['1', undefined, undefined],
    ['1', 'last', undefined],
  ] as const)('%s at the end %s: %s', (choice, end, demanded) => {
    const { decisions, wrong } = forcedDecisions(choice, ZEROS, end);
    expect(decisions).toEqual([choice, choice, choice]);
    expect(wrong?.demanded).toBe(demanded);
  });
});

describe('the decisions of an algorithm', () => {
  const decided = (value: number) => ({ value, round: 1 });
  const algorithm = {
    name: 'floodset',
    verdict: '',
    words: [],
    samples: [
      { index: '1', decides: '0' },
      { index: '2', decides: 'broken' },
    ] as const,
    tipping: {
      link: '5',
      before: [decided(0), decided(1), decided(0)],
      after: [decided(1), null, decided(1)],
    },
    counterexample: { execution: '000', rounds: 1, f: 1, decisions: [], violation: '' },
  };

  test('are those of the sample, or unknown', () => {
    expect(algorithmDecisions(algorithm, ZEROS, 1n, 0)).toEqual({ decisions: ['0', '0', '0'] });
    expect(algorithmDecisions(algorithm, ZEROS, 2n, 0)).toEqual({ decisions: ['?', '?', '?'] });
    expect(algorithmDecisions(algorithm, ZEROS, 3n, 0)).toEqual({ decisions: ['?', '?', '?'] });
  });

  test('are wrong at the tipping point where a correct process decides otherwise', () => {
    const { decisions, wrong } = algorithmDecisions(algorithm, ZEROS, 4n, 0);
    expect(decisions).toEqual(['0', '1', '0']);
    expect(wrong?.processes).toEqual([1]);
    const crashes = [{ process: 1, round: 1, reaches: [] }];
    expect(algorithmDecisions(algorithm, { ...ZEROS, crashes }, 5n, 0).wrong).toBeUndefined();
    expect(algorithmDecisions(algorithm, ZEROS, 5n, 0).wrong?.processes).toEqual([1]);
  });
});
