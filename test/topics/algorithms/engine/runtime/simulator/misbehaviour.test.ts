import { describe, expect, test } from 'vitest';
import type { Execution, Value } from '../../../../../../src/kernel/model/execution.js';
import type {
  Algorithm,
  Received,
} from '../../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { diagnose } from '../../../../../../src/topics/algorithms/algorithm/diagnose.js';
import type {
  AlgorithmFault,
  Call,
} from '../../../../../../src/topics/algorithms/algorithm/fault.js';
import { refute } from '../../../../../../src/topics/algorithms/analyses/refute.js';
import { Simulator } from '../../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { slowTest } from '../../../../../law.js';
import { x } from '../../../../../notation.js';
import { byProof } from '../../../analyses/request.js';

/** An algorithm without any fault, that decides 0. */
const harmless: Algorithm<number, unknown> = {
  name: 'harmless',
  rounds: () => 1,
  init: (p) => p,
  send: (p) => ({ p, list: [p] }),
  receive: (p) => p,
  decide: () => 0,
};

function faultIn(
  execution: Execution,
  change: Partial<Algorithm<number, unknown>>,
  rounds = 1,
): AlgorithmFault | undefined {
  const trial = new Simulator(
    { ...harmless, ...change },
    { n: execution.inputs.length, f: 1, rounds },
  ).run(execution);
  return trial.kind === 'faulty' ? trial.fault : undefined;
}

function call(name: Call['function'], process: number, round: number): Call {
  return { function: name, process, round };
}

/** Throws where it is asked for the given call. */
function boom(condition: boolean): number {
  if (condition) throw new TypeError('boom');
  return 0;
}

test('a well-behaved algorithm causes no error', () => {
  expect(faultIn(x('000 p0@1'), {})).toBeUndefined();
});

describe('an exception is reported with the call that threw it', () => {
  const execution = x('000 p0@2');
  test.each<[string, Partial<Algorithm<number, unknown>>, Call]>([
    ['init', { init: (p) => boom(p === 1) }, call('init', 1, 0)],
    ['send', { send: (_, round) => boom(round === 2) }, call('send', 0, 2)],
    ['receive', { receive: (_, round) => boom(round === 2) }, call('receive', 1, 2)],
    ['decide', { decide: () => boom(true) as Value }, call('decide', 1, 2)],
  ])('if %s throws', (_, change, where) => {
    expect(faultIn(execution, change, 2)).toEqual({
      code: 'algorithm.threw',
      execution,
      call: where,
      error: 'TypeError: boom',
      stack: [],
      model: { n: 3, f: 1, rounds: 2 },
    });
  });

  test.each([
    ['a string', 'a string', "'a string'"],
    ['undefined', undefined, 'undefined'],
    ['an object that cannot be shown', { toString: null }, '{ toString: null }'],
  ])('if the thrown value is %s', (_, thrown, shown) => {
    const init = () => {
      throw thrown;
    };
    expect(faultIn(execution, { init }, 2)).toMatchObject({
      code: 'algorithm.threw',
      error: shown,
    });
  });
});

describe('a changed inbox is noticed', () => {
  type Inbox = Received<{ p: number; list: number[] }>[];
  test.each<[string, (inbox: Inbox) => void]>([
    ['when a message is added', (inbox) => inbox.push(inbox[0]!)],
    ['when a message is removed', (inbox) => inbox.pop()],
    ['when the messages are reordered', (inbox) => inbox.reverse()],
    ['when a sender is replaced', (inbox) => Object.assign(inbox[0]!, { from: 7 })],
    ['when a message is replaced', (inbox) => Object.assign(inbox[0]!, { message: 7 })],
    ['when a list in a message changes', (inbox) => inbox[0]!.message.list.push(7)],
    ['when a message gets a new field', (inbox) => Object.assign(inbox[0]!.message, { q: 1 })],
    ['even if an exception follows', (inbox) => boom(inbox.pop() !== undefined)],
  ])('and reported as an error %s', (_, change) => {
    const receive: Algorithm<number>['receive'] = (p, _round, inbox) => {
      change(inbox as Inbox);
      return p;
    };
    const execution = x('000');
    expect(faultIn(execution, { receive })).toEqual({
      code: 'algorithm.inbox-changed',
      execution,
      call: call('receive', 0, 1),
    });
  });

  test('when the change happens only in a later execution', () => {
    const simulator = new Simulator(
      { ...harmless, receive: changesWhenTold },
      { n: 3, f: 1, rounds: 1 },
    );
    expect(simulator.run(x('000')).kind).toBe('ran');
    expect(simulator.run(x('000 p0@1'))).toMatchObject({
      kind: 'faulty',
      fault: { code: 'algorithm.inbox-changed' },
    });
  });

  function changesWhenTold(p: number, _round: number, inbox: readonly Received<unknown>[]): number {
    if (inbox.length === 1) (inbox[0]!.message as { list: number[] }).list.push(7);
    return p;
  }
});

