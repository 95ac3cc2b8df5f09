import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { embeddedChain } from '../../src/explorer/embedded-chain.js';
import { givenChainSubject } from '../../src/explorer/subject/given-chain.js';
import type { ChainSubject } from '../../src/explorer/subject/subject.js';
import { nearestStop, type TourStop, tourOf } from '../../src/explorer/tour.js';
import { lemmaText } from '../../src/explorer/views/level-reasons.js';
import { openInput } from '../../src/input/input.js';
import { similarity } from '../../src/kernel/chain/similarity.js';
import type { Execution, Model } from '../../src/kernel/index.js';
import type { Strategy } from '../../src/lower-bound/generate/strategy.js';
import type { ProofLevel } from '../../src/lower-bound/levels/level.js';
import { levelPlan } from '../../src/lower-bound/levels/level-words.js';
import { DEFAULT_NAMES } from '../../src/text/names.js';

function generated(model: Model, strategy: Strategy = 'textbook'): ChainSubject {
  return {
    kind: 'generated',
    strategy,
    model,
    theorem: 'T',
    algorithm: undefined,
    graph: undefined,
  };
}

async function written(text: string): Promise<ChainSubject> {
  const result = await givenChainSubject(await openInput(text), 'a.chain');
  if (result.kind === 'invalid' || result.subject.kind !== 'given') throw new Error('no chain');
  return result.subject;
}

const stopsOf = (subject: ChainSubject) =>
  tourOf(subject, embeddedChain(subject).whole, subject.names ?? DEFAULT_NAMES);

type Ends = Pick<ProofLevel, 'chain' | 'first' | 'last'>;

/** The kernel's answer for the ends of a level: the witnesses, and the correct ones that notice. */
function judged({ chain, first, last }: Ends, rounds = chain.model.rounds) {
  const result = similarity({ ...chain.model, rounds }, first, last);
  if (result.kind !== 'compared') throw new Error('an execution is invalid');
  const noticing = result.standings.filter((it) => it.faulty === undefined && !it.witness);
  return { witnesses: result.witnesses, noticing: noticing.map((it) => it.process) };
}

const crashed = ({ crashes }: Execution) => crashes.map((it) => it.process).sort();
const processesIn = (text: string) =>
  [...text.matchAll(/p(\d)(?:–p(\d))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: Number(to) - Number(from) + 1 }, (_, i) => Number(from) + i),
  );

type Check = (match: string, level: ProofLevel, following: ProofLevel) => void;

