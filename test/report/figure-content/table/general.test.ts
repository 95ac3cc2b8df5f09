import { describe, expect, test } from 'vitest';
import type { TableCell, TableRow } from '../../../../src/draw/table/table.js';
import type { Execution } from '../../../../src/kernel/index.js';
import { generalTable } from '../../../../src/report/figure-content/table/general-proof.js';
import { generalRow } from '../../../../src/report/figure-content/table/general-row.js';
import { isCorrect, nestedView } from '../../../oracle/views.js';

/* Expands each row for real values of n, i and j, and asks the naive oracle about all it draws. */

/** k is the number that the reader sees, so it depends on `first`. */
type Values = Record<'n' | 'i' | 'j' | 'k' | 'first', number>;

const range = (from: number, to: number) =>
  Array.from({ length: Math.max(0, to - from) }, (_, p) => from + p);
const others = (n: number, i: number) => range(0, n).filter((p) => p !== i);

/** Evaluates a sum such as `{n-j-1}`. */
function evaluate(sum: string, values: Values): number {
  const terms = Array.from(sum.matchAll(/(-?)(\w)/g), ([, minus, term]) => {
    return (minus ? -1 : 1) * (values[term as keyof Values] ?? Number(term));
  });
  return terms.reduce((total, term) => total + term, 0);
}

/** The lecture's definition of α_j^i and β_j^i, independent of the product's. */
function execution(letter: string, n: number, i: number, j: number): Execution {
  const inputs = range(0, n).map((p) => Number(p < i || (p === i && letter === 'β')));
  const reaches = others(n, i).slice(0, n - 1 - j);
  return { inputs, crashes: j === 0 ? [] : [{ process: i, round: 1, reaches }] };
}

function executionOf({ name = '' }: TableCell, values: Values): Execution {
  const [, letter = '', j = '0', i = ''] = /^(.)(?:_(.+))?\^(.+)$/.exec(name) ?? [];
  return execution(letter, values.n, evaluate(i, values), evaluate(j, values));
}

function witnesses(a: Execution, b: Execution): number[] {
  return range(0, a.inputs.length).filter(
    (p) => isCorrect(a, p) && isCorrect(b, p) && nestedView(a, p, 1) === nestedView(b, p, 1),
  );
}

/** Returns the processes for which each line stands. Both ends of a range stand for all of it. */
function processesByLine({ diagram: { rows } }: TableCell, values: Values): number[][] {
  const numbers = rows.map(({ name = '' }) => evaluate(name.slice(2), values) - values.first);
  return rows.map((row, line) => {
    const from = rows[line - 1]?.dots ? line - 1 : line;
    const to = row.dots ? line + 1 : line;
    return range(numbers[from]!, numbers[to]! + 1);
  });
}

/** Whether the values meet the condition that a row shows when it has no words. */
function isStatedCase({ remark }: TableRow, values: Values): boolean {
  const formulas = remark?.shown.match(/\$.*?\$/g) ?? [];
  return formulas.every((formula) => {
    const parts = formula.slice(1, -1).split(' ');
    return range(0, (parts.length - 1) / 2).every((at) => {
      const left = evaluate(parts[2 * at]!, values);
      const right = evaluate(parts[2 * at + 2]!, values);
      return {
        '=': left === right,
        '<': left < right,
        '≤': left <= right,
        '>': left > right,
        '≥': left >= right,
      }[parts[2 * at + 1]!];
    });
  });
}

function expectTrueDiagram(cell: TableCell, values: Values): void {
  const real = executionOf(cell, values);
  const lines = processesByLine(cell, values);
  const { rows, arrows } = cell.diagram;
  expect([...new Set(lines.flat())]).toEqual(range(0, values.n));

  const drawn = rows.flatMap(({ value, crash }, line) => lines[line]!.map(() => [value, !crash]));
  expect(drawn).toEqual(lines.flat().map((p) => [`${real.inputs[p]}`, isCorrect(real, p)]));

  const messages = arrows.flatMap(({ from, to, fate }) =>
    lines[from.row]!.flatMap((p) => lines[to.row]!.map((q) => ({ p, q, fate }))),
  );
  const [crash] = real.crashes;
  const missed = crash
    ? others(values.n, crash.process).filter((q) => !crash.reaches.includes(q))
    : [];
  const isLost = ({ p, q }: { p: number; q: number }) => p === crash?.process && missed.includes(q);
  expect(messages.filter((sent) => sent.fate !== (isLost(sent) ? 'lost' : 'received'))).toEqual([]);
  // The figure says that no undrawn message is lost.
  expect([...new Set(messages.filter(isLost).map(({ q }) => q))]).toEqual(missed);

  if (cell.brace) {
    expect(lines.at(-1)).toEqual(missed);
    expect(missed).toHaveLength(evaluate(cell.brace, values));
  }
}

