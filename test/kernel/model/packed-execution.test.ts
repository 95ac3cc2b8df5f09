import { expect, test } from 'vitest';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { anExecution, anyVariant, pairs } from '../../arbitraries.js';
import { law } from '../../law.js';
import { x } from '../../notation.js';
import { everybody } from '../../oracle/similar.js';
import { isCorrect, isDelivered, isUp } from '../../oracle/views.js';

test('what is said twice is found whatever was loaded before', () => {
  const pattern = new PackedExecution({ n: 3, f: 2, rounds: 1, failures: 'send-omission' });
  expect(pattern.load(x('000 p1!1-p0'))).toBeUndefined();
  expect(pattern.load(x('000 p0!1-p1 p0!1-p2'))).toMatchObject({
    code: 'execution.omits-twice',
    path: ['omissions', 1],
  });
});

test('omissions are over with the execution that has them', () => {
  const pattern = new PackedExecution({ n: 3, f: 1, rounds: 1, failures: 'send-omission' });
  expect(pattern.load(x('000 p1!1-p0'))).toBeUndefined();
  expect(pattern.hears(0, 1, 1)).toBe(false);
  expect(pattern.load(x('000'))).toBeUndefined();
  expect(pattern.hears(0, 1, 1)).toBe(true);
  expect(pattern.isFaulty(1)).toBe(false);
});

test('a process alone may omit to receive in one round, and to send in the next', () => {
  const pattern = new PackedExecution({ n: 1, f: 1, rounds: 2, failures: 'general-omission' });
  const omissions = [
    { process: 0, round: 1, kind: 'receive', peers: [] },
    { process: 0, round: 2, kind: 'send', peers: [] },
  ] as const;
  expect(pattern.load({ inputs: [0], crashes: [], omissions })).toBeUndefined();
});

test('a copy says which processes each crash reaches, even if there are many', () => {
  const execution = x(`${'01'.repeat(20)} p1@1:p0,p39 p35@2:p3,p34`);
  const pattern = new PackedExecution({ n: 40, f: 2, rounds: 2 });
  expect(pattern.load(execution)).toBeUndefined();
  expect(pattern.copy()).toEqual(execution);
});

const several = pairs(anyVariant).chain(({ model, a, b }) =>
  anExecution(model).map((c) => ({
    model,
    executions: [a, b, c, a, { ...b, crashes: [...b.crashes] }],
  })),
);

law([several], { numRuns: 300 })(
  'a pattern is the execution that was loaded last, whatever was loaded before',
  ({ model, executions }) => {
    const pattern = new PackedExecution(model);
    const [processes, rounds] = [
      everybody(model),
      Array.from({ length: model.rounds }, (_, i) => i + 1),
    ];
    for (const execution of executions) {
      expect(pattern.load(execution)).toBeUndefined();
      const isWrongIn = (p: number, round: number): boolean =>
        pattern.computes(p, round) !== isUp(execution, p, round) ||
        processes.some((q) => pattern.hears(p, q, round) !== isDelivered(execution, q, p, round));
      expect(processes.filter((p) => pattern.isFaulty(p) === isCorrect(execution, p))).toEqual([]);
      expect(processes.filter((p) => rounds.some((round) => isWrongIn(p, round)))).toEqual([]);
    }
  },
);
