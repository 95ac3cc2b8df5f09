import { describe, expect, test } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Claim } from '../../../src/kernel/chain/verdict.js';
import type { Execution, Value } from '../../../src/kernel/model/execution.js';
import { heard } from '../../../src/kernel/model/view.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { x } from '../../notation.js';

describe('misusing the kernel’s API never produces a false verdict', () => {
  test('mutating the inputs after push() does not change the verdict', () => {
    const inputs: Value[] = [0, 0, 0];
    const checker = new Checker({ n: 3, f: 1, rounds: 1 });
    checker.push(x('000'));
    checker.push({ inputs, crashes: [] });
    inputs.fill(1);
    expect(checker.verdict()).toMatchObject({ kind: 'accepted', claim: 'similar' });
  });

  test('mutating a shared inputs array between pushes does not change the chain’s end', () => {
    const inputs: Value[] = [0, 0];
    const checker = new Checker({ n: 2, f: 0, rounds: 0 });
    for (let i = 0; i < 2; i++) checker.push({ inputs, crashes: [] });
    inputs.fill(1);
    checker.push({ inputs, crashes: [] });
    expect(checker.verdict()).toMatchObject({ claim: 'similar', end: { inputs: [0, 0] } });
  });

  test('the verdict reports the first and last executions as checked, even if mutated', () => {
    const [reaches, peers] = [[1], [2]];
    const end = {
      inputs: [0, 1, 0, 0],
      crashes: [{ process: 0, round: 1, reaches }],
      omissions: [{ process: 1, round: 1, kind: 'send', peers }] as const,
    };
    const checker = new Checker({ n: 4, f: 2, rounds: 1, failures: 'send-omission' });
    checker.push(end);
    checker.push(end);
    const checked = structuredClone(end);
    reaches.push(2);
    peers.push(3);
    end.inputs.fill(1);
    end.crashes.pop();
    expect(checker.verdict()).toMatchObject({ kind: 'accepted', start: checked, end: checked });
  });

  test('mutating a crash between two pushes does not hide the change from the checker', () => {
    const checker = new Checker({ n: 2, f: 1, rounds: 1 });
    const crash = { process: 0, round: 1, reaches: [1] };
    expect(checker.push({ inputs: [0, 0], crashes: [crash] })).toBeUndefined();
    crash.reaches = [];
    expect(checker.push({ inputs: [0, 0], crashes: [crash] })?.fault.code).toBe('link.no-witness');
  });

  test('with one crash per round, mutating a pushed crash cannot hide a second crash', () => {
    const checker = new Checker({ n: 4, f: 2, rounds: 2, failures: 'one-per-round' });
    const crash = { process: 0, round: 1, reaches: [] };
    const crashes = [crash];
    const inputs = [0, 0, 0, 0];
    for (let i = 0; i < 2; i++) expect(checker.push({ inputs, crashes })).toBeUndefined();
    crash.round = 2;
    const other = { process: 1, round: 1, reaches: [2, 3] };
    expect(checker.push({ inputs, crashes: [crash, other] })?.fault.code).toBe(
      'execution.crash-round-taken',
    );
  });

  test('mutating the model after creating the checker does not change the verdict', () => {
    const model = { n: 4, f: 3, rounds: 1 };
    const checker = new Checker(model);
    model.f = 1;
    checker.push(x('0000 p0@1 p1@1 p2@1'));
    expect(checker.verdict()).toMatchObject({ kind: 'accepted', model: { f: 3 } });
  });

  test('an execution that made the checker throw does not affect later executions', () => {
    const model = { n: 4, f: 1, rounds: 2 };
    const [reaching, silent] = [x('0000 p0@1-'), x('0000 p0@1')];
    const checker = new Checker(model);
    checker.push(reaching);
    checker.push(reaching);
    const broken = {
      inputs: reaching.inputs,
      crashes: [{ process: 0, round: 1, reaches: null }],
    } as unknown as Execution;
    expect(() => checker.push(broken)).toThrow(TypeError);
    expect(checker.push(reaching)).toBeUndefined();
    expect(checker.push(silent)).toMatchObject({ fault: { code: 'link.no-witness' } });
  });

  test('a failure model given as an array instead of a string throws a RangeError', () => {
    const failures = ['one-per-round'] as unknown as 'one-per-round';
    expect(() => new Checker({ n: 3, f: 2, rounds: 1, failures })).toThrow(RangeError);
  });

  test('a set of processes that is not an array throws instead of counting as empty', () => {
    const peers = new Set([1]) as unknown as number[];
    const model = { n: 3, f: 1, rounds: 1, failures: 'send-omission' } as const;
    for (const failing of [
      { crashes: [{ process: 0, round: 1, reaches: peers }] },
      { crashes: [], omissions: [{ process: 0, round: 1, kind: 'send', peers } as const] },
    ]) {
      const checker = new Checker(model);
      checker.push(x('000 p0@1'));
      expect(() => checker.push({ inputs: [0, 0, 0], ...failing }, 1)).toThrow(
        new TypeError('a set of processes must be an array'),
      );
    }
  });

  test('a malformed crash that made the checker throw does not mark its process faulty', () => {
    const checker = new Checker({ n: 3, f: 1, rounds: 1 });
    const broken = {
      inputs: [0, 0, 0],
      crashes: [{ process: 0, round: 1, reaches: null }],
    } as unknown as Execution;
    checker.push(x('000'));
    expect(() => checker.push(broken)).toThrow(TypeError);
    expect(checker.push(x('000'), 0)).toBeUndefined();
  });

  test('asking to prove something other than "bound" or "similar" throws a RangeError', () => {
    expect(() => new Checker({ n: 3, f: 1, rounds: 1 }, 'bonud' as Claim)).toThrow(
      new RangeError('not a claim: bonud'),
    );
  });

  test.each([
    { n: 0, f: 0, rounds: 0 },
    { n: 3, f: 4, rounds: 1 },
    { n: 3, f: 1, rounds: 3e9 },
    { n: 2.5, f: 1, rounds: 1 },
  ])('similarity, heard and Checker throw on the invalid model %j', (model) => {
    const execution = x('000');
    expect(() => similarity(model, execution, execution)).toThrow(RangeError);
    expect(() => heard(model, execution, 0)).toThrow(RangeError);
    expect(() => new Checker(model)).toThrow(RangeError);
  });

  test('asking for the view of a process outside the model throws a RangeError', () => {
    expect(() => heard({ n: 3, f: 1, rounds: 1 }, x('000'), 3)).toThrow(
      new RangeError('not a process of the model: p3'),
    );
  });
});

test.each([
  { n: 3, f: 2, rounds: 2 },
  { n: 4, f: 1, rounds: 2 },
  { n: 1, f: 0, rounds: 0 },
  { n: 0, f: 0, rounds: 0 },
])('generating the textbook chain throws for the model %j, which has no chain', (model) => {
  expect(() => textbook(model)).toThrow(RangeError);
});
