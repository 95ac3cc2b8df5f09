import { describe, expect, test } from 'vitest';
import { SimplicesChecker } from '../../../src/kernel/set-agreement/checker.js';
import {
  executionModel,
  type SetAgreementModel,
  setAgreementModelFault,
} from '../../../src/kernel/set-agreement/model.js';
import type { Simplex } from '../../../src/kernel/set-agreement/verdict.js';
import { Walk } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { x } from '../../notation.js';
import { simplicesOf, verdictOn } from './simplices.js';

const TWO: SetAgreementModel = { n: 5, f: 2, rounds: 1, agreement: 2 };

test.each([
  [3, 1],
  [4, 1],
  [4, 2],
])(
  'the textbook chain for n=%i in %i rounds is accepted as a proof for k=1 when each pair ' +
    'of consecutive witnesses forms a simplex',
  (n, rounds) => {
    const model: SetAgreementModel = { n, f: rounds, rounds, agreement: 1 };
    expect(verdictOn(model, fromChain(model))).toMatchObject({ kind: 'accepted' });
  },
);

/**
 * Each execution of the chain, with the witnesses of the links before and after it. It leaves out
 * the ends, and executions for which both are the same.
 */
function fromChain(model: SetAgreementModel): readonly Simplex[] {
  const walk = new Walk(textbook(executionModel(model)));
  const simplices: Simplex[] = [];
  let before = walk.current;
  let witness: number | undefined;
  for (let next = walk.next(); next !== undefined; next = walk.next()) {
    const after = next.witness!;
    if (witness !== undefined && witness !== after)
      simplices.push({ execution: before.execution, processes: [witness, after] });
    witness = after;
    before = next;
  }
  return simplices;
}

const GENERATED = simplicesOf(TWO);

test('listing a simplex twice in a proof is like omitting it, and a third copy restores it', () => {
  const verdicts = GENERATED.map((it, i) => [
    verdictOn(TWO, GENERATED.toSpliced(i, 1)).kind,
    verdictOn(TWO, [...GENERATED, it]).kind,
  ]);
  expect(verdicts.filter(([without, twice]) => without !== twice)).toEqual([]);
  expect(verdicts.filter(([without]) => without === 'rejected').length).toBeGreaterThan(
    verdicts.length / 2,
  );
  const [first] = GENERATED;
  expect(verdictOn(TWO, [...GENERATED, first!, first!]).kind).toBe('accepted');
});

test('the order in which a simplex names its processes does not matter', () => {
  const turned = GENERATED.map(({ execution, processes }, i) => ({
    execution,
    processes: i % 2 === 0 ? processes : processes.toReversed(),
  }));
  expect(verdictOn(TWO, turned)).toEqual(verdictOn(TWO, GENERATED));
});

test('one simplex proves that two processes cannot agree in zero rounds', () => {
  const model: SetAgreementModel = { n: 2, f: 0, rounds: 0, agreement: 1 };
  const checker = new SimplicesChecker(model);
  expect(checker.size).toBe(0);
  expect(checker.push({ execution: x('01'), processes: [0, 1] })).toBeUndefined();
  const [views, faces] = [2, 2];
  expect(checker.size).toBe(views + faces);
  const accepted = { kind: 'accepted', claim: 'set-agreement', model, simplices: 1, views };
  expect(checker.verdict()).toEqual(accepted);
});

test('a model with more than a million messages per execution is rejected', () => {
  const model: SetAgreementModel = { n: 100, f: 2, rounds: 100, agreement: 2 };
  expect(setAgreementModelFault(model)).toBeUndefined();
  expect(setAgreementModelFault({ ...model, rounds: 101 })).toEqual({
    code: 'simplices.model-size',
    path: ['n'],
    found: 1_010_000,
  });
});

test('simplex faces with the view numbers (1, 112) and (11, 12) are not confused', () => {
  const model: SetAgreementModel = { n: 113, f: 0, rounds: 0, agreement: 2 };
  const inputs = Array.from({ length: 113 }, (_, p) => (p === 112 ? 1 : p === 12 ? 2 : 0));
  const execution = { inputs, crashes: [] };
  const two = [
    { execution, processes: [1, 112, 12] },
    { execution, processes: [11, 12, 112] },
  ];
  expect(verdictOn(model, two)).toMatchObject({ fault: { code: 'simplices.even', found: 2 } });
});

