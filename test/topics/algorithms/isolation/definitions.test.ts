import { describe, expect, test } from 'vitest';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { chooseAlgorithm } from '../../../../src/topics/algorithms/isolation/load/choose-algorithm.js';
import type { Exports } from '../../../../src/topics/algorithms/isolation/load/modules.js';

/* The starter takes 2 rounds and ignores its inbox. The author's functions return other values. */
const starter = {
  rounds: (_n: unknown, _f: unknown) => 2,
  init: (_p: unknown, _n: unknown, _f: unknown, value: unknown) => value,
  send: (state: unknown) => state,
  receive: (state: unknown) => state,
  decide: (state: unknown) => state,
};
const MINE = {
  rounds: (_n: unknown, _f: unknown) => 7,
  receive: (_state: unknown, _round: unknown, _inbox: unknown) => 7,
  early: true,
};
const MISSPELT = { rounds: 'Rounds', receive: 'recieve', early: 'earlyStopping' };
const IS_IN_EFFECT = {
  rounds: (algorithm: Algorithm) => algorithm.rounds(3, 1) === 7,
  receive: (algorithm: Algorithm) => algorithm.receive(0, 1, []) === 7,
  early: (algorithm: Algorithm) => algorithm.early === true,
};

function instance(fields: object, statics = {}) {
  class Starter {}
  class Mine extends Starter {}
  Object.assign(Starter.prototype, starter);
  Object.assign(Mine.prototype, fields);
  return new (Object.assign(Mine, statics))();
}

/** Each way to define an algorithm, with these fields in it and these exports next to it. */
const WAYS: Record<string, (fields: object, exports: object) => Exports> = {
  'the default export': (fields, exports) => ({ default: { ...starter, ...fields }, ...exports }),
  'the export algorithm': (fields, exports) => ({
    algorithm: { ...starter, ...fields },
    ...exports,
  }),
  'the only export': (fields, exports) => ({ mine: { ...starter, ...fields }, ...exports }),
  'an instance': (fields, exports) => ({ default: instance(fields), ...exports }),
  CommonJS: (fields, exports) => ({ default: { mine: { ...starter, ...fields }, ...exports } }),
};

function outcomeOf(module: Exports, setting: keyof typeof MINE) {
  const choice = chooseAlgorithm(module, undefined, './mine.js');
  if ('reason' in choice) return 'error';
  const isListed = choice.tested([]).ignored?.some(({ reason }) => reason.includes(setting));
  const isInEffect = IS_IN_EFFECT[setting](choice.algorithm);
  return [isInEffect && 'effect', isListed && 'listed'].filter(Boolean).join() || 'dropped';
}

describe.each(['rounds', 'receive', 'early'] as const)(
  '%s takes effect or is listed',
  (setting) => {
    const right = { [setting]: MINE[setting] };
    const misspelt = { [MISSPELT[setting]]: MINE[setting] };

    test.each(Object.entries(WAYS))('in %s', (_, define) => {
      expect(outcomeOf(define(right, {}), setting)).toBe('effect');
      expect(outcomeOf(define(misspelt, {}), setting)).toBe('listed');
      expect(outcomeOf(define({}, right), setting)).toBe('listed');
      expect(outcomeOf(define({}, misspelt), setting)).toBe('listed');
      expect(outcomeOf(define(right, right), setting)).toBe('effect');
    });

    test('among individual functions', () => {
      expect(outcomeOf({ ...starter, ...right }, setting)).toBe('effect');
      expect(outcomeOf({ ...starter, ...misspelt }, setting)).toBe('listed');
    });

    test('as a static field', () => {
      expect(outcomeOf({ default: instance({}, right) }, setting)).toBe('listed');
    });
  },
);

function chosenIn(module: Exports, name?: string) {
  const choice = chooseAlgorithm(module, name, './mine.js');
  if ('reason' in choice) throw new Error(choice.reason);
  return choice;
}

const testedIn = (module: Exports, name?: string) => chosenIn(module, name).tested([]);

