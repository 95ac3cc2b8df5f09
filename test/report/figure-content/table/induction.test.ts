import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { TableCell, TableRow } from '../../../../src/draw/table/table.js';
import type { Crash, Execution } from '../../../../src/kernel/index.js';
import { generalRow } from '../../../../src/report/figure-content/table/general-row.js';
import { inductionTable } from '../../../../src/report/figure-content/table/induction-proof.js';
import { Connector } from '../../../../src/similarity/connect/connector.js';
import { draws, law, slowLaw } from '../../../law.js';
import { isCorrect, isDelivered, Names, viewsOf } from '../../../oracle/views.js';

/* Builds real executions from the figure's sentences, and asks the naive oracle about each mark. */

const ROWS = [...inductionTable('slides', {}).rows, ...inductionTable('page', {}).rows];
const EXAMPLE = ROWS.find(({ label }) => label?.shown.includes('n = 4'))!;

const range = (from: number, to: number) =>
  Array.from({ length: Math.max(0, to - from) }, (_, p) => from + p);
const sorted = (processes: readonly number[]) => [...new Set(processes)].sort();

interface Instance {
  readonly n: number;
  readonly f: number;
  readonly k: number;
  readonly j: number;
  readonly i: number;
  readonly inputs: readonly number[];
  readonly earlier: readonly Crash[];
  readonly p: number;
  /** The m processes other than p that run in round k, in any order. */
  readonly running: readonly number[];
}

const sizes = fc
  .tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 2, max: 4 }), fc.nat(), fc.nat())
  .map(([f, spare, round, crashed]) => {
    const k = 1 + (round % f);
    return { n: f + spare, f, k, crashed: crashed % k };
  });

const instances = sizes.chain(({ n, f, k, crashed }) => {
  const all = range(0, n);
  const crash = fc.record({
    round: fc.integer({ min: 1, max: Math.max(1, k - 1) }),
    reaches: fc.subarray(all),
  });
  return fc
    .record({
      order: fc.shuffledSubarray(all, { minLength: n }),
      crashes: fc.array(crash, { minLength: crashed, maxLength: crashed }),
      inputs: fc.array(fc.nat(1), { minLength: n, maxLength: n }),
      j: fc.nat(n - crashed - 2),
      i: fc.nat(n - 1),
    })
    .map(({ order, crashes, ...values }): Instance => {
      const earlier = crashes.map(({ round, reaches }, at) => {
        const process = order[at]!;
        return { process, round, reaches: reaches.filter((to) => to !== process) };
      });
      return { n, f, k, ...values, earlier, p: order[crashed]!, running: order.slice(crashed + 1) };
    });
});

/** The executions and the groups, as the sentences define them. */
interface Reading {
  readonly executions: Record<string, Execution>;
  readonly groups: Record<string, readonly number[]>;
}

function readLemma({ n, f, k, j, inputs, earlier, p, running }: Instance, row: TableRow): Reading {
  const m = running.length;
  const q = running[m - j - 1]!;
  const alpha = (...crashes: Crash[]) => ({ inputs, crashes: [...earlier, ...crashes] });
  const silent = (process: number, round: number) => ({ process, round, reaches: [] });
  const losing = (lost: number) => ({
    process: p,
    round: k,
    reaches: sorted(running.slice(0, m - lost)),
  });
  const stairs = [p, ...running.toReversed()].slice(0, f - k + 1);
  const staircase = stairs.map((process, at) => {
    return { process, round: k + at, reaches: range(0, n).filter((to) => to !== process) };
  });

  const executions = {
    α: alpha(),
    'α′': alpha(silent(p, k)),
    'α′′': alpha(silent(p, k + 1)),
    γ_0: alpha(losing(0)),
    γ_j: alpha(losing(j)),
    'γ_{j+1}': alpha(losing(j + 1)),
    γ_m: alpha(losing(m)),
    '$γ_m = α′$': alpha(silent(p, k)),
    δ: alpha(losing(j), silent(q, k + 1)),
    'δ′': alpha(losing(j + 1), silent(q, k + 1)),
    '$p$ reaches all': alpha(losing(0)),
    '$p$ reaches some': alpha(losing(j + 1)),
    '$p$ reaches none': alpha(losing(m)),
    'drawn for $k+1 < f$': alpha(...staircase),
  };
  const lines = lineNames(row);
  const groups = {
    crashed: earlier.map(({ process }) => process),
    $p$: [p],
    others: running,
    $q$: [q],
    some: running.slice(0, m - j - 1),
    'the rest': lines.includes('some') ? running.slice(m - j - 1) : running.slice(0, m - j - 1),
    'last $j$': running.slice(m - j),
  };
  const stairGroups = {
    $q$: stairs.slice(1, 2),
    'and so on': stairs.slice(2, -1),
    $z$: stairs.slice(-1),
    others: running.filter((process) => !stairs.includes(process)),
  };
  return { executions, groups: lines.includes('$z$') ? { ...groups, ...stairGroups } : groups };
}

