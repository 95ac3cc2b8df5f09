import { expect, test } from 'vitest';
import type { Execution, Value } from '../../../../../../src/kernel/model/execution.js';
import type { Algorithm } from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { replay } from '../../../../../../src/topics/algorithms/analyses/replay.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { x } from '../../../../../notation.js';

/** What every process decides; undefined if it does not. */
function decisions(
  algorithm: Algorithm,
  execution: Execution,
  f: number,
  rounds: number,
): unknown[] {
  const trial = new Simulator(algorithm, { n: execution.inputs.length, f, rounds }).run(execution);
  if (trial.kind === 'faulty') throw new Error(JSON.stringify(trial.fault));
  return trial.decisions.map((decision) => decision && `${decision.value} after ${decision.round}`);
}

/**
 * Keeps a record of what it received: `1<0,2>` in round 1 from p0 and p2. It decides its own value
 * after round `when`.
 */
function recorder(
  when: number,
  log: string[],
): Algorithm<{ p: number; own: Value; round: number }, number> {
  return {
    name: 'recorder',
    early: true,
    rounds: () => 2,
    init: (p, _n, _f, own) => ({ p, own, round: 0 }),
    send: ({ p }, round, to) => (p === 1 && round === 1 && to === 0 ? undefined : p),
    receive: ({ p, own }, round, inbox) => {
      log.push(`p${p}: ${round}<${inbox.map(({ from }) => from)}>`);
      return { p, own, round };
    },
    decide: ({ own, round }) => (round >= when ? own : undefined),
  };
}

test('a process receives its messages in the order of the senders, until it crashes', () => {
  const log: string[] = [];
  decisions(recorder(2, log), x('0000 p2@2:p3'), 1, 2);
  const once = [
    'p0: 1<2,3>',
    'p1: 1<0,2,3>',
    'p2: 1<0,1,3>',
    'p3: 1<0,1,2>',
    'p0: 2<1,3>',
    'p1: 2<0,3>',
    'p3: 2<0,1,2>',
  ];
  expect(log).toEqual([...once, ...once]);
});

test('an early decision is final, and counts even if the process crashes later', () => {
  expect(decisions(recorder(0, []), x('010 p0@1'), 1, 2)).toEqual([
    '0 after 0',
    '1 after 0',
    '0 after 0',
  ]);
  expect(decisions(recorder(1, []), x('010 p0@2'), 1, 2)).toEqual([
    '0 after 1',
    '1 after 1',
    '0 after 1',
  ]);
  expect(decisions(recorder(2, []), x('010 p0@2'), 1, 2)).toEqual([
    undefined,
    '1 after 2',
    '0 after 2',
  ]);
});

test('unless "early" is set, decide is called only after the last round', () => {
  const late = { ...recorder(0, []), early: false };
  expect(decisions(late, x('010 p0@2'), 1, 2)).toEqual([undefined, '1 after 2', '0 after 2']);
  expect(decisions(late, x('010'), 1, 0)).toEqual(['0 after 0', '1 after 0', '0 after 0']);
});

test('a message arrives as it was sent, even if its sender changes it afterwards', () => {
  const sent: number[][] = [];
  const algorithm: Algorithm<number[], number[]> = {
    name: 'reuses its array',
    rounds: () => 2,
    init: (p) => [p],
    send: (state) => state,
    receive: (state, round, inbox) => {
      if (round === 1) sent.push(...inbox.map(({ message }) => [...message]));
      state.push(99);
      return state;
    },
    decide: () => 0,
  };
  decisions(algorithm, x('000'), 1, 2);
  expect(sent.slice(0, 6)).toEqual([[1], [2], [0], [2], [0], [1]]);
});

test('an execution that the model does not allow is rejected', () => {
  expect(() => decisions(recorder(0, []), x('00 p0@3'), 1, 2)).toThrow('execution.round-range');
});

test('decisions are the same with a trace and without', () => {
  for (const algorithm of bundled.values()) {
    const setting = { f: 2, rounds: 3 };
    const plain = replay(algorithm, x('0111 p0@1:p1 p1@2'), setting);
    const traced = replay(algorithm, x('0111 p0@1:p1 p1@2'), {
      ...setting,
      isTraced: true,
    });
    expect({ ...traced, trace: undefined }).toEqual(plain);
  }
});
