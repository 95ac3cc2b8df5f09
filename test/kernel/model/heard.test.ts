import { expect, test } from 'vitest';
import { heard } from '../../../src/kernel/model/view.js';
import { anExecution, anyVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { allProcesses } from '../../oracle/similar.js';
import { isUp, sendersTo } from '../../oracle/views.js';

law([anyVariant.chain((model) => anExecution(model).map((execution) => ({ model, execution })))], {
  numRuns: draws(300),
})(
  'a process hears exactly the senders whose messages are delivered to it, and no sender ' +
    'after it crashes',
  ({ model, execution }) => {
    for (const p of allProcesses(model)) {
      const rounds = Array.from({ length: model.rounds }, (_, i) => i + 1);
      const expected = rounds.map((round) =>
        isUp(execution, p, round) ? sendersTo(execution, p, round) : undefined,
      );
      expect(heard(model, execution, p)).toEqual(expected);
    }
  },
);

test('heard() lists the senders that p1 hears in each round of a worked example', () => {
  expect(heard({ n: 4, f: 2, rounds: 3 }, x('0000 p0@2-p1 p3@3'), 1)).toEqual([
    [0, 2, 3],
    [2, 3],
    [2],
  ]);
  expect(heard({ n: 4, f: 2, rounds: 3 }, x('0000 p0@2-p1 p1@3'), 1)).toEqual([
    [0, 2, 3],
    [2, 3],
    undefined,
  ]);
});

test('heard() throws on an invalid execution', () => {
  expect(() => heard({ n: 2, f: 0, rounds: 1 }, x('00 p0@1'), 1)).toThrow(
    'execution.too-many-crashes',
  );
});
