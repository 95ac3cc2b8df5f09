import { expect, test } from 'vitest';
import type { Warning } from '../../src/report/warning.js';
import type { ExpectedResult } from '../../src/scenario/expectation.js';
import type { ScenarioOutcome } from '../../src/scenario/replay.js';
import { scenarioWarnings } from '../../src/scenario/warnings.js';
import { PROOF, REJECTED, resultOf, SKETCH, UNFINISHED } from './results.js';

function codesOf(
  run: string,
  expected: object,
  { update, ...outcome }: Partial<ScenarioOutcome> & { update?: ExpectedResult },
) {
  const scenario = { title: '', run, expect: { exit: 0, ...expected } };
  const warnings = scenarioWarnings(
    { manifest: 'a', scenario },
    { differences: [], ...outcome },
    update,
  );
  return warnings.map((it) => it.code);
}

const warning = (code: Warning['code']) => ({ source: 'a', code, at: undefined, message: '' });
const UNPROVEN = { exit: 0, facts: UNFINISHED, warnings: [warning('claim.unproven')] };
const CHANGED = [{ kind: 'other', message: '' }] as const;

test.each([
  [{}, true],
  [{ result: { verdicts: [{}, UNFINISHED, {}] } }, true],
  [{ result: { verdicts: [{}, UNFINISHED, SKETCH] } }, false],
  [{ json: { files: [{}, UNFINISHED, SKETCH] } }, false],
  [{ result: { warnings: ['claim.unproven'] } }, false],
  [{ json: { warnings: [{ code: 'claim.unproven' }] } }, false],
])('with the expectation %j, unfinished proofs get a warning: %s', (expected, warns) => {
  const result = resultOf({ ...UNPROVEN, facts: { verdicts: [PROOF, UNFINISHED, SKETCH] } });
  expect(codesOf('check a b c', expected, { result })).toEqual(warns ? ['claim.unproven'] : []);
});

test('expecting an unfinished proof accepts no other warning, and none of another command', () => {
  const late = { ...UNPROVEN, warnings: [warning('claim.late-deadline')] };
  const result = resultOf(UNPROVEN, late);
  expect(codesOf('check a | check -', { result: UNFINISHED }, { result })).toEqual([
    'claim.unproven',
    'claim.late-deadline',
  ]);
});

test('a scenario that fails gets no warning', () => {
  expect(codesOf('check a', {}, { result: resultOf(UNPROVEN), differences: CHANGED })).toEqual([]);
  expect(codesOf('check a', {}, {})).toEqual([]);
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
  ['check a', { result: UNFINISHED }, REJECTED, false],
  ['check a', { result: SKETCH }, REJECTED, false],
  ['check a b', { result: { verdicts: [PROOF, PROOF] } }, { verdicts: [PROOF, SKETCH] }, true],
  ['check a', {}, PROOF, false],
  ['check a', {}, REJECTED, true],
  ['check a', { exit: 1 }, REJECTED, false],
  ['similar a b', {}, REJECTED, false],
])('an update of "%s" from %j to %j loses a proof: %s', (run, before, facts, isLost) => {
  const update = { exit: facts === REJECTED ? 1 : 0, result: facts };
  expect(
    codesOf(run, before, { result: resultOf({ facts }), differences: CHANGED, update }),
  ).toEqual(isLost ? ['scenario.lost-proof'] : []);
});

test('the field that a hint suggests accepts its warning', () => {
  const outcome = {
    result: resultOf({ warnings: [warning('trace.silent-log')] }),
    differences: [],
  };
  const scenario = { title: '', run: 'replicate trace a', expect: { exit: 0 } };
  const { hint } = scenarioWarnings({ manifest: 'a', scenario }, outcome)[0]!;
  const [, field] = /^to accept this warning, add (.*\])/.exec(hint!)!;
  expect(codesOf(scenario.run, { result: JSON.parse(`{${field}}`) }, outcome)).toEqual([]);
});

test.each([
  ['check a', {}, true],
  ['check a', { result: { model: { rounds: 1 } } }, false],
  ['check a', { json: { files: [{ model: { rounds: 1 } }] } }, false],
  ['generate -n 4 -f 2 -r 1 | check -', {}, false],
])('"%s" with the expectation %j warns about too few rounds: %s', (run, expected, warns) => {
  const result = resultOf({ exit: 0, facts: PROOF, warnings: [warning('claim.few-rounds')] });
  expect(codesOf(run, expected, { result })).toEqual(warns ? ['claim.few-rounds'] : []);
});

test.each([
  [1, ['scenario.lost-proof']],
  [3, []],
])('an update from 2 rounds to %i gives the warnings %j', (rounds, codes) => {
  const proof = (it: number) => ({ exit: 0, result: { ...PROOF, model: { rounds: it } } });
  const outcome = { result: resultOf({ exit: 0 }), differences: CHANGED, update: proof(rounds) };
  expect(codesOf('check a', proof(2), outcome)).toEqual(codes);
});

test('an update that records an error in place of a proven algorithm gets a warning', () => {
  const outcome = { result: resultOf({ exit: 2 }), differences: CHANGED, update: { exit: 2 } };
  const codes = codesOf('refute a.py', { result: { verdict: 'proven' } }, outcome);
  expect(codes).toEqual(['scenario.lost-proof']);
});
