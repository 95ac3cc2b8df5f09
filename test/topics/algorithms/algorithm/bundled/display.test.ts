import { expect, test } from 'vitest';
import { parseByzantineExecution } from '../../../../../src/model/notation/notation.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { bundled } from '../../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import {
  type ReplaySetting,
  replay,
} from '../../../../../src/topics/algorithms/analyses/replay.js';
import { shownTrace } from '../../../../../src/topics/algorithms/report/refute/shown-trace.js';
import { x } from '../../../../notation.js';

const floodset = bundled.get('floodset')!;

function replayed(algorithm: Algorithm, execution = x('01'), setting: ReplaySetting = { f: 0 }) {
  const result = replay(algorithm, execution, { ...setting, isTraced: true });
  if (result.kind !== 'replayed') throw new Error(result.kind);
  return { ...result, trace: result.trace! };
}

/** What p0 sends in round 1, and its state afterwards, as reports show them. */
function shownFor(algorithm: Algorithm, first = 0) {
  const { sends, state } = shownTrace(replayed(algorithm).trace, { first })[1]!.steps[0]!;
  return [sends[0]?.message, state];
}

test.each([...bundled])('%s’s trace shows no raw objects or bit masks', (name, its) => {
  const steps = shownTrace(replayed(its).trace, {}).flatMap((it) => it.steps);
  const texts = steps.flatMap(({ state, sends }) => [state, ...sends.map((it) => it.message)]);
  for (const text of texts) {
    expect(text).not.toMatch(/\{ |'|null|undefined|\dn\b/);
    if (/floodset|silent/.test(name)) expect(text).toMatch(/^\{(0|1|0, 1)\}/);
  }
});

test('a trace records both the raw value (5) and its readable form ({0, 2})', () => {
  expect(replayed(floodset, x('02'), { f: 0, values: 3 }).trace[1]?.steps[0]).toMatchObject({
    sends: [{ message: '1', shown: '{0}' }],
    state: '5',
    shownState: '{0, 2}',
  });
});

test('a copy of FloodSet loses its trace formatting if init, send or receive is replaced', () => {
  expect(shownFor({ ...floodset, name: 'copy', rounds: () => 1 })).toEqual(['{0}', '{0, 1}']);
  const init = () => 2;
  expect(shownFor({ ...floodset, init })).toEqual(['2', '2']);
  expect(shownFor({ ...floodset, forProblem: () => ({ init }) })).toEqual(['2', '2']);
  expect(shownFor(Object.assign(Object.create(floodset), { init }))).toEqual(['2', '2']);
  expect(shownFor({ ...floodset, send: () => 4 })).toEqual(['4', '5']);
  expect(shownFor({ ...floodset, receive: () => 2 })).toEqual(['1', '2']);
});

test('a showState added to a copy of FloodSet is used, and its output is shown unchanged', () => {
  expect(shownFor({ ...floodset, showState: () => 'p0' }, 1)).toEqual(['{0}', 'p0']);
});

test('EIG’s displayed state numbers the processes from 1 if the report does', () => {
  expect(shownFor(bundled.get('eig')!, 1)).toEqual(['{own: 0}', '{own: 0, p2: 1}']);
});

test('FloodSet shows the forged bit mask 3 as {0, 1}, and the forged number 0.5 unchanged', () => {
  const forged = parseByzantineExecution('011 p0*1:p1=0.5,p2=3');
  if (forged.kind !== 'parsed') throw new Error(forged.kind);
  const { sent } = replayed(floodset, forged.execution, { f: 1, failures: 'byzantine' });
  expect(sent?.slice(0, 2).map((it) => it.text)).toEqual(['0.5', '{0, 1}']);
});
