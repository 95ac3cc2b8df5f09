import { expect, test } from 'vitest';
import { parseArgument } from '../../../src/commands/options/execution.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { courseOf } from '../../../src/proof/next/course.js';
import { planLink } from '../../../src/proof/next/induction.js';

const MODEL = { n: 4, f: 2, rounds: 2 };

/** Silences p0 and p3 in round 2, removes p0's round-1 message to p3, and delivers it again. */
const DETOUR = [
  'p0@2-p3',
  'p0@2-p2,p3',
  'p0@2-p1,p2,p3',
  'p0@2-p1,p2,p3 p3@2-p2',
  'p0@2-p1,p2,p3 p3@2-p0,p1,p2',
  'p0@1-p3 p3@2-p0,p1,p2',
  'p0@2-p1,p2,p3 p3@2-p0,p1,p2',
];

test('the planner restores a process once its crash has hidden a change', () => {
  expect(goalsAfter(DETOUR)).toContainEqual({ kind: 'restore', process: 3, reason: 'frees-crash' });
});

test('the planner uses that crash again if the author silences the process further', () => {
  const goals = goalsAfter([...DETOUR, 'p0@2-p1,p2,p3 p3@2-p2', 'p0@2-p1,p2,p3 p3@2-p0,p1,p2']);
  expect(goals.at(-1)).toMatchObject({ kind: 'remove', process: 0, receiver: 3, round: 1 });
});

function goalsAfter(crashes: readonly string[]) {
  const course = courseOf(MODEL, executionWith(''), crashes.map(executionWith));
  return planLink(MODEL, course)?.goals ?? [];
}

function executionWith(crashes: string): Execution {
  return parseArgument(`0000 ${crashes}`, 'the execution', MODEL).execution;
}
