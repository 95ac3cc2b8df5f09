import { expect, test } from 'vitest';
import { readRun } from '../../src/explorer/algorithm/place.js';
import type { Execution } from '../../src/kernel/model/execution.js';
import type { Failures } from '../../src/kernel/model/model.js';
import { bundled } from '../../src/refute/bundled/bundled.js';
import { explainRefutation, explainViolation } from '../../src/refute/explanation.js';
import { type Request, refute } from '../../src/refute/refute.js';
import { replay } from '../../src/refute/replay.js';
import { byProof, exhaustive } from './request.js';

function refuted(name: string, request: Request) {
  const refutation = refute(bundled.get(name)!, request);
  if (refutation.kind !== 'refuted') throw new Error(`not refuted: ${refutation.kind}`);
  return refutation;
}

test('a refutation along the chain is told as the proof', () => {
  expect(explainRefutation(refuted('floodset', byProof(4, 2, 2)))).toEqual([
    'In α^0 all propose 0 and it decides 0; in α^4 all propose 1 and it decides 1, as ' +
      'validity demands.',
    'A chain of 148 links leads from the one to the other, each witnessed by a process ' +
      'that cannot tell its two executions apart.',
    'So the decision tips somewhere; 9 executions find a place: link 126, to α^3 · ' +
      'silence p3 from round 1 · lose p3→p0 in round 1 · ' +
      'silence p0 from round 2 · lose p0→p1 in round 2.',
    'There p2 sees the same in both executions, and it decides 1 in both.',
    'But in one of the two a process decides otherwise: it is the first that is wrong.',
  ]);
});

test('an algorithm that is wrong at an end has no place where it tips', () => {
  const { algorithm, counterexample, ...rest } = refuted('absent-is-zero', byProof(4, 2, 0));
  expect(explainRefutation({ algorithm, counterexample, ...rest })).toEqual([
    'In α^4 no process crashes and all propose 1, so validity demands 1.',
  ]);
  expect(explainViolation(counterexample)).toBe('p0 decides 0, which no process proposes');
});

test('a process that does not decide is named', () => {
  expect(explainViolation(refuted('waits-for-all', exhaustive(3, 1)).shrunk.counterexample)).toBe(
    'p1 is correct and has decided nothing when the last round is over',
  );
});

const UNHEARD = "p2 decides 1 because p1's 0 never reached it:";

test.each<[string, string, Failures, string]>([
  ['floodset', '101 p1@1-p2', 'crash', `${UNHEARD} p1 crashed in round 1 before sending to p2.`],
  ['floodset', '101 p1!1-p2', 'send-omission', `${UNHEARD} p1 omitted to send to p2 in round 1.`],
  ['floodset', '101 p1/1-p2', 'message-loss', `${UNHEARD} p1's message to p2 was lost in round 1.`],
  // p2 has heard of a 1, only not often enough.
  ['majority', '110 p1@1-p2', 'crash', 'before sending to p2; with that message it decides 1.'],
  ['two-phase-commit', '111 p0@1', 'crash', 'p1 decides nothing because p0 crashed in round 1 and'],
  ['own-value', '100', 'crash', 'No process fails'],
])('%s in %s has its cause', (name, text, failures, words) => {
  const model = { n: 3, f: 1, rounds: name === 'two-phase-commit' ? 2 : 1, failures };
  const result = replay(bundled.get(name)!, readRun(text, model) as Execution, {
    ...model,
    explain: true,
  });
  expect(result.kind === 'replayed' && result.causes?.[0]).toContain(words);
});