function readTheorem({ n, i }: Instance): Reading {
  const ones = (count: number, ...crashes: Crash[]) => {
    return { inputs: range(0, n).map((p) => Number(p < count)), crashes };
  };
  const silent = { process: i, round: 1, reaches: [] };
  const executions = {
    'α^0': ones(0),
    'α^n': ones(n),
    'α^i': ones(i),
    'α^{i+1}': ones(i + 1),
    'α_{n-1}^i': ones(i, silent),
    'β_{n-1}^i': ones(i + 1, silent),
  };
  const groups = {
    p_0: [0],
    p_1: range(1, n),
    'p_{n-1}': range(1, n),
    'first $i$': range(0, i),
    p_i: [i],
    'the rest': range(i + 1, n),
  };
  return { executions, groups };
}

const lineNames = ({ cells }: TableRow) => cells[0]!.diagram.rows.map(({ name }) => name!);
const roundNames = ({ cells }: TableRow) =>
  cells[0]!.diagram.columns.map((column) => (column.kind === 'round' ? column.name : undefined));

/** Whether the instance is the case that the row says it shows. */
function isShown(row: TableRow, { k, f, earlier }: Instance): boolean {
  const rounds = roundNames(row);
  if (lineNames(row).includes('some')) return earlier.length === 0;
  if (rounds.includes('k+1')) return (rounds.includes('f') ? k + 1 : k) < f;
  return !rounds.includes('f') || k === f;
}

/** The real rounds of each column. */
function roundsByColumn(row: TableRow, { k, f }: Instance): number[][] {
  const values: Record<string, number> = { 1: 1, k, 'k+1': k + 1, f };
  const named = roundNames(row).map((name) => values[name ?? '']);
  return named.map((round, at) =>
    round ? [round] : range((named[at - 1] ?? 0) + 1, named[at + 1] ?? f + 1),
  );
}

function witnessesOf(a: Execution, b: Execution, rounds: number): number[] {
  const names = new Names();
  const [left, right] = [a, b].map((execution) => viewsOf(execution, rounds, names).at(-1)!);
  return correctIn(a, b).filter((p) => left![p] === right![p]);
}

const correctIn = (a: Execution, b: Execution) =>
  range(0, a.inputs.length).filter((p) => isCorrect(a, p) && isCorrect(b, p));

/** A row for real numbers: the processes of each line, and the rounds of each column. */
interface Expanded {
  readonly lines: readonly (readonly number[])[];
  readonly columns: readonly (readonly number[])[];
}

function expectTrueLines({ diagram }: TableCell, real: Execution, { lines, columns }: Expanded) {
  for (const [line, { crash, value }] of diagram.rows.entries()) {
    for (const process of lines[line]!) {
      const round = real.crashes.find((it) => it.process === process)?.round;
      expect(typeof crash === 'object' ? columns[crash.column] : [undefined]).toContain(round);
      expect([undefined, `${real.inputs[process]}`]).toContain(value);
    }
  }
}

function expectTrueArrows(cell: TableCell, before: Execution, real: Execution, row: Expanded) {
  const messages = cell.diagram.arrows
    .filter(({ fate }) => fate !== 'unseen')
    .flatMap((arrow) =>
      row.lines[arrow.from.row]!.flatMap((from) =>
        row.lines[arrow.to.row]!.filter((to) => to !== from).map((to) => ({ arrow, from, to })),
      ),
    );
  const names = new Names();
  const rounds = row.columns.flat().length;
  const [left, right] = [before, real].map((execution) => viewsOf(execution, rounds, names));
  const knows = (p: number, round: number) => left![round]![p] !== right![round]![p];

  for (const { arrow, from, to } of messages) {
    const [round] = row.columns[arrow.from.column]!;
    const arrives = isDelivered(real, from, to, round!);
    expect(arrow.fate).toBe(arrives ? 'received' : 'lost');
    if (arrow.changed) expect(isDelivered(before, from, to, round!)).toBe(!arrives);
    if (arrow.tells) {
      expect([knows(from, round! - 1), knows(to, round! - 1)]).toEqual([true, false]);
    }
  }
}

function expectTrueSigns(cell: TableCell, before: Execution, real: Execution, row: Expanded) {
  const f = row.columns.flat().length;
  const kind = cell.relation?.kind;
  if (kind === 'connected') {
    const connector = new Connector({ n: real.inputs.length, f, rounds: f });
    expect(connector.construct(before, real).kind).toBe('connected');
  } else if (kind !== undefined) {
    const witnesses = witnessesOf(before, real, f);
    const marked = (lines: readonly number[] = []) => sorted(lines.flatMap((y) => row.lines[y]!));
    expect(kind).toBe(witnesses.length > 0 ? 'similar' : 'different');
    expect(marked(cell.same)).toEqual(witnesses);
    expect(marked(cell.differ)).toEqual(
      correctIn(before, real).filter((p) => !witnesses.includes(p)),
    );
  }
}