const LINE: Simplex = { execution: { inputs: [0, 1, 2], crashes: [] }, processes: [0, 1, 2] };
const NONE: SetAgreementModel = { n: 3, f: 1, rounds: 0, agreement: 2 };

describe('invalid input to the set agreement checker', () => {
  test.each([
    [[0, 1], '012', { code: 'simplices.process-count', path: ['processes'], found: 2 }],
    [[0, 1, 2, 0], '012', { code: 'simplices.process-count', found: 4 }],
    [[0, 1, 0], '012', { code: 'simplices.process-twice', path: ['processes', 2], process: 0 }],
    [[0, 3, 2], '012', { code: 'simplices.process-range', path: ['processes', 1], found: 3 }],
    [[0, Number.NaN, 2], '012', { code: 'simplices.process-range', path: ['processes', 1] }],
    [[0, 1, 2], '013', { code: 'execution.input-value', path: ['inputs', 2] }],
  ])('a simplex with processes %o and inputs %s is rejected', (processes, inputs, fault) => {
    const simplex = { execution: x(inputs), processes };
    const checker = new SimplicesChecker(NONE);
    checker.push(LINE);
    expect(checker.push(simplex)).toMatchObject({ kind: 'rejected', index: 1, fault });
    expect(checker.verdict()).toMatchObject({ kind: 'rejected', index: 1, fault });
  });

  test('the first rejection is final', () => {
    const checker = new SimplicesChecker(NONE);
    const first = checker.push({ ...LINE, processes: [0, 1] });
    expect(first).toMatchObject({ kind: 'rejected', index: 0 });
    expect([
      checker.push({ ...LINE, processes: [0, 1, 7] }),
      checker.push(LINE),
      checker.verdict(),
    ]).toEqual([first, first, first]);
  });

  test('a simplex that contains a faulty process is rejected', () => {
    const execution = { inputs: [0, 1, 2], crashes: [{ process: 1, round: 1, reaches: [0, 2] }] };
    const checker = new SimplicesChecker({ ...NONE, rounds: 1 });
    expect(checker.push({ execution, processes: [2, 1, 0] })).toMatchObject({
      fault: { code: 'simplices.process-faulty', path: ['processes', 1], process: 1 },
    });
  });

  test('an empty list of simplices is rejected', () => {
    expect(verdictOn(NONE, [])).toEqual({
      kind: 'rejected',
      fault: { code: 'simplices.empty' },
      index: 0,
    });
  });

  test('an interior face that belongs to only one simplex is rejected as open', () => {
    const full: Simplex = { execution: { inputs: [0, 1, 2], crashes: [] }, processes: [0, 1, 2] };
    expect(verdictOn({ ...NONE, rounds: 1 }, [full])).toMatchObject({
      index: 0,
      fault: {
        code: 'simplices.open-face',
        level: 2,
        vertices: [{ process: 1, knows: [0, 1, 2] }, { knows: [0, 1, 2] }],
      },
    });
  });

  test('an even number of boundary views that know only the value 0 is rejected', () => {
    const ones: Simplex = { ...LINE, execution: { inputs: [1, 1, 2], crashes: [] } };
    expect(verdictOn(NONE, [ones])).toEqual({
      kind: 'rejected',
      fault: { code: 'simplices.even', found: 0 },
      index: 0,
    });
    expect(verdictOn(NONE, [LINE, LINE])).toEqual({
      kind: 'rejected',
      fault: { code: 'simplices.even', found: 0 },
      index: 1,
    });
  });

  test('mutating the model after creating the checker does not change the verdict', () => {
    const model: { -readonly [Key in keyof SetAgreementModel]: SetAgreementModel[Key] } = {
      ...NONE,
    };
    const checker = new SimplicesChecker(model);
    model.agreement = 1;
    checker.push(LINE);
    expect(checker.verdict()).toMatchObject({ kind: 'accepted', model: NONE });
  });

  test('the constructor throws a RangeError on an invalid model', () => {
    expect(() => new SimplicesChecker({ ...NONE, agreement: 0 })).toThrow(
      new RangeError('not a model: simplices.agreement = 0'),
    );
    expect(() => new SimplicesChecker({ ...NONE, agreement: 10 })).toThrow(RangeError);
    expect(() => new SimplicesChecker({ ...NONE, n: 1000, rounds: 1000 })).toThrow(RangeError);
  });
});
