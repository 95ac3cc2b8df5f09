import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test, vi } from 'vitest';
import { length } from '../../../../src/similarity/chain/derivation.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { diagnose } from '../../../../src/topics/algorithms/algorithm/diagnose.js';
import type { Limits } from '../../../../src/topics/algorithms/algorithm/limits.js';
import type { Refutation } from '../../../../src/topics/algorithms/analyses/plan/refutation.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import {
  refuteIsolated,
  replayIsolated,
} from '../../../../src/topics/algorithms/isolation/isolate.js';
import { loadAlgorithm } from '../../../../src/topics/algorithms/isolation/load/load.js';
import { largest } from '../../../law.js';
import { x } from '../../../notation.js';
import { WAIT } from '../../../wait.js';
import { byProof, exhaustive } from '../analyses/request.js';
import { isRunning } from './is-running.js';

const MODULES = fileURLToPath(new URL('modules', import.meta.url));
const LIMITS: Limits = { timeout: 20_000, memory: 1024 };

const judged = (reference: string, limits: Partial<Limits> = {}) =>
  refuteIsolated(reference, MODULES, exhaustive(3, 1, ['validity']), { ...LIMITS, ...limits });

test.each([20, ...largest(60)])(
  'binary search along the chain refutes f-round FloodSet for n=%i within 1 GiB',
  async (n) => {
    const model = { n, f: n - 2, rounds: n - 2 };
    const refutation = await refuteIsolated(
      'floodset',
      MODULES,
      { ...model, shrinkLimit: 0 },
      LIMITS,
    );
    if (refutation.kind !== 'refuted') throw new Error(`not refuted: ${refutation.kind}`);
    const links = length(textbook(model).derivation);
    expect(refutation.runs).toBeLessThanOrEqual(links.toString(2).length + 2);
    expect(refutation.counterexample.violation.property).toBe('agreement');
  },
);

test('an infinite loop is stopped and reported with its call and execution', async () => {
  let timeout = 150;
  // On a busy machine the time may be up before the module is loaded: then it gets more.
  const attempt = async () => {
    timeout *= 2;
    expect(await judged('./bad.mjs#loops', { timeout })).toEqual({
      kind: 'faulty',
      fault: {
        code: 'algorithm.time',
        execution: expect.objectContaining({ inputs: expect.any(Array) }),
        call: { function: 'receive', process: expect.any(Number), round: 1 },
      },
    });
  };
  await vi.waitFor(attempt, WAIT);
});

const IN_RECEIVE = {
  execution: { inputs: expect.any(Array) },
  call: { function: 'receive', round: 1 },
};

test.each([
  ['fills the heap', 'hoards', { code: 'algorithm.memory', ...IN_RECEIVE }],
  ['fills memory outside the heap', 'buffers', { code: 'algorithm.memory' }],
  ['makes V8 give up', 'aborts', { code: 'algorithm.memory' }],
  ['ends its thread', 'leaves', { code: 'algorithm.exited', ...IN_RECEIVE }],
])('an algorithm that %s is reported', async (_, name, fault) => {
  expect(await judged(`./bad.mjs#${name}`, { memory: 64 })).toMatchObject({ fault });
});

test('an algorithm that waits for a child process is stopped, and so is the child', async () => {
  let timeout = 150;
  let printed = '';
  const attempt = async () => {
    timeout *= 2;
    const refutation = await judged('./bad.mjs#waits', {
      timeout,
      log: (text) => (printed += text),
    });
    expect(refutation).toMatchObject({ kind: 'faulty', fault: { code: 'algorithm.time' } });
    expect(printed).toMatch(/^\d+$/m);
  };
  await vi.waitFor(attempt, WAIT);
  await expect.poll(() => isRunning(Number.parseInt(printed, 10))).toBe(false);
});

test.runIf(process.platform === 'linux')(
  'a child process that leaves the algorithm’s process group still ends with the algorithm',
  async () => {
    let printed = '';
    const run = { execution: x('01'), f: 1 };
    const log = (text: string) => (printed += text);
    await replayIsolated('./bad.mjs#detaches', MODULES, run, { ...LIMITS, log });
    const started = printed.trim().split('\n').map(Number);
    expect(started).toHaveLength(4);
    await expect.poll(() => started.filter(isRunning)).toEqual([]);
  },
);

test.each(['waits', 'detachesAndWaits'])(
  'when the tool itself is killed, the algorithm and its processes end: %s',
  async (name) => {
    const tool = spawn(process.execPath, [
      fileURLToPath(new URL('../../../../bin/sameview.js', import.meta.url)),
      ...['run', join(MODULES, `bad.mjs#${name}`), '000', '-f', '1', '--timeout', '1000'],
    ]);
    const [printed] = await once(tool.stderr, 'data');
    tool.kill('SIGKILL');
    const first = Number.parseInt(printed, 10);
    await vi.waitFor(() => expect(isRunning(first)).toBe(false), WAIT);
  },
);