slowLaw([instances], { numRuns: draws(800) })(
  'every input, arrow, cross and sign is true',
  (values) => {
    for (const row of ROWS.filter((it) => it !== EXAMPLE && isShown(it, values))) {
      const isOfLemma = lineNames(row).includes('$p$');
      const { executions, groups } = isOfLemma ? readLemma(values, row) : readTheorem(values);
      const lines = lineNames(row).map((name) => groups[name]!);
      const expanded = { lines, columns: roundsByColumn(row, values) };
      expect(sorted(lines.flat())).toEqual(range(0, values.n));
      expect(expanded.columns.flat()).toEqual(range(1, values.f + 1));

      const reals = row.cells.map(({ name, origin }) => executions[name ?? origin!]!);
      for (const [at, cell] of row.cells.entries()) {
        const real = reals[at]!;
        expect(real.crashes.length).toBeLessThanOrEqual(values.f);
        expectTrueLines(cell, real, expanded);
        expectTrueArrows(cell, reals[at - 1] ?? real, real, expanded);
        expectTrueSigns(cell, reals[at - 1] ?? real, real, expanded);
      }
    }
  },
);

/** Evaluates a sum such as `n-(f+1)`. */
function evaluate(sum: string, values: Record<string, number>): number {
  const flat = sum.replace(/-\((\w)\+(\w)\)/, '-$1-$2');
  const terms = Array.from(flat.matchAll(/(-?)(\w)/g), ([, minus, term]) => {
    return (minus ? -1 : 1) * (values[term!] ?? Number(term));
  });
  return terms.reduce((total, term) => total + term, 0);
}

const COUNT = /\$([^$]+) ∼ ([^$]+)\$ has \$([^$]+)\$ witnesses/g;

law([instances], { numRuns: draws(800) })('each stated number of witnesses is true', (values) => {
  const { n, f, k, running } = values;
  const counts = ROWS.filter((row) => isShown(row, values)).flatMap((row) => {
    const words = `${row.explanation?.shown} ${row.remark?.shown}`;
    return Array.from(words.matchAll(COUNT), (match) => ({ row, match }));
  });
  expect(counts).toHaveLength(4);

  for (const { row, match } of counts) {
    const { executions } = readLemma(values, row);
    const [, from, to, formula] = match;
    const bounds = formula!
      .split(' ≥ ')
      .map((sum) => evaluate(sum, { n, f, k, m: running.length }));
    expect(witnessesOf(executions[from!]!, executions[to!]!, f)).toHaveLength(bounds[0]!);
    expect(bounds).toEqual(bounds.toSorted((a, b) => b - a));
  }
});

test('with n = f+1, the base case can lose its last witness', () => {
  const earlier = [{ process: 0, round: 1, reaches: [] }];
  const values = { n: 3, f: 2, k: 2, j: 0, i: 0, inputs: [0, 0, 0], earlier, p: 1, running: [2] };
  const { executions } = readLemma(values, EXAMPLE);
  expect(witnessesOf(executions['γ_j']!, executions['γ_{j+1}']!, 2)).toEqual([]);
});

test('the example is the step for k=1 and j=0, in which p0 crashes in round 1 throughout', () => {
  expect(EXAMPLE.cells.map(({ name, notation }) => [name, notation])).toEqual([
    ['γ_0', '0000 p0@1-'],
    [undefined, '0000 p0@1- p3@2:p1'],
    ['δ', '0000 p0@1- p3@2'],
    ['δ′', '0000 p0@1-p3 p3@2'],
    [undefined, '0000 p0@1-p3 p3@2:p1'],
    ['γ_1', '0000 p0@1-p3'],
  ]);
});

test.each([
  ['⋯ k k+1 ⋯', 'γ_j ∼ γ_{j+1}', 'rejects'],
  ['⋯ f', 'γ_j ≁ γ_{j+1}', 'accepts'],
])('in the rounds %s, %s is never drawn, because the kernel %s the link', (rounds, chain, verb) => {
  const row = { role: 'step', lines: 'crashed p rest q last', rounds, chain } as const;
  expect(() => generalRow(row, {})).toThrow(`the kernel ${verb} the link`);
});

test('the description speaks of groups and named rounds, and not of the stand-in', () => {
  expect(inductionTable('page', {}).description.replaceAll('$', '')).toContain(
    'execution δ, in which the group “crashed” crashes before round k, and p crashes in round k ' +
      'after reaching the rest and q, and q crashes in round k+1 after reaching nobody.',
  );
});
