import { expect, test } from 'vitest';
import type { Warning } from '../../src/report/warning.js';
import type { ExpectedResult } from '../../src/scenario/format/expectation.js';
import type { PipelineResult } from '../../src/scenario/replay/pipeline.js';
import { scenarioWarnings } from '../../src/scenario/replay/warnings.js';
import { replicationCode } from '../../src/topics/replication/codes.js';
import { PROOF, plannedOf, REJECTED, resultOf, SKETCH, UNFINISHED } from './results.js';

function codesOf(
  run: string,
  expected: object,
  { result, update }: { result: PipelineResult; update?: ExpectedResult },
) {
  const planned = plannedOf({ run, expect: { exit: 0, ...expected } });
  return scenarioWarnings(planned, result, update).map((it) => it.code);
}

const warning = (code: Warning['code']) => ({ source: 'a', code, at: undefined, message: '' });
const LATE = { exit: 0, facts: PROOF, warnings: [warning('claim.late-deadline')] };

test.each([
  [{}, true],
  [{ result: PROOF }, true],
  [{ result: { warnings: ['claim.skipped'] } }, true],
  [{ result: { warnings: ['claim.late-deadline'] } }, false],
  [{ json: { warnings: [{ code: 'claim.late-deadline' }] } }, false],
])('with the expectation %j, a warning of the command is passed on: %s', (expected, warns) => {
  const codes = codesOf('check a -r 2', expected, { result: resultOf(LATE) });
  expect(codes).toEqual(warns ? ['claim.late-deadline'] : []);
});

test('an expectation accepts no warning of an earlier command', () => {
  const expected = { result: { warnings: ['claim.late-deadline'] } };
  const codes = codesOf('check a | check -', expected, { result: resultOf(LATE, LATE) });
  expect(codes).toEqual(['claim.late-deadline']);
});

test.each([
  [{ exit: 0 }, { exit: 0 }, false],
  [{ exit: 3 }, { exit: 0 }, true],
  [{ exit: 0 }, { exit: 0, ignoresPipe: true }, true],
  [{ exit: 3 }, { exit: 2 }, false],
])('a pipeline that ends with %j and %j gets a warning: %s', (writer, reader, warns) => {
  const result = resultOf({ exit: 0 }, writer, reader);
  expect(codesOf('generate | expand - | check -', { exit: reader.exit }, { result })).toEqual(
    warns ? ['scenario.pipeline'] : [],
  );
});

test.each([
  ['check a', { result: PROOF }, PROOF, false],
  ['check a', { result: PROOF }, UNFINISHED, true],
  ['check a', { json: PROOF }, REJECTED, true],
  ['check a', { result: UNFINISHED }, REJECTED, true],
  ['check a', { result: SKETCH }, REJECTED, true],
  ['verify a', { result: { verdicts: [] } }, REJECTED, true],
  ['grade a b', {}, REJECTED, true],
  ['check a b', { result: { verdicts: [PROOF, PROOF] } }, { verdicts: [PROOF, SKETCH] }, true],
  ['check a', {}, PROOF, false],
  ['check a', {}, REJECTED, true],
  ['check a', { exit: 1 }, REJECTED, false],
  ['similar a b', {}, REJECTED, true],
  ['grade a b', { result: { points: {} } }, REJECTED, true],
])('an update of "%s" from %j to %j loses a proof: %s', (run, before, facts, isLost) => {
  const update = { exit: facts === REJECTED ? 1 : 0, result: facts };
  expect(codesOf(run, before, { result: resultOf({ facts }), update })).toEqual(
    isLost ? ['scenario.lost-proof'] : [],
  );
});

const POINTS = { points: { ada: { a: 2 } } };
const EARLIER_MARKS = { ...POINTS, maximum: 4 };
const MARKS = { ...EARLIER_MARKS, maxima: { a: 4 } };

test.each([
  [MARKS, { a: 8 }, true],
  [MARKS, { a: 2 }, true],
  [MARKS, { a: 4, b: 4 }, false],
  [{ ...POINTS, maximum: 8, maxima: { a: 4, b: 4 } }, { a: 6, b: 2 }, true],
  [EARLIER_MARKS, { a: 4 }, false],
  [EARLIER_MARKS, { a: 8 }, true],
  [EARLIER_MARKS, { a: 4, b: 4 }, false],
  [EARLIER_MARKS, { a: 10, b: 1 }, true],
  [POINTS, { a: 4 }, false],
])('an update from %j to the maxima %j needs --no-strict: %s', (before, maxima, isRefused) => {
  const maximum = Object.values(maxima).reduce((a, b) => a + b);
  const update = { exit: 1, result: { ...POINTS, maximum, maxima } };
  const outcome = { result: resultOf({ exit: 1 }), update };
  expect(codesOf('grade a b', { exit: 1, result: before }, outcome)).toEqual(
    isRefused ? ['scenario.lost-proof'] : [],
  );
});

test('the field that a hint suggests accepts its warning', () => {
  const outcome = {
    result: resultOf({ warnings: [warning(replicationCode('trace.silent-log'))] }),
  };
  const scenario = { title: '', run: 'replicate trace a', expect: { exit: 0 } };
  const { hint } = scenarioWarnings(plannedOf(scenario), outcome.result)[0]!;
  const [, field] = /^to accept this warning, add (.*\])/.exec(hint!)!;
  expect(codesOf(scenario.run, { result: JSON.parse(`{${field}}`) }, outcome)).toEqual([]);
});

test.each([
  [2, []],
  [3, ['scenario.lost-proof']],
])('an update of a proof for f=2 to an unfinished one for f=%i gives %j', (f, codes) => {
  const before = { exit: 1, result: { ...PROOF, model: { f: 2, rounds: 1 } } };
  const facts = { ...PROOF, verdict: 'unfinished', model: { f, rounds: 1 } };
  const outcome = { result: resultOf({ exit: 1, facts }) };
  expect(codesOf('check a', before, { ...outcome, update: { exit: 1, result: facts } })).toEqual(
    codes,
  );
});

test.each([
  [1, ['scenario.lost-proof']],
  [3, []],
])('an update from 2 rounds to %i gives the warnings %j', (rounds, codes) => {
  const proof = (it: number) => ({ exit: 0, result: { ...PROOF, model: { rounds: it } } });
  const outcome = { result: resultOf({ exit: 0 }), update: proof(rounds) };
  expect(codesOf('check a', proof(2), outcome)).toEqual(codes);
});

test('an update that records an error in place of a proven algorithm gets a warning', () => {
  const outcome = { result: resultOf({ exit: 2 }), update: { exit: 2 } };
  const codes = codesOf('refute a.py', { result: { verdict: 'proven' } }, outcome);
  expect(codes).toEqual(['scenario.lost-proof']);
});
