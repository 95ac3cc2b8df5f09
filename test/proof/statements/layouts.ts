import fc from 'fast-check';

/* Meanings of files with statements, and the many ways in which people lay them out. */

/** A chain in the spelling that the oracle reads, and the least and greatest value of its j. */
export interface Meant {
  readonly chain: string;
  readonly range?: readonly [string, string] | undefined;
}

const ANY = undefined;
const meant = (chain: string, ...ranges: Meant['range'][]): Meant[] =>
  ranges.map((range) => ({ chain, range }));

const messages = (x: string): Meant[] => [
  ...meant(`${x}_{j-1}^{i} ~ ${x}_{j}^{i}`, ANY, ['1', 'n-1']),
  ...meant(`${x}_{j}^{i} ~ ${x}_{j-1}^{i}`, ANY, ['1', 'n-1']),
  ...meant(`${x}_{j}^{i} ≈ ${x}_{j+1}^{i}`, ANY, ['0', 'n-2']),
  ...meant(`${x}_{0}^{i} ~ … ~ ${x}_{j}^{i}`, ANY, ['n-1', 'n-1']),
];

const INPUTS = [
  ...meant('α_{j}^{i} ~ β_{j}^{i}', ['n-1', 'n-1'], ['1', 'n-1']),
  ...meant('α_{j}^{i} ≈ β_{j}^{i}', ['n-1', 'n-1'], ['1', 'n-1']),
  ...meant('α_{n-1}^{i} ~ β_{n-1}^{i}', ANY),
];

const OTHERS = [
  ...meant('α_{0}^{i} ~ α_{j}^{i}', ['0', 'n-2'], ['0', '1']),
  ...meant('β_{j}^{i} = α^{i+1}', ['0', '0']),
  ...meant('α^{i} ≈ α^{i+1}', ANY),
];

const anyRange = fc.constantFrom<Meant['range']>(ANY, ['0', 'n-1'], ['1', 'n-1'], ['0', '1']);

/** One of these statements, which now and then gets values for which it may be false. */
const oneOf = (statements: readonly Meant[]) =>
  fc
    .tuple(fc.constantFrom(...statements), fc.nat(4), anyRange)
    .map(([it, dice, range]) => (dice === 4 && it.chain.includes('j') ? { ...it, range } : it));

export const meaning = fc
  .tuple(
    oneOf(messages('α')),
    oneOf(INPUTS),
    oneOf(messages('β')),
    fc.array(oneOf(OTHERS), { maxLength: 2 }),
  )
  .map((parts) => parts.flat())
  .chain((all) => fc.oneof(fc.constant(all), fc.shuffledSubarray(all, { minLength: all.length })));

export const forOracle = ({ chain, range }: Meant): string =>
  range ? `${chain} for ${range[0]} ≤ j ≤ ${range[1]}` : chain;

const LISTS = [
  'A ≤ j ≤ B',
  'j ≥ A and j < B+1',
  'all i, for all j ≥ A, j ≤ B',
  'j = A, …, B',
  'all i and j = A, …, B',
  'all i, j ≥ A, j ≤ B',
  'j = A..B',
  'j = A to B',
  'j ∈ {A, A+1, …, B}',
  'j = A, …, B-1, B',
  'j = B, B-1, …, A',
  'j = B, …, A+1, A',
  'j = B, …, A',
];

/** S stands for the statements that share the clause C. */
const PLACES = [
  'S for C',
  'for C: S',
  'S\nfor C',
  'S\n    for C',
  'S\nfor C.',
  'S\nFor C',
  'for C\nS',
  'for C\n  S',
  'For C,\nS',
  'For C:\nS',
  'For C:\n  S',
  '\nfor C\n\nS',
];

const style = fc.record({
  separator: fc.constantFrom('\n', '\n', '\n\n', '\n# Next\n', '\n\n# Next\n'),
  place: fc.constantFrom(...PLACES),
  list: fc.constantFrom(...LISTS),
  sharesClause: fc.boolean(),
});

/** The same style for all statements, or another one for each. */
export const styles = fc.oneof(
  style.map((it) => [it]),
  fc.array(style, { minLength: 5, maxLength: 5 }),
);
type Styles = typeof styles extends fc.Arbitrary<infer Value> ? Value : never;

export function laidOut(statements: readonly Meant[], all: Styles): string {
  const blocks: Meant[][] = [];
  for (const [i, statement] of statements.entries()) {
    const hasSameClause = i > 0 && String(statement.range) === String(statements[i - 1]!.range);
    if (hasSameClause && all[i % all.length]!.sharesClause) blocks.at(-1)!.push(statement);
    else blocks.push([statement]);
  }
  return blocks.map((block, i) => blockText(block, all[i % all.length]!)).join('');
}

function blockText(block: readonly Meant[], { separator, place, list }: Styles[number]): string {
  const { range } = block[0]!;
  const chains = block.map((it) => it.chain);
  if (range === undefined) return separator + chains.join('\n');
  const form = range[0] === range[1] && list.includes('…') ? list.replace(/j .*/, 'j = A') : list;
  const clause = form.replaceAll('A', range[0]).replaceAll('B', range[1]);
  const lines = chains.join(place.includes('  S') ? '\n  ' : '\n');
  return separator + place.replace('C', clause).replace('S', lines);
}

/** An execution for n=8 that lists every second process. */
export const everySecondProcess = fc
  .tuple(
    fc.constantFrom('0^n', '00000000', 'α^0'),
    fc.constantFrom(':', '-'),
    fc.constantFrom('p1,p3,…,p7', 'p_2,p_4,…,p_{n-2}', 'p1,p3,p5,…,p7', 'p7,p5,…,p1'),
    fc.constantFrom('…', '...', '\\dots'),
  )
  .map(([inputs, sign, list, dots]) => `${inputs} p0@1${sign}${list.replace('…', dots)}`);

/** Three lines, of which the last is an equation about a member that the family lacks. */
export const equationBeyondFamily = fc
  .tuple(
    fc.constantFrom(':=', '='),
    fc.constantFrom('', ' for j < n', ' for j = 0, …, n-1'),
    fc.constantFrom('A_{k,n} = α^{k+1}', 'α^{k+1} = A_{k,n}', 'A_{0,4} = 1111', 'A_{5,0} = α^0'),
  )
  .map(([sign, clause, equation]) =>
    [`A_{k,j} ${sign} α_j^k${clause}`, 'A_{k,j-1} ~ A_{k,j} for 1 ≤ j < n', equation].join('\n'),
  );