describe('only plain data can be sent', () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);
  test.each<[string, unknown, string]>([
    ['a function', () => 0, 'a function'],
    ['a symbol', Symbol('s'), 'a symbol'],
    ['a set', new Set([1]), 'a Set'],
    ['a map deep within', { a: [new Map()] }, 'a Map'],
    ['an object with a prototype', Object.create({ a: 1 }), 'an object with a prototype'],
    ['a cycle', cycle, 'data that is circular or nested more than 1000 levels deep'],
  ])('sending %s is an error', (_, message, reason) => {
    const execution = x('000');
    expect(faultIn(execution, { send: () => message })).toEqual({
      code: 'algorithm.message',
      execution,
      call: call('send', 0, 1),
      reason,
    });
  });

  test.each<[string, unknown]>([
    ['null', null],
    ['numbers that JSON does not have', Number.NaN],
    ['big integers', 1n],
    ['nested data', { a: [1, 'b', { c: [] }], d: undefined }],
    ['an object with a field __proto__', JSON.parse('{"__proto__": {"a": 1}}')],
  ])('sending %s is allowed', (_, message) => {
    const received: unknown[] = [];
    const receive: Algorithm<number>['receive'] = (p, _round, inbox) => {
      received.push(inbox[0]!.message);
      return p;
    };
    expect(faultIn(x('00'), { send: () => message, receive })).toBeUndefined();
    expect(received[0]).toEqual(message);
  });

  test('an array that changes between two receivers is rejected', () => {
    const shared: number[] = [];
    const send = (_: number, __: number, to: number) => {
      shared[0] = to;
      return shared;
    };
    expect(faultIn(x('0000'), { send })).toMatchObject({
      code: 'algorithm.message',
      reason: 'an object that changes after it was sent',
    });
  });
});

describe('a decision is 0 or 1', () => {
  test.each<[unknown, string]>([
    [2, '2'],
    ['0', "'0'"],
    [Number.NaN, 'NaN'],
    [Number.POSITIVE_INFINITY, 'Infinity'],
  ])('deciding %s is an error', (value, found) => {
    const execution = x('000');
    const fault = faultIn(execution, { decide: () => value as Value });
    expect(fault).toEqual({
      code: 'algorithm.decision',
      execution,
      call: call('decide', 0, 1),
      found,
    });
  });
});

describe('an algorithm that is not deterministic is caught', () => {
  test('when a process decides differently in two runs of the same execution', () => {
    let runs = 0;
    const execution = x('000');
    const fault = faultIn(execution, {
      init: (p) => (p === 0 ? runs++ : 0),
      decide: (state) => (state === 0 ? 0 : 1),
    });
    const decisions = ['0 after round 1', '1 after round 1'];
    expect(fault).toEqual({
      code: 'algorithm.not-deterministic',
      execution,
      other: execution,
      process: 0,
      decisions,
    });
  });

  slowTest('when a witness decides differently on the same view', () => {
    let ones = 0;
    const peeks: Algorithm<number, number> = {
      name: 'peeks at the others through a variable',
      rounds: () => 1,
      init: (p, _n, _f, input) => {
        if (p === 0) ones = 0;
        ones += input;
        return p;
      },
      send: (p) => p,
      receive: (p) => p,
      decide: () => (ones > 1 ? 1 : 0),
    };
    const refutation = refute(peeks, byProof(3, 1));
    expect(refutation).toMatchObject({
      kind: 'faulty',
      fault: { code: 'algorithm.not-deterministic' },
    });
    if (refutation.kind !== 'faulty' || refutation.fault.code !== 'algorithm.not-deterministic')
      return;
    expect(refutation.fault.execution).not.toEqual(refutation.fault.other);
    expect(diagnose(refutation.fault).message).toMatch(
      /^p\d decided .* in execution .* but .*, although it has the same view in both$/,
    );
  });
});