test('a field early in the state is listed, unless the algorithm uses it', () => {
  const init = (_p: unknown, _n: unknown, _f: unknown, value: unknown) => ({ value, early: true });
  expect(outcomeOf({ ...starter, init }, 'early')).toBe('listed');
  expect(
    testedIn({ ...starter, init, decide: (state: unknown) => Object(state).early }).ignored,
  ).toBeUndefined();
});

test('ordinary helpers and fields are not listed', () => {
  const helpers = {
    decided: () => 1,
    received: () => 1,
    round: (_state: unknown) => 1,
    isReady: true,
  };
  const send = (state: unknown) => [state];
  const logged =
    (code: (state: unknown) => unknown) =>
    (...given: [unknown]) =>
      code(...given);
  const modules = [
    { ...starter, ...helpers },
    { default: instance(helpers) },
    { default: starter, ...helpers },
    { default: { ...starter, send: (state: unknown) => send([state]) }, send },
    { default: { ...starter, send: logged(send) }, send },
    { default: starter, other: { ...starter, ...MINE }, ...MINE },
  ];
  for (const module of modules) expect(testedIn(module).ignored).toBeUndefined();
});

describe('the choice', () => {
  const { rounds: _, ...core } = starter;
  const { receive: recieve, ...others } = starter;
  const broken = { ...others, recieve };

  test.each(['default', 'algorithm'])('does not fall back from a broken export %s', (name) => {
    const choice = chooseAlgorithm({ [name]: broken, reference: floodset }, undefined, './a.js');
    const reason = expect.stringMatching(`${name} .*it has no function "receive"`);
    expect(choice).toMatchObject({ reason });
    expect(choice).not.toHaveProperty('choices');
  });

  test.each([
    [{ default: starter, algorithm: floodset }, 'default', ['algorithm']],
    [{ default: floodset, patient: { ...starter } }, 'default', ['patient']],
    [{ default: () => 0, algorithm: starter, core }, 'algorithm', []],
    [{ ...starter, reference: floodset }, undefined, ['reference']],
    [{ ...core, mine: starter }, 'mine', []],
    [{ default: { ...core, mine: starter } }, 'mine', []],
    [{ core, mine: starter }, 'mine', []],
  ])('is the one that is reported: %#', (module, name, untested) => {
    const tested = testedIn(module);
    expect([tested.name, tested.others, tested.rivals ?? []]).toEqual([name, untested, untested]);
  });

  test.each([starter, broken])('names an export that may have been meant instead: %#', (mine) => {
    const tested = testedIn({ reference: floodset, mine });
    expect(tested).toMatchObject({ name: 'reference', others: ['mine'], rivals: ['mine'] });
    expect(testedIn({ reference: floodset, mine }, 'reference').others).toEqual([]);
  });

  test('names a subclass of the tested class', () => {
    const mine = instance({});
    class Quiet extends (mine.constructor as ObjectConstructor) {}
    expect(testedIn({ default: mine, Quiet, Mine: mine.constructor }).rivals).toEqual(['Quiet']);

    const quiet = Object.create(Quiet.prototype);
    expect(testedIn({ default: mine, Quiet, quiet }).rivals).toEqual(['quiet']);
  });

  test('gives a name to an instance with private fields, and to a named export', () => {
    class Secret {
      #rounds = 3;
      rounds() {
        return this.#rounds;
      }
    }
    Object.assign(Secret.prototype, core);
    const { algorithm } = chosenIn({ secret: new Secret() }, 'secret');
    expect([algorithm.name, algorithm.rounds(3, 1)]).toEqual(['mine', 3]);
  });
});

test.each([
  [
    { init: (_p: unknown, _n: unknown, _f: unknown, _value: unknown, _known: unknown) => 0 },
    /fifth parameter/,
  ],
  [{ rounds: async () => 2 }, /rounds is async/],
  [{ init: (_p: unknown, _n: unknown, _f: unknown, _value: unknown, coin: unknown) => coin }, /^$/],
  [
    {
      init: (_p: unknown, _n: unknown, _f: unknown, _value: unknown, chance: unknown) => chance,
      usesCoin: true,
    },
    /^$/,
  ],
])('pitfalls are recognised: %#', (fields, reason) => {
  const { pitfalls = [] } = testedIn({ ...starter, ...fields });
  expect(pitfalls.map((it) => it.reason).join()).toMatch(reason);
});
