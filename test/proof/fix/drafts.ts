import { readFileSync } from 'node:fs';

const silenced = (inputs: string, p: number) => [
  inputs,
  `${inputs} p${p}@1:p${(p + 1) % 3}`,
  `${inputs} p${p}@1`,
];

const TURNS = [0, 1, 2].map((p) => {
  const [before, after] = [p, p + 1].map((ones) => silenced('1'.repeat(ones).padEnd(3, '0'), p));
  return { p, before: before!, after: after! };
});

/** A finished proof in each form of chain, as its lines. The first is the model line. */
export const PROOFS = {
  plain: [
    'n=3 f=1',
    '000',
    ...TURNS.flatMap(({ p, before, after }) =>
      [...before.slice(1), ...after.toReversed()].map(
        (it, i) => `~p${(p + 1 + (i % 2)) % 3} ${it}`,
      ),
    ),
  ],
  pieces: [
    'n=3 f=1',
    ...TURNS.flatMap(({ p, before, after }) => [
      before.join(' ~ '),
      after.join(' ~ '),
      `${before[2]} ~p${(p + 1) % 3} ${after[2]}`,
    ]),
  ],
  'one line': ['n=4 f=1', 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}'],
  'own names': [
    'n=4 f=1',
    'X_k := 1^k 0^{n-k}',
    'Y_{k,j} := X_k p_k@1-p_0..p_{j-1}',
    'Z_{k,j} := X_{k+1} p_k@1-p_0..p_{j-1}',
    'Y_{k,j} ~ Y_{k,j+1}',
    'Z_{k,j+1} ~ Z_{k,j}',
    'X_k ~ Y_{k,0} ≈ Y_{k,n} ~ Z_{k,n} ≈ Z_{k,0} ~ X_{k+1}',
  ],
  'two crashes': readFileSync('examples/slides/two-crashes.chain', 'utf8')
    .replace(/#.*|^sameview.*/gm, '')
    .trim()
    .split('\n'),
};

/** A finished proof with lemmas. */
export const LEMMAS = `sameview/proof 1
n=4 f=2
lemma mute(p) from round k:
  from: nobody fails
  to: p is silent from round k
  if k = rounds:
    for each other q, lowest first:
      remove p->q in round k
  else:
    mute(p) from round k+1
    for each other q, lowest first:
      mute(q) from round k+1
      remove p->q in round k
      undo mute(q) from round k+1
theorem:
  for each other p, lowest first:
    mute(p) from round 1
    p proposes 1
    undo mute(p) from round 1`;

const SLIPS: readonly (readonly [RegExp, (found: string) => readonly string[]])[] = [
  [/\d/g, (it) => [`${Number(it) + 1}`, `${Math.abs(Number(it) - 1)}`]],
  [/[+-]1\b/g, () => ['']],
  [/(?<=[{,])[i-n](?=[},])/g, (it) => [`${it}+1`, `${it}-1`]],
  [/[αβYZDE]/g, (it) => ['βαZYED'['αβYZDE'.indexOf(it)]!]],
  [/[~≈](?= )/g, (it) => [it === '~' ? '~p1' : '~']],
];

export interface SlippedDraft {
  readonly lines: readonly string[];
  /** The number of the line that has the slip, unless a line was deleted. */
  readonly line?: number;
}

/** Every draft that differs from a proof by one slip or one deleted line. */
export function draftsOf(lines: readonly string[]): readonly SlippedDraft[] {
  return lines.flatMap((text, i) => {
    if (i === 0 || text.trim() === '') return [];
    const slipped = SLIPS.flatMap(([pattern, others]) =>
      [...text.matchAll(pattern)].flatMap(({ 0: found, index }) =>
        others(found).map((it) => text.slice(0, index) + it + text.slice(index + found.length)),
      ),
    );
    return [
      ...[...new Set(slipped)].map((it) => ({ lines: lines.with(i, it), line: i + 1 })),
      { lines: lines.toSpliced(i, 1) },
    ];
  });
}
