import { expect, test } from 'vitest';
import { counterexampleDiagram } from '../../../src/explorer/views/counterexample-diagram.js';

const N = 12;

/** Draws an execution in which p7 decides 1, p9 decides 2, and all others decide 0. */
function drawnDecisions(rounds: number, processes: readonly number[]): readonly string[] {
  const values: Record<number, number> = { 7: 1, 9: 2 };
  const decisions = Array.from({ length: N }, (_, p) => ({ value: values[p] ?? 0, round: rounds }));
  const counterexample = { execution: '0'.repeat(N), decisions, violation: '', processes };
  const { rows, columns, marks } = counterexampleDiagram(counterexample, { n: N, f: 9, rounds });
  return marks
    .filter(({ kind, at }) => kind === 'decide' && columns[at.column]?.kind === 'round')
    .map(({ at, text }) => `p${rows[at.row]?.process}: ${text}`);
}

test.each([2, 9])('with %i rounds, a large counterexample shows each decided value', (rounds) => {
  expect(drawnDecisions(rounds, [])).toEqual(expect.arrayContaining(['p0: 0', 'p7: 1', 'p9: 2']));
});

test('a large counterexample shows the processes that its caption names', () => {
  expect(drawnDecisions(2, [11, 7])).toEqual(expect.arrayContaining(['p11: 0', 'p7: 1']));
});
