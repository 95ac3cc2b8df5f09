import { expect, test } from 'vitest';
import { emptySet, has, insert, type ProcessSet } from '../../../src/kernel/model/process-set.js';
import { FailurePattern } from '../../../src/kernel/proof/failure-pattern.js';

function setOf(n: number, processes: readonly number[]): ProcessSet {
  const set = emptySet(n);
  for (const p of processes) insert(set, p);
  return set;
}

function patternOf(n: number, rounds: number): FailurePattern {
  const pattern = new FailurePattern(n, rounds);
  pattern.reset(n);
  return pattern;
}

test('a difference that one process hears from a crashing process spreads to everyone', () => {
  const pattern = patternOf(4, 2);
  pattern.set({ process: 0, until: 1, reached: setOf(4, [1]) });
  const differ = setOf(4, [0]);
  expect(pattern.spread(differ, [0], 0)).toBe(1 + 2);
  expect([0, 1, 2, 3].filter((p) => has(differ, p))).toEqual([0, 1, 2, 3]);
});

test('with n > 32, a crash that reaches the first 32 processes does not reach everyone', () => {
  const pattern = patternOf(40, 1);
  pattern.set({ process: 0, until: 1, reached: undefined });
  const first = Array.from({ length: 31 }, (_, i) => i + 1);
  expect(pattern.restore(0, first, 1)).toBeUndefined();
  expect(pattern.isFaulty(0)).toBe(true);
  expect(pattern.is({ process: 0, until: 1, reached: setOf(40, first) })).toBe(true);
  expect(pattern.is({ process: 0, until: 1, reached: setOf(40, [...first, 39]) })).toBe(false);
});

test('restoring a message from a process to itself fails with proof.not-missing', () => {
  const pattern = patternOf(3, 1);
  pattern.set({ process: 0, until: 1, reached: undefined });
  expect(pattern.restore(0, [0], 1)).toEqual({ code: 'proof.not-missing', processes: [0, 0] });
});

test('a proof may remove or restore a message in its receiver’s crash round, but not later', () => {
  const pattern = patternOf(4, 3);
  pattern.set({ process: 1, until: 2, reached: undefined });
  const crashed = { code: 'proof.crashed', processes: [1] };
  expect(pattern.remove(0, [1], 3)).toEqual(crashed);
  pattern.set({ process: 0, until: 3, reached: undefined });
  expect(pattern.restore(0, [1], 3)).toEqual(crashed);
  expect(pattern.remove(0, [1], 2)).toBeUndefined();
  expect(pattern.restore(0, [1], 2)).toBeUndefined();
});

test('after the round of its crash a process sends nothing, even to those it reached', () => {
  const pattern = patternOf(4, 2);
  pattern.set({ process: 0, until: 1, reached: setOf(4, [2]) });
  expect(pattern.remove(0, [2], 2)).toEqual({ code: 'proof.not-sent', processes: [0, 2] });
});
