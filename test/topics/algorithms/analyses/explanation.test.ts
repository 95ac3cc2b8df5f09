import { expect, test } from 'vitest';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import type { Failures } from '../../../../src/kernel/model/model.js';
import { bundled } from '../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import {
  explainRefutation,
  explainViolation,
} from '../../../../src/topics/algorithms/analyses/explanation.js';
import type { Request } from '../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { readRun } from '../../../../src/topics/algorithms/page/place.js';
import { byProof, exhaustive } from './request.js';

function refuted(name: string, request: Request) {
  const refutation = refute(bundled.get(name)!, request);
  if (refutation.kind !== 'refuted') throw new Error(`not refuted: ${refutation.kind}`);
  return refutation;
}

test('the explanation of a refutation follows the steps of the lower-bound proof', () => {
  expect(explainRefutation(refuted('floodset', byProof(4, 2, 2)))).toEqual([
    'By validity, the algorithm decides 0 in α^0 (all inputs are 0) and 1 in α^4 (all are 1).',
    'A chain of 148 links connects them, and each link has a witness that cannot distinguish its ' +
      'two executions.',
    'So the decision must change at some link. Running 9 executions located it at link 126, ' +
      'which leads to α^3 · silence p3 from round 1 · lose p3→p0 in round 1 · silence p0 from ' +
      'round 2 · lose p0→p1 in round 2.',
    'p2 has the same view in both executions of that link, so it decides 1 in both.',
    'But the decision changes across the link, so the first execution is a counterexample.',
  ]);
});

test('a violation at an end of the chain is explained by validity alone, without a link', () => {
  const { algorithm, counterexample, ...rest } = refuted('absent-is-zero', byProof(4, 2, 0));
  expect(explainRefutation({ algorithm, counterexample, ...rest })).toEqual([
    'In α^4, nothing fails and all inputs are 1, so validity requires deciding 1.',
  ]);
  expect(explainViolation(counterexample)).toBe("p0 decides 0, which is not any process's input");
});

test('a process that does not decide is named', () => {
  expect(explainViolation(refuted('waits-for-all', exhaustive(3, 1)).shrunk.counterexample)).toBe(
    'p1 is correct but has not decided by the end of the last round',
  );
});

const UNHEARD = "p2 decides 1 because p1's 0 never reached it:";

test.each<[string, string, Failures, string]>([
  ['floodset', '101 p1@1-p2', 'crash', `${UNHEARD} p1 crashed in round 1 before sending to p2.`],
  ['floodset', '101 p1!1-p2', 'send-omission', `${UNHEARD} p1 omitted to send to p2 in round 1.`],
  ['floodset', '101 p1/1-p2', 'message-loss', `${UNHEARD} p1's round-1 message to p2 was lost.`],
  // p2 has heard of a 1, only not often enough.
  [
    'majority',
    '110 p1@1-p2',
    'crash',
    'before sending to p2. With that message it would decide 1.',
  ],
  ['two-phase-commit', '111 p0@1', 'crash', 'p1 decides nothing because p0 crashed in round 1 and'],
  ['own-value', '100', 'crash', 'No process fails'],
])(
  'the explanation of why the algorithm %s fails in the execution %s names the cause',
  (name, text, failures, words) => {
    const model = { n: 3, f: 1, rounds: name === 'two-phase-commit' ? 2 : 1, failures };
    const result = replay(bundled.get(name)!, readRun(text, model, {}) as Execution, {
      ...model,
      explain: true,
    });
    expect(result.kind === 'replayed' && result.causes?.[0]).toContain(words);
  },
);