/** Every kind of sentence about who notices or who has crashed, with what makes it true. */
const CLAIMS: readonly (readonly [RegExp, Check])[] = [
  [/(p\d) has the same view/, (p, it) => expect(judged(it).witnesses).toContain(processesIn(p)[0])],
  [/(p\d) crashes partway/, (p, it) => expect(crashed(it.last)).toEqual(processesIn(p))],
  [/every running process would()/, (_, __, inner) => expect(judged(inner).witnesses).toEqual([])],
  [
    /(p\d) would notice a lost/,
    (p, _, inner) => {
      const { round } = inner.action as { round: number };
      const until = (it: Execution) => ({
        ...it,
        crashes: it.crashes.filter((c) => c.round <= round),
      });
      const early = { chain: inner.chain, first: until(inner.first), last: until(inner.last) };
      expect(judged(early, round).noticing).toEqual(processesIn(p));
      expect(judged(inner).witnesses).toEqual([]);
    },
  ],
  [/look different to everyone()/, (_, it) => expect(judged(it).witnesses).toEqual([])],
  [
    /(p\d) would tell/,
    (p, it) => {
      expect(judged(it).witnesses).toEqual([]);
      const hidden = it.part(1);
      const silenced = crashed(hidden.first).filter((q) => !crashed(it.first).includes(q));
      expect(silenced).toEqual(processesIn(p));
      expect(judged(hidden).witnesses).not.toEqual([]);
    },
  ],
  [
    /a receiver cannot tell anyone()/,
    (_, it) => {
      for (let i = 0; i < it.size; i++) expect(judged(it.part(i)).noticing).toHaveLength(1);
    },
  ],
  [/crashed so far: (.*?)\)/, (who, it) => expect(crashed(it.first)).toEqual(processesIn(who))],
  [
    /lemma made (p\d) silent/,
    (p, it) => {
      const before = crashed(it.parent!.first);
      expect(crashed(it.first).filter((q) => !before.includes(q))).toEqual(processesIn(p));
    },
  ],
  [
    /only its message to (p\d) is lost/,
    (p, it) => expect(judged(it).noticing).toEqual(processesIn(p)),
  ],
  [
    /link, the witness is ([^.]*)/,
    (who, it) => {
      expect(judged(it.part(0)).witnesses).toContain(processesIn(who)[0]);
      expect(judged(it.part(it.size - 1)).witnesses).toContain(processesIn(who).at(-1));
    },
  ],
  [/with (\d) crash/, (count, it) => expect(crashed(it.last)).toHaveLength(Number(count))],
  [
    /backwards restores (p\d)/,
    (p, it) => {
      expect(crashed(it.last)).toContain(processesIn(p)[0]);
      expect(crashed(it.parent!.last)).not.toContain(processesIn(p)[0]);
    },
  ],
  [
    /Only (p\d) notices, but now/,
    (p, it) => {
      expect(judged(it).noticing).toEqual(processesIn(p));
      expect(judged(it, it.chain.model.f + 1).witnesses).toEqual([]);
    },
  ],
  [
    /But ([^.]*) crashed in both/,
    (who, it) => {
      expect([crashed(it.first), crashed(it.last)]).toEqual([processesIn(who), processesIn(who)]);
      expect(processesIn(who)).toHaveLength(it.chain.model.f);
    },
  ],
];

function wordsOf({ kind, level, claim, reason, next }: TourStop): string {
  const own =
    kind === 'down' ? [lemmaText(level, DEFAULT_NAMES), levelPlan(level, DEFAULT_NAMES)] : [];
  return [claim?.[1], reason?.[1], ...own, next].join(' ');
}

const SIZES = [3, 4, 5, 6].flatMap((n) =>
  Array.from({ length: n - 2 }, (_, i) => [n, i + 1] as const),
);

describe.each(SIZES)('the tour for n=%d and f=%d', (n, f) => {
  const tour = stopsOf(generated({ n, f, rounds: f }));

  test('goes down one level at a time, and then up to the contradiction and its limit', () => {
    const [down, up] = [Array(2 * f).fill('down'), Array(Math.min(2, f)).fill('up')];
    const kinds = ['goal', 'link', ...down, ...up, 'contradiction', 'limit'];
    expect(tour.map((it) => it.kind)).toEqual(kinds);
    const depths = tour.filter((it) => it.kind === 'down').map((it) => it.level.path.length);
    expect(depths).toEqual(down.map((_, i) => i + 2));
  });

  test('says only what the kernel confirms about who notices and who has crashed', () => {
    const unused = new Set(CLAIMS.map(([pattern]) => pattern.source));
    for (const [i, stop] of tour.entries())
      for (const [pattern, check] of CLAIMS) {
        const [, match] = pattern.exec(wordsOf(stop)) ?? [];
        if (match === undefined) continue;
        check(match, stop.level, tour[i + 1]?.level ?? stop.level);
        unused.delete(pattern.source);
      }
    expect([...unused]).toEqual(f === 1 ? ['(p\\d) would notice a lost'] : []);
  });
});

test('the last stop for n=4 and f=2 is link 47, and not link 46, which adds a crash', () => {
  expect(stopsOf(generated({ n: 4, f: 2, rounds: 2 })).at(-1)!.level.to).toBe(47n);
});

