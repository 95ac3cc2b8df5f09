import { expect, test } from 'vitest';
import type { Warning } from '../../src/report/warning.js';
import { formatScenario, readScenario, type Scenario } from '../../src/scenario/format/scenario.js';
import { expectationOf, updatedExpectation } from '../../src/scenario/replay/new-expectation.js';
import type { PipelineResult } from '../../src/scenario/replay/pipeline.js';
import { ALL_CODES } from '../known-code.js';
import { PROOF, REJECTED, resultOf } from './results.js';

function updated(earlier: Scenario['expect'], result: PipelineResult) {
  return updatedExpectation(earlier, result, ALL_CODES);
}

test('an update records a changed result or missing facts, and nothing if all is current', () => {
  const current = { exit: 0, result: PROOF };
  const result = resultOf({ facts: PROOF });
  expect(updated(current, result)).toBeUndefined();
  expect(updated({ exit: 0 }, result)).toEqual(current);
  expect(updated({ exit: 1, result: PROOF }, result)).toEqual(current);
  expect(updated(current, resultOf({ exit: 3 }))).toEqual({ exit: 3 });
});

test('an update does not record a command that crashed or could not run', () => {
  const failure = { code: 'file.unreadable', at: undefined, message: '' } as const;
  for (const reports of [[{ exit: 70 }], [{ exit: -1 }], [{ failure }, { exit: 1 }]])
    expect(updated({ exit: 0 }, resultOf(...reports))).toBeUndefined();
});

test('an update drops an outdated error code, but never a text that a person expects', () => {
  const result = { ...resultOf({ exit: 1, facts: REJECTED }), stdout: 'out', stderr: 'usage: no' };
  expect(
    updated({ exit: 0, stdout: ['out'], stderr: ['usage', 'no', 'claim.end'] }, result),
  ).toEqual({ exit: 1, result: REJECTED, stdout: ['out'], stderr: ['usage', 'no'] });
  expect(updated({ exit: 0, stdout: ['gone'] }, result)).toBeUndefined();
  expect(updated({ exit: 0, stderr: ['gone'] }, result)).toBeUndefined();
});

test('an update gives the expected JSON fields their new values, and adds no others', () => {
  const item = { a: 2, b: 3 };
  const stdout = JSON.stringify({ list: [item, item, item], empty: [item], other: 1, flat: 1 });
  const json = { list: [{ a: 1 }, { b: 1 }], empty: [], gone: [1], flat: { a: 1 } };
  expect(updated({ exit: 0, json }, { ...resultOf({}), stdout })?.json).toEqual({
    list: [{ a: 2 }, { b: 3 }, { a: 2 }],
    empty: [{}],
    gone: null,
    flat: 1,
  });
});

test.each<[Warning['code'][], Scenario['expect'] | undefined, boolean]>([
  [['claim.unproven', 'claim.late-deadline'], undefined, true],
  [['claim.unproven'], undefined, false],
  [['claim.late-deadline'], { exit: 0 }, false],
  [['claim.unproven'], { exit: 0, result: { warnings: [] } }, true],
])('the warnings %j, after the expectation %j, are recorded: %s', (codes, earlier, isRecorded) => {
  const warnings = codes.map((code) => ({ source: 'a', code, at: undefined, message: '' }));
  const { result } = expectationOf(
    resultOf({ warnings, otherFacts: { warnings: codes } }),
    ALL_CODES,
    earlier,
  );
  expect(result).toEqual(isRecorded ? { warnings: codes } : undefined);
});

test('a recorded scenario is read back whole', async () => {
  const expected = { exit: 1, result: REJECTED, json: [1], stdout: ['a'], stderr: ['b'] };
  const scenario = {
    title: 'T',
    run: 'check a',
    directory: '..',
    fixtures: ['a'],
    expect: expected,
  };
  expect(await readScenario([Buffer.from(formatScenario(scenario))], ALL_CODES)).toMatchObject({
    kind: 'scenario',
    scenario,
  });
});
