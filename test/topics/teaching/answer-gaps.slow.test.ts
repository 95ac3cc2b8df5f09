import { expect, test } from 'vitest';
import { runToEnd } from '../../../src/support/work.js';
import { gapsOf, totalSteps } from '../../../src/topics/teaching/grading/answer-gaps.js';
import { taskEnds } from '../../../src/topics/teaching/grading/task-ends.js';

const n = 16;
const task = taskEnds({ claim: 'bound' }, { n, f: 1, rounds: 1 })!;

/** Executions that are all equally far from the start, so that no comparison can be skipped. */
const HALFWAY = Array.from({ length: 2 ** n }, (_, i) => i.toString(2).padStart(n, '0')).filter(
  (inputs) => inputs.replaceAll('0', '').length === n / 2,
);

function stretchOf(texts: readonly string[]) {
  return texts.map((text) => ({
    execution: { inputs: Array.from(text, Number), crashes: [] },
    neighbours: new Set<never>(),
  }));
}

test('an answer with more than 200 pieces is not measured', () => {
  const pieces = (count: number) => HALFWAY.slice(0, count).map((it) => stretchOf([it]));
  expect(totalSteps(runToEnd(gapsOf(pieces(200), task))!)).toBe(task.steps);
  expect(runToEnd(gapsOf(pieces(201), task))).toBeUndefined();
});

test('an answer that needs more than five million comparisons is not measured', () => {
  const halves = (size: number) => [
    stretchOf(['0'.repeat(n), ...HALFWAY.slice(0, size)]),
    stretchOf([...HALFWAY.slice(size, 2 * size), '1'.repeat(n)]),
  ];
  // The nearest executions of the two halves differ in two inputs.
  expect(totalSteps(runToEnd(gapsOf(halves(100), task))!)).toBe((2 * task.steps) / n);
  expect(runToEnd(gapsOf(halves(2237), task))).toBeUndefined();
});