test.each([
  [generated({ n: 5, f: 3, rounds: 2 }), 'contradiction'],
  [generated({ n: 4, f: 1, rounds: 0 }), 'contradiction'],
  [generated({ n: 3, f: 2, rounds: 2, failures: 'message-loss' }), 'contradiction'],
  [generated({ n: 5, f: 2, rounds: 2 }, 'short'), 'limit'],
  [generated({ n: 3, f: 0, rounds: 0 }), 'contradiction'],
])('a tour leaves out the stops that do not apply (%#)', (subject, last) => {
  expect(stopsOf(subject).at(-1)!.kind).toMatch(last);
});

test('a level off the tour is nearest to the stop of the same depth', () => {
  const tour = stopsOf(generated({ n: 4, f: 2, rounds: 2 }));
  const whole = tour[0]!.level;
  const paths = [[], [3], [3, 0], [3, 0, 1]];
  expect(paths.map((it) => nearestStop(tour, whole.descend(it)))).toEqual([0, 2, 3, 4]);
});

test('the tour of a file visits a link of each statement, and ends with its verdict', async () => {
  const tour = stopsOf(await written(readFileSync('examples/slides/two-crashes.chain', 'utf8')));
  expect(tour[1]).toMatchObject({ title: 'Line 9', kind: 'part' });
  expect(tour[1]!.claim![1]).toMatch(
    /^D_\{k,j\}\^m ~ .*In the last round.* one link of it, for k=\d/,
  );
  expect(tour[1]!.level.action).toMatchObject({ round: 2 });
  expect(tour.at(-1)).toMatchObject({ kind: 'contradiction', title: 'The verdict' });
});

test('a statement after a gap has its own link, and a sketch has no contradiction', async () => {
  const tour = stopsOf(
    await written('n=4 f=1\nα^i ≈ α_{n-1}^i\nβ_{n-1}^i ≈ α^{i+1}\nα_{n-1}^i ~ β_{n-1}^i\n'),
  );
  expect(tour.find((it) => it.title === 'Line 4')!.level.action.kind).toBe('input');
  expect(tour.at(-1)!.reason![0]).toBe('Sketch');
});

test('the tour of a plain chain visits its outermost parts', async () => {
  const tour = stopsOf(await written('n=3 f=1\n000\n~ 000 p0@1-p2\n~ 000 p0@1\n'));
  expect(tour.map((it) => it.kind)).toEqual(['goal', 'part', 'part', 'verdict']);
});

test('the lemma is not stated for more than f rounds', async () => {
  const lemma = async (rounds: number) => {
    const subject = await written(`n=4 f=2 rounds=${rounds}\n0000\n≈ 0000 p0@${rounds}\n`);
    return lemmaText(embeddedChain(subject).whole, DEFAULT_NAMES);
  };
  expect(await lemma(2)).toContain('If fewer than k processes');
  expect(await lemma(3)).toBeUndefined();
});

test('a file’s tour shows a link that changes something, and says in which direction', async () => {
  const tour = stopsOf(await written(readFileSync('examples/slides/two-crashes.chain', 'utf8')));
  expect(judged(tour[2]!.level).noticing).toHaveLength(1);
  const claimFor = async (text: string) =>
    stopsOf(await written(`n=3 f=1\n${text}\nα_2^i ~ β_2^i\nβ_j^i ~ β_{j+1}^i\n`))[1]!.claim![1];
  expect(await claimFor('α_j^i ~ α_{j+1}^i')).toMatch(/j=\d( and i=\d)?:$/);
  expect(await claimFor('α_{j+1}^i ~ α_j^i')).toContain('taken from right to left');
});

test.each([40, 41])('the tour of a file with %d parts says if it skips any', async (n) => {
  const steps = Array.from({ length: n }, (_, i) => `≈ α^${i + 1}\n`).join('');
  const parts = stopsOf(await written(`n=${n} f=1\nα^0\n${steps}`)).slice(1, -1);
  expect([parts.length, parts.at(-1)!.next?.includes('skips') ?? false]).toEqual([40, n > 40]);
});
