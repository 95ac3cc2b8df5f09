import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../../src/kernel/model/execution.js';
import { failureFields } from '../../../../src/model/failures/adversary.js';
import { withMessageToggled, withRevived } from '../../../../src/model/failures/edits.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { bundled } from '../../../../src/topics/algorithms/algorithm/bundled/bundled.js';
import { writeData } from '../../../../src/topics/algorithms/algorithm/data-text.js';
import { Simulator } from '../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import {
  nextChoice,
  withByzantineToggled,
  withChoice,
  withOnlyForgeries,
} from '../../../../src/topics/algorithms/page/forgeries.js';
import { honestMessages, knownMessages } from '../../../../src/topics/algorithms/page/messages.js';
import { hashOf, inModel, placeAt, readRun } from '../../../../src/topics/algorithms/page/place.js';
import { law } from '../../../law.js';

const MODEL = { n: 4, f: 1, rounds: 2, ...failureFields('byzantine') };
const run = (text: string) => readRun(text, MODEL, {}) as Execution;

test.each([
  ['0', ['1', 'nothing', undefined]],
  [undefined, ['0', '1', undefined]],
])('clicks cycle the message %s through every forgery and back to itself', (honest, expected) => {
  let choice: string | undefined;
  expect(expected.map(() => (choice = nextChoice(choice, honest, ['0', '1'])))).toEqual(expected);
});

test('a click changes a forgery that equals the real message, and removes a typed-in one', () => {
  expect(['0', 'typed'].map((it) => nextChoice(it, '0', ['0', '1']))).toEqual(['1', undefined]);
});

test('a process with no forged messages stays Byzantine until the user marks it correct', () => {
  const honest = withChoice(run('0011 p0*2:p1=1'), { from: 0, to: 1, round: 2 }, undefined, MODEL);
  expect(formatExecution(honest)).toBe('0011 p0*');
  expect(withByzantineToggled(run('0011 p0*1=0 p0*2=1'), 0, MODEL)).toEqual(run('0011'));
});

test('in the Byzantine model, a crash is converted into withheld messages', () => {
  const execution = withOnlyForgeries(run('0011 p0@1:p1'), MODEL);
  expect(formatExecution(execution)).toBe('0011 p0*1:p2,p3=nothing p0*2=nothing');
});

law([fc.oneof(fc.jsonValue(), fc.string({ unit: 'binary' }), fc.constant('a&round=2 +%20#'))])(
  'any forged message round-trips through the URL',
  (message) => {
    const slot = { from: 0, to: 1, round: 2 };
    const execution = withChoice(run('0011'), slot, writeData(message), MODEL);
    const place = { execution, round: 1, coin: undefined };
    expect(placeAt(new URL(`file:///a${hashOf(place)}`).hash, MODEL)).toEqual(place);
  },
);

test('the page lists the messages that a user can forge, and computes the honest ones', () => {
  const algorithm = { ...bundled.get('floodmin')!, byzantineMessages: () => ['junk'] };
  const simulator = new Simulator(algorithm, MODEL);
  expect(knownMessages(simulator)[1]![0]).toEqual(['0', '1', 'junk']);
  expect(honestMessages(simulator, run('0011 p0*1=1'))[1]![0]![2]).toBe('0');
});

const CLEAN = { n: 4, f: 4, rounds: 2, ...failureFields('clean-crash') };

law([fc.array(fc.tuple(fc.nat(3), fc.nat(2), fc.nat(2)))])(
  'in the clean-crash model, clicking messages never produces an unclean crash',
  (clicks) => {
    let execution = readRun('0011 p0@1:p2,p3 p1@1', CLEAN, {}) as Execution;
    for (const [from, skip, round] of clicks) {
      const slot = { from, to: (from + 1 + skip) % 4, round };
      execution =
        round === 0
          ? withRevived(execution, from, CLEAN)
          : withMessageToggled(execution, slot, CLEAN);
      expect(inModel(execution, CLEAN, {})).toBe(execution);
    }
  },
);

test('in the clean-crash model, a typed execution with an unclean crash is rejected', () => {
  expect(readRun('0011 p0@1:p1', CLEAN, {})).toContain('not clean');
});
