import fc from 'fast-check';
import { expect } from 'vitest';
import { diagnosisOf } from '../../../src/proof/advice/diagnosis.js';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { isBounded } from '../../../src/proof/statements/instances.js';
import { draws, law } from '../../law.js';

/* Each generated part of a statement comes with its meaning, as a function of the variables. */

const N = 4;
const MAX_VALUE = 40;

interface Part<Value> {
  readonly text: string;
  readonly at: (i: number, j: number) => Value;
}

const signed = (factor: number, text: string) => (factor ? `${factor < 0 ? '-' : '+'}${text}` : '');

function sumOf(i: number, j: number, constant: number) {
  const text = `0${signed(i, 'i')}${signed(j, 'j')}${signed(constant, `${Math.abs(constant)}`)}`;
  return {
    text: text.replace(/^0\+/, ''),
    at: (x: number, y: number) => i * x + j * y + constant,
    plus: (more: number) => sumOf(i, j, constant + more),
    negated: () => sumOf(-i, -j, -constant),
  };
}

const constant = fc.oneof(fc.integer({ min: -3, max: 3 }), fc.integer({ min: -15, max: 15 }));
const index = fc
  .tuple(fc.constantFrom([1, 0], [1, 0], [0, 1], [0, 1], [1, 1], [1, -1], [-1, 0]), constant)
  .map(([[i, j], value]) => sumOf(i, j, value));
type Sum = ReturnType<typeof sumOf>;

const within = (low: number, value: number, high: number) => low <= value && value <= high;
const part = (text: string, sum: Sum, low: number, high: number): Part<boolean> => ({
  text,
  at: (i, j) => within(low, sum.at(i, j), high),
});

const DEFINITIONS = `E_k := 0000 for 2 ≤ k ≤ 19
F_{k,l} := E_{k+l-5}
G_k := 0000 p_{k-12}@1-`;

/** An execution, and whether it exists. A chain connects any two of them. */
const execution = fc.tuple(fc.nat(5), index, index).map(([kind, a, b]): Part<boolean> => {
  const zeros = a.negated().plus(N);
  return [
    part(`E_{${a.text}}`, a, 2, 19),
    part(`G_{${a.text}}`, a, 12, 12 + N - 1),
    part(`0^{${a.text}} 0^{${zeros.text}}`, a, 0, N),
    part(`0000 p_{${a.text}}@1-`, a, 0, N - 1),
    part(`0000 p0@1-p_1,p_2,…,p_{${a.text}}`, a, 0, N - 1),
    {
      text: `F_{${a.text},${b.text}}`,
      at: (i: number, j: number) => within(7, a.at(i, j) + b.at(i, j), 24),
    },
  ][kind]!;
});

const limit = (other: readonly [number, number]) =>
  fc.oneof(
    fc.nat(30).map((it) => sumOf(0, 0, it)),
    constant.map((it) => sumOf(...other, it)),
  );

const condition = fc.constantFrom('i', 'j').chain((name) => {
  const bound = limit(name === 'i' ? [0, 1] : [1, 0]);
  return fc.tuple(fc.nat(6), bound, bound).map(([kind, a, b]): Part<boolean> => {
    const forms: readonly (readonly [string, (v: number, a: number, b: number) => boolean])[] = [
      [`${name} < ${a.text}`, (v, x) => v < x],
      [`${name} ≥ ${a.text}`, (v, x) => v >= x],
      [`${name} ≠ ${a.text}`, (v, x) => v !== x],
      [`${a.text} ≤ ${name} ≤ ${b.text}`, (v, x, y) => within(x, v, y)],
      [`${name} = ${a.text}, …, ${b.text}`, (v, x, y) => within(x, v, y)],
      [`${name} = ${a.text}, ${a.plus(1).text}, …, ${b.text}`, (v, x, y) => within(x, v, y)],
      [`${name} = ${a.text}, ${a.plus(-1).text}, …, ${b.text}`, (v, x, y) => within(y, v, x)],
    ];
    // A list that starts downwards but always ends at or above its start is the union of its parts.
    const [rise, later] = [0, 1].map((it) => b.at(it, it) - a.at(it, it));
    const [text, holds] = forms[kind === 6 && rise === later && rise! >= 0 ? 5 : kind]!;
    return { text, at: (i, j) => holds(name === 'i' ? i : j, a.at(i, j), b.at(i, j)) };
  });
});

const VALUES = Array.from({ length: 3 * MAX_VALUE }, (_, i) => i);

function solutions(parts: readonly Part<boolean>[]): readonly (readonly [number, number])[] {
  return VALUES.flatMap((i) =>
    VALUES.filter((j) => parts.every((it) => it.at(i, j))).map((j) => [i, j] as const),
  );
}

function summaryOf(rows: readonly (readonly [number, number])[]) {
  const [i, j] = [0, 1].map((k) => VALUES.filter((it) => rows.some((row) => row[k] === it)));
  return { instances: rows.length, values: { i, j } };
}

law([execution, execution, fc.array(condition, { maxLength: 2 })], { numRuns: draws(600) })(
  'a statement has the instances that a naive enumeration finds',
  async (one, other, conditions) => {
    const chain = `${one.text} ≈ ${other.text}`;
    const expected = solutions([one, other, ...conditions]);
    fc.pre(/i/.test(chain) && /j/.test(chain) && expected.flat().every((it) => it <= MAX_VALUE));
    const text = [chain, ...conditions.map((it) => it.text)].join(' for ');
    const file = `n=${N} f=1\n${DEFINITIONS}\n${text}`;
    const checked = await checkChain(file, { requirements: {}, gaps: 'decide' });
    const [found] = checked.statements!.values();
    // Variables that only bound each other, as in `i ≤ j ≤ i`, stop at their cap with a note.
    const [list] = checked.statements!.file?.lists ?? [];
    if (list?.capped.length && ['i', 'j'].every((it) => isBounded(it, list.statement.conditions)))
      return expect(solutions(conditions).flat(), text).toContain(VALUES.at(-1));
    if (checked.status !== 'rejected')
      return expect(found, text).toMatchObject(summaryOf(expected));
    const { message } = (await diagnosisOf(checked)).diagnostics[0]!;
    // If such variables have no instance up to their cap, the error says that it has stopped there.
    if (/values that were tried/.test(message) && expected.length > 0)
      return expect(solutions(conditions).flat(), text).toContain(VALUES.at(-1));
    if (/ends before it starts/.test(message)) return;
    if (found === undefined) {
      expect(message, text).toMatch(/no instance/);
      return expect(expected, text).toEqual([]);
    }
    // The clause bounds both variables, so an instance that does not exist is an error.
    const asked = solutions(conditions);
    expect(asked.length, text).toBeGreaterThan(expected.length);
    // In `i ≤ j ≤ i`, the variables only bound each other, so the enumeration has no end.
    if (asked.flat().includes(VALUES.at(-1)!)) return;
    expect(found, text).toMatchObject(summaryOf(asked));
  },
);