function expectTrueSigns(before: Execution, cell: TableCell, values: Values): void {
  const real = executionOf(cell, values);
  const lines = processesByLine(cell, values);
  const expand = (marked: readonly number[] = []) => [...new Set(marked.flatMap((y) => lines[y]!))];

  if (cell.relation?.kind === 'connected') {
    expect(textbookChain(values.n)).toEqual(expect.arrayContaining([before, real]));
  } else if (cell.relation) {
    const same = witnesses(before, real);
    const correct = range(0, values.n).filter((p) => isCorrect(before, p) && isCorrect(real, p));
    expect(cell.relation).toEqual({ kind: 'similar', witness: undefined });
    expect(same).not.toEqual([]);
    expect(expand(cell.same)).toEqual(same);
    expect(expand(cell.differ)).toEqual(correct.filter((p) => !same.includes(p)));
  }
}

function textbookChain(n: number): Execution[] {
  const stages = range(0, n).flatMap((i) => [
    ...range(1, n).map((j) => execution('α', n, i, j)),
    ...range(0, n).map((j) => execution('β', n, i, n - 1 - j)),
  ]);
  return [execution('α', n, 0, 0), ...stages];
}

/** Returns the distinct rows of all figures, in which only the conditions are left as remarks. */
function allRows(first: number): TableRow[] {
  const options = { names: { first }, caption: false } as const;
  return [
    ...generalTable('proof', 'slides', options).rows,
    ...generalTable('proof', 'page', options).rows,
    ...generalTable('β_j^i', 'page', options).rows,
  ];
}

describe.each(range(3, 9))('with n=%i', (n) => {
  const pairs = range(0, n).flatMap((i) => range(0, n).map((j) => ({ i, j })));

  test.each([0, 1])('every input, arrow, cross and sign is true, counted from p%i', (first) => {
    for (const row of allRows(first)) {
      const names = row.cells.map(({ name }) => name).join();
      const cases = pairs
        .filter(({ j }) => (names.includes('j+1') ? j < n - 1 : names.includes('j') || j === 0))
        .map(({ i, j }) => ({ n, i, j, first, k: others(n, i)[n - 2 - j]! + first }))
        .filter((values) => isStatedCase(row, values));
      expect(cases, names).not.toEqual([]);

      for (const values of cases) {
        for (const [at, cell] of row.cells.entries()) {
          expectTrueDiagram(cell, values);
          expectTrueSigns(executionOf(row.cells[at - 1] ?? cell, values), cell, values);
        }
      }
    }
  });

  test('the chain on which both ends of each ≈ lie has only valid links', () => {
    const chain = textbookChain(n);
    const invalid = chain.slice(1).filter((next, at) => witnesses(chain[at]!, next).length === 0);
    expect(invalid).toEqual([]);
  });

  test('every process except p_i and p_k is a witness of step 1, also for β and for j=0', () => {
    for (const { i, j } of pairs.filter(({ j }) => j < n - 1)) {
      const receiver = others(n, i)[n - 2 - j];
      for (const letter of 'αβ') {
        const found = witnesses(execution(letter, n, i, j), execution(letter, n, i, j + 1));
        expect(found).toEqual(others(n, i).filter((p) => p !== receiver));
      }
    }
  });
});

test('a ∼ that the kernel rejects on the stand-in is never drawn', () => {
  const row = { role: 'step', lines: '0..i-1 i i+1..n-1', chain: 'α^i ∼ α^{i+1}' } as const;
  expect(() => generalRow(row, {})).toThrow('the kernel rejects the link to α^{i+1}');
});

test('the description of a figure speaks of ranges, and not of its stand-in', () => {
  expect(generalTable('α_j^i', 'page', {}).description).toContain(
    'execution α_j^i, in which the input is 1 for p_0 to p_{i-1}, 0 for p_i, 0 for p_{i+1} to ' +
      'p_{n-j-1} and 0 for p_{n-j} to p_{n-1}, and p_i crashes after reaching p_0 to p_{i-1} and ' +
      'p_{i+1} to p_{n-j-1}.',
  );
});
