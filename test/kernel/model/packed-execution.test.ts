import { describe, expect, test } from 'vitest';
import { type Execution, isUnanimous } from '../../../src/kernel/model/execution.js';
import type { Path } from '../../../src/kernel/model/model.js';
import { PackedExecution } from '../../../src/kernel/model/packed-execution.js';
import { anExecution, anyVariant, pairs } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { faultsOf } from '../../oracle/faults.js';
import { allProcesses } from '../../oracle/similar.js';
import { isCorrect, isDelivered, isUp } from '../../oracle/views.js';

const MODEL = { n: 3, f: 2, rounds: 2 };

describe('with n=3, f=2 and 2 rounds, an invalid execution is rejected', () => {
  const crash = (change: Partial<Execution['crashes'][number]>): Execution => ({
    inputs: [0, 0, 0],
    crashes: [{ process: 1, round: 1, reaches: [], ...change }],
  });
  test.each<[code: string, path: Path, Execution, details: object]>([
    ['inputs-length', ['inputs'], x('00'), { found: 2 }],
    ['inputs-length', ['inputs'], x('0000'), { found: 4 }],
    ['input-value', ['inputs', 2], x('012'), { process: 2 }],
    ['process-range', ['crashes', 0, 'process'], x('000 p3@1'), { found: 3 }],
    ['process-range', ['crashes', 0, 'process'], crash({ process: -1 }), { found: -1 }],
    ['process-range', ['crashes', 0, 'process'], crash({ process: 0.5 }), { found: 0.5 }],
    ['round-range', ['crashes', 0, 'round'], x('000 p1@0'), { process: 1, found: 0 }],
    ['round-range', ['crashes', 0, 'round'], x('000 p1@3'), { process: 1, found: 3 }],
    ['process-range', ['crashes', 0, 'reaches', 1], x('000 p1@1:p0,p3'), { found: 3 }],
    ['reaches-itself', ['crashes', 0, 'reaches', 0], x('000 p1@1:p1'), { process: 1 }],
    [
      'reached-twice',
      ['crashes', 0, 'reaches', 2],
      x('000 p1@1:p2,p0,p2'),
      { process: 1, reached: 2 },
    ],
    ['crashed-twice', ['crashes', 1, 'process'], x('000 p1@1 p1@2'), { process: 1 }],
    ['too-many-crashes', ['crashes', 2], x('000 p2@1 p0@1 p1@2'), { found: 3 }],
  ])('with the code %s at the path %j, for the execution %j', (code, path, execution, details) => {
    const fault = { code: `execution.${code}`, path, ...details };
    expect(new PackedExecution(MODEL).load(execution)).toEqual(fault);
    expect(faultsOf(MODEL, execution)).toEqual([`${fault.code} ${fault.path.join('/')}`]);
  });

  test('even if some of its crashes were already loaded in earlier executions', () => {
    const pattern = new PackedExecution(MODEL);
    expect(pattern.load(x('000 p0@2-'))).toBeUndefined();
    expect(pattern.load(x('000 p0@2- p1@2-'))).toBeUndefined();
    expect(pattern.load(x('000 p0@2- p1@2- p2@2-'))).toMatchObject({
      code: 'execution.too-many-crashes',
    });
  });
});

test('with no rounds no process can crash', () => {
  expect(new PackedExecution({ n: 3, f: 2, rounds: 0 }).load(x('000 p0@1'))).toMatchObject({
    code: 'execution.round-range',
  });
});

test('the one-per-round model rejects a second crash in the same round', () => {
  const execution = new PackedExecution({ ...MODEL, failures: 'one-per-round' });
  expect(execution.load(x('000 p0@1 p1@2'))).toBeUndefined();
  expect(execution.load(x('000 p0@1 p1@1'))).toEqual({
    code: 'execution.crash-round-taken',
    path: ['crashes', 1, 'round'],
    process: 1,
    round: 1,
  });
});

test('an execution with an omission does not count as the failure-free all-0 execution', () => {
  const start = x('000');
  expect(isUnanimous(start, 0)).toBe(true);
  expect(isUnanimous({ ...start, omissions: [] }, 0)).toBe(true);
  expect(isUnanimous(x('000 p1!1-'), 0)).toBe(false);
});

test('a kind of omission that the failure model does not allow is rejected', () => {
  const execution = new PackedExecution({ ...MODEL, failures: 'send-omission' });
  expect(execution.load(x('000 p0?1-p1'))).toEqual({
    code: 'execution.omission-kind',
    path: ['omissions', 0, 'kind'],
    process: 0,
    kind: 'receive',
  });
});

test('a process that omits counts as faulty, like one that crashes', () => {
  const execution = new PackedExecution({ n: 3, f: 1, rounds: 1, failures: 'send-omission' });
  expect(execution.load(x('000 p0@1 p1!1-p2'))).toEqual({
    code: 'execution.too-many-faulty',
    path: ['omissions', 0],
    found: 2,
  });
});

test('a duplicate omission is rejected regardless of the previously loaded execution', () => {
  const pattern = new PackedExecution({ n: 3, f: 2, rounds: 1, failures: 'send-omission' });
  expect(pattern.load(x('000 p1!1-p0'))).toBeUndefined();
  expect(pattern.load(x('000 p0!1-p1 p0!1-p2'))).toMatchObject({
    code: 'execution.omits-twice',
    path: ['omissions', 1],
  });
});

test('loading a new execution clears the omissions of the previous one', () => {
  const pattern = new PackedExecution({ n: 3, f: 1, rounds: 1, failures: 'send-omission' });
  expect(pattern.load(x('000 p1!1-p0'))).toBeUndefined();
  expect(pattern.hears(0, 1, 1)).toBe(false);
  expect(pattern.load(x('000'))).toBeUndefined();
  expect(pattern.hears(0, 1, 1)).toBe(true);
  expect(pattern.isFaulty(1)).toBe(false);
});

test('with n=1, a process may omit to receive in one round and to send in the next', () => {
  const pattern = new PackedExecution({ n: 1, f: 1, rounds: 2, failures: 'general-omission' });
  const omissions = [
    { process: 0, round: 1, kind: 'receive', peers: [] },
    { process: 0, round: 2, kind: 'send', peers: [] },
  ] as const;
  expect(pattern.load({ inputs: [0], crashes: [], omissions })).toBeUndefined();
});

test('copy() preserves the receivers of each crash with more than 32 processes', () => {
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

law([several], { numRuns: draws(300) })(
  'a packed execution reflects only the execution that was loaded last',
  ({ model, executions }) => {
    const pattern = new PackedExecution(model);
    const [processes, rounds] = [
      allProcesses(model),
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