test('an algorithm cannot forge the verdict', async () => {
  expect(await answerTo('./forges.mjs')).toBe('refuted: forges');
});

test('a counterexample that does not reproduce in a new thread refutes nothing', async () => {
  const judged = refuteIsolated('./by-thread.mjs', MODULES, byProof(3, 1), LIMITS);
  expect(await judged).toMatchObject({
    kind: 'faulty',
    fault: { code: 'algorithm.not-deterministic', process: 0 },
  });
});

test('a module that hangs while loading is reported without an execution', async () => {
  const fault = { code: 'algorithm.time', execution: undefined, call: undefined };
  expect(await judged('./stuck.mjs', { timeout: 300 })).toEqual({ kind: 'faulty', fault });
});

test('modifying the inbox is reported, even if the write does not throw', async () => {
  expect(await answerTo('./required.cjs')).toMatch(/^algorithm.inbox-changed/);
});

test('printed output goes to the log callback', async () => {
  let printed = '';
  await replayIsolated(
    './bad.mjs#talks',
    MODULES,
    { execution: x('01'), f: 1, rounds: undefined },
    { ...LIMITS, log: (text) => (printed += text) },
  );
  expect(printed).toBe('hello from p0\nhello from p1\n');
});

test('an isolated run can be cancelled with an abort signal', async () => {
  const signal = AbortSignal.timeout(100);
  await expect(judged('./stuck.mjs', { signal })).rejects.toMatchObject({ name: 'TimeoutError' });
});

test('a replay rejects an execution that the model does not allow', async () => {
  const run = { execution: x('000 p0@4'), f: 1, rounds: undefined };
  expect(await replayIsolated('floodset', MODULES, run, LIMITS)).toMatchObject({
    kind: 'no-execution',
    fault: { code: 'execution.round-range' },
  });
  expect(await replayIsolated('floodset', MODULES, { ...run, f: 4 }, LIMITS)).toMatchObject({
    kind: 'no-model',
    fault: { code: 'model.faulty' },
  });
});

/** An ended process keeps its number until its parent asks how it ended. */
async function answerTo(reference: string): Promise<string> {
  return wordsOf(await refuteIsolated(reference, MODULES, byProof(3, 1), LIMITS));
}

function wordsOf(answer: Refutation): string {
  if (answer.kind === 'faulty') return `${answer.fault.code}: ${diagnose(answer.fault).message}`;
  return 'algorithm' in answer ? `${answer.kind}: ${answer.algorithm}` : answer.kind;
}

test.each([
  ['everyIsTrue', /^algorithm.built-in-changed: the module modifies Array\.prototype\.every, /],
  ['noMap', /^algorithm.built-in-changed: the module modifies Map, /],
  ['mapForgets', /^algorithm.built-in-changed: the module modifies Map\.prototype\.get, /],
  ['toJson', /^algorithm.built-in-changed: the module modifies Object\.prototype, /],
  ['exits', /^algorithm.exited: init for p0 in execution 000 terminated its host process/],
])('an algorithm that modifies a built-in or exits gets an error: %s', async (name, answer) => {
  expect(await answerTo(`./hostile.mjs#${name}`)).toMatch(answer);
});

test.each([
  [
    'throwsGetters',
    /^algorithm.threw: init for p0 threw (Error: do not look|an unprintable value) in /,
  ],
  ['throwsProxy', /^algorithm.threw: init for p0 threw an unprintable value in /],
  ['throwsMuch', /^algorithm.threw: init for p0 threw Error: (much ){98}muc… in /],
  ['throwsLines', /^algorithm.threw: init for p0 threw Error: one ␛\[2Jrefuted: two in /],
  ['throwsText', /^algorithm.threw: init for p0 threw \{ toString: \[Function: fail\], /],
  ['decidesProxy', /^algorithm.decision: .* returned an unprintable value in /],
  ['sendsProxy', /^algorithm.threw: send for p0 in round 1 threw Error: do not look in /],
  ['forgesLine', /^refuted: mine proven: ␛\[32mall$/],
  ['changesItself', /^refuted: hostile$/],
])('hostile return values and exceptions are reported as safe text: %s', async (name, answer) => {
  const loaded = await loadAlgorithm(`./hostile.mjs#${name}`, MODULES);
  const result = loaded.kind === 'faulty' ? loaded : refute(loaded.algorithm, byProof(3, 1));
  // An answer must be able to leave its thread.
  expect(wordsOf(structuredClone(result))).toMatch(answer);
});

test('a verdict stands even if the algorithm ends its thread right afterwards', async () => {
  expect(await answerTo('./leaves-early.mjs')).toBe('refuted: leaves early');
});

test('the time limit may be infinite', async () => {
  expect((await judged('./whole.mjs', { timeout: Number.POSITIVE_INFINITY })).kind).toBe('proven');
});
