import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';
import { formatExecution, generate, textbook } from '../../../src/index.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { shareOf } from '../../../src/topics/teaching/points.js';
import { slowTest } from '../../law.js';
import { graded } from './graded.js';

slowTest(
  'a chain that jumps back to its start earns only the two links that lead away',
  async () => {
    const model = { n: 3, f: 1, rounds: 1 };
    const part = { name: 'proof', partial: true, model, claim: 'bound', validity: 'weak' };
    const assignment = { format: 'sameview/assignment', version: 1, title: 'T', parts: [part] };
    const files = {
      'hw.json': JSON.stringify(assignment),
      'ada/proof.chain': 'n=3 f=1\n111\n~ 111 p0@1-p2\n~ 111 p0@1\n~ 111\n',
    };
    const { stdout } = await sameview('grade hw.json ada --single --json', { files });
    expect(JSON.parse(stdout).students[0].points).toBe(0.13);
  },
);

const SIZES = [
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
];

/** The points out of 100 for each answer, which is a list of executions. */
async function pointsFor(part: { model: Model; [key: string]: unknown }, answers: string[][]) {
  const parts = [{ name: 'proof', points: 100, partial: true, validity: 'weak', ...part }];
  const files = Object.fromEntries([
    ['hw.json', JSON.stringify({ format: 'sameview/assignment', version: 1, title: 'T', parts })],
    ...answers.map((it, i) => [
      `class/s${1000 + i}/proof.chain`,
      `n=${part.model.n} f=${part.model.f} first=0\n${it.join('\n~ ')}\n`,
    ]),
  ]);
  const { stdout } = await sameview('grade hw.json class --json', { files });
  const students: { points: number }[] = JSON.parse(stdout).students;
  expect(students).toHaveLength(answers.length);
  return students.map((it) => it.points);
}

function proofFor(model: Model) {
  return [...textbook(model)].map((it) => formatExecution(it.execution));
}

describe.each(SIZES)('n=$n, f=$f', (model) => {
  const proof = proofFor(model);
  const links = proof.length - 1;
  const places = fc.sample(fc.integer({ min: 1, max: links - 1 }), 8);
  const starts = places.map((i) => proof.slice(0, i + 1));

  slowTest('the start of a proof earns about its share, in either direction', async () => {
    const points = await pointsFor({ model }, starts);
    // The links of later rounds may add up to almost one step.
    for (const [k, i] of places.entries())
      expect(Math.abs(points[k]! / 100 - i / links)).toBeLessThan(0.04);
    const reversed = starts.map((it) => it.toReversed());
    expect(await pointsFor({ model }, reversed)).toEqual(points);
  });

  slowTest('walking back and forth earns no more than walking once', async () => {
    const padded = starts.map((it) => [...it, ...it.toReversed().slice(1), ...it.slice(1)]);
    expect(await pointsFor({ model }, padded)).toEqual(await pointsFor({ model }, starts));
  });

  slowTest('an answer without a valid link gets 0', async () => {
    const milestones = fc.shuffledSubarray(
      proof.filter((it) => !it.includes('@')),
      { minLength: 2 },
    );
    const answers = fc.sample(milestones, 8);
    expect(await pointsFor({ model }, answers)).toEqual(answers.map(() => 0));
  });

  slowTest('one mistyped input leaves at least 70%, and only a right answer gets all', async () => {
    const typos = fc.sample(fc.tuple(fc.nat(links), fc.nat(model.n - 1)), 12).map(([i, p]) => {
      const text = proof[i]!;
      return proof.with(i, text.slice(0, p) + (text[p] === '0' ? 1 : 0) + text.slice(p + 1));
    });
    const points = await pointsFor({ model }, typos);
    const allOrNothing = await pointsFor({ model, partial: false }, typos);
    expect(Math.min(...points)).toBeGreaterThanOrEqual(70);
    expect(points.map((it) => it === 100)).toEqual(allOrNothing.map((it) => it === 100));
  });

  slowTest('the order and direction of pieces do not change the points', async () => {
    const cuts = [0, ...new Set(places.slice(0, 4).sort((a, b) => a - b)), links];
    const pieces = cuts
      .slice(1)
      .map((cut, i) => proof.slice(cuts[i], cut + 1))
      .slice(1);
    const turned = fc.tuple(...pieces.map((it) => fc.constantFrom(it, it.toReversed())));
    const orders = turned.chain((it) => fc.shuffledSubarray(it, { minLength: it.length }));
    const texts = fc.sample(orders, 6).map((all) => [all.map((it) => it.join(' ~ ')).join('\n')]);
    texts.push([pieces.map((it) => it.join('\n~ ')).join('\n\n')]);
    const [whole, ...others] = await pointsFor({ model }, [proof.slice(cuts[1]), ...texts]);
    expect(whole).toEqual(expect.any(Number));
    expect(others).toEqual(texts.map(() => whole));
  });

  slowTest('a right proof with rounds counted from 0 stays open', async () => {
    const fromZero = proof.map((it) => it.replace(/(?<=@)\d/g, (round) => `${Number(round) - 1}`));
    for (const partial of [true, false])
      expect(await pointsFor({ model, partial }, [fromZero, [fromZero.join('\n')]])).toEqual([
        null,
        null,
      ]);
  });

  slowTest('a right proof without ~ at its line breaks stays open', async () => {
    const wrapped = [2, 3, 4].map((width) => [
      proof.map((it, i) => `${i % width === 0 ? '\n' : ' ~ '}${it}`).join(''),
    ]);
    expect(await pointsFor({ model }, wrapped)).toEqual([null, null, null]);
  });

  slowTest('a chain that runs past the required ends has one mistake', async () => {
    const part = { model, from: proof[links / model.n], to: proof[(2 * links) / model.n] };
    const back = proof.toReversed();
    for (const points of await pointsFor(part, [proof, back, [...proof, ...back.slice(1)]]))
      expect(points).toBeCloseTo(100 * (1 - 1 / (2 * model.n - 1)), 1);
  });

  test('a chain with half of the required number of links earns at most half', async () => {
    const part = { model, from: proof[0], to: proof.at(-1), links: 2 * links };
    const [points] = await pointsFor(part, [proof]);
    // With several rounds, the textbook's chain has a few loops, which earn nothing.
    expect(points).toBeGreaterThan(45);
    expect(points).toBeLessThanOrEqual(50);
  });

  slowTest('a chain between required ends is right in either direction', async () => {
    for (const chain of [starts[0]!, proof]) {
      const [from, to] = [chain[0], chain.at(-1)];
      const claim = chain === proof ? 'bound' : undefined;
      for (const ends of [{ from, to }, { from }, { to }, { from: to, to: from }]) {
        const part = { model, claim, ...ends };
        expect(await pointsFor(part, [chain, chain.toReversed()])).toEqual([100, 100]);
      }
    }
  });
});

test('a jump to the end earns no more than the links before it', async () => {
  const model = SIZES[0]!;
  const start = proofFor(model).slice(0, 6);
  const answers = [start, [...start, '111'], [...start, '… ~ 111']];
  expect(await pointsFor({ model }, answers)).toEqual([33.33, 33.33, 33.33]);
});

test.each(['commit', 'broadcast'] as const)(
  'a proof for %s that lacks one link is measured between the ends that its problem allows',
  async (problem) => {
    const model = SIZES[1]!;
    const proof = [...generate({ ...model, problem })].map((it) => formatExecution(it.execution));
    const part = { model, problem, validity: undefined };
    const [points] = await pointsFor(part, [proof.slice(0, -1)]);
    expect(points).toBe({ commit: 75, broadcast: 85.71 }[problem]);
  },
);

test.each([
  ['broadcast', 7, 28],
  ['commit', 0, 21],
] as const)('for %s, links %i to %i of the textbook earn nothing', async (problem, from, to) => {
  const model = SIZES[1]!;
  const chain = proofFor(model).slice(from, to + 1);
  const part = { model, problem, validity: undefined };
  // The textbook's proof for commit also starts with links that earn nothing, so 0 is a proposal.
  const points = problem === 'commit' ? null : 0;
  expect(await pointsFor(part, [chain, chain.toReversed()])).toEqual([points, points]);
});

slowTest('the shortest proof without any one line earns 70%, in either direction', async () => {
  const model = SIZES[1]!;
  const proof = [...generate({ ...model, strategy: 'shortest' })].map((it) =>
    formatExecution(it.execution),
  );
  const answers = proof.map((_, i) => proof.toSpliced(i, 1));
  const points = await pointsFor({ model }, answers);
  expect(Math.min(...points)).toBeGreaterThanOrEqual(70);
  expect(
    await pointsFor(
      { model },
      answers.map((it) => it.toReversed()),
    ),
  ).toEqual(points);
});

slowTest('a proof with one link per line earns points if any one line is missing', async () => {
  const model = SIZES[0]!;
  const proof = proofFor(model);
  const lines = proof.slice(1).map((it, i) => `${proof[i]} ~ ${it}`);
  const answers = lines.map((_, i) => [lines.toSpliced(i, 1).join('\n')]);
  expect(Math.min(...(await pointsFor({ model }, answers)))).toBeGreaterThan(70);
});

slowTest('a conclusion on a line of its own does not change the points for a slip', async () => {
  const model = SIZES[0]!;
  const draft = proofFor(model).toSpliced(1, 1);
  const [plain, concluded] = await pointsFor({ model }, [
    draft,
    draft.with(-1, '111\n\n000 ≈ 111'),
  ]);
  expect(plain).toBeGreaterThan(70);
  expect(plain).toBeLessThan(100);
  expect(concluded).toBe(plain);
});

test('a right proof stays open if it states other rounds, or lacks a ~', async () => {
  const proof = proofFor(SIZES[1]!);
  expect(await pointsFor({ model: { n: 4, f: 2, rounds: 1 } }, [proof, ['0000', '1111']])).toEqual([
    null,
    0,
  ]);
  const lacking = proof.toSpliced(3, 2, `${proof[3]}\n${proof[4]}`);
  expect(await pointsFor({ model: SIZES[1]! }, [lacking])).toEqual([null]);
});

test('the grade stays open if the task has no ends, or the answer too many stretches', async () => {
  const model = SIZES[0]!;
  const stretch = ['000', '000 p0@1-p1', '111'];
  expect(await pointsFor({ model, links: 5 }, [stretch])).toEqual([null]);
  const stretches = Array.from({ length: 6 }, (_, i) => i.toString(2).padStart(6, '0')).map(
    (inputs) => [inputs, `${inputs} p0@1-p1`],
  );
  const many = [5, 6].map((count) => [
    stretches
      .slice(0, count)
      .map((it) => it.join(' ~ '))
      .join('\n'),
  ]);
  expect(await pointsFor({ model: { ...model, n: 6 } }, many)).toEqual([expect.any(Number), null]);
});

test.each([
  ['none', false, false],
  ['few', true, false],
  ['all', true, true],
])(
  'with the hints "%s", only the instructor sees a proposed score',
  async (hints, isLocated, isSized) => {
    const parts = [{ name: 'a', points: 70, partial: true, model: SIZES[1], problem: 'broadcast' }];
    const files = {
      'hw.json': JSON.stringify({
        format: 'sameview/assignment',
        version: 1,
        title: 'T',
        hints,
        parts,
      }),
      'in/ada/a.chain': 'n=4 f=1 first=1\n0000 ~ 0000 p1@1-p4 ~ 1000\n',
    };
    const { data, stdout, totals, text } = await graded(files, 'grade hw.json in --feedback out');
    expect(totals).toEqual([null]);
    expect(data).toMatchObject({
      students: [{ submissions: [{ points: null, proposedPoints: 10 }] }],
    });
    expect(stdout).toContain('10 points proposed');
    const feedback = text('out/ada.md').replaceAll('\\', '');
    expect(feedback).toContain('? of 70');
    expect(feedback).not.toMatch(/\b10\b/);
    expect(feedback.includes('do not connect 0000 p1@1-p4 and the required end')).toBe(isLocated);
    expect(feedback.includes('6 missing changes')).toBe(isSized);
  },
);

test('rounding never gives a wrong answer all points', () => {
  const points = fc.integer({ min: 1, max: 100_000 }).map((it) => it / 1000);
  const share = fc.double({ min: 0.9, max: 1, maxExcluded: true, noNaN: true });
  fc.assert(
    fc.property(points, share, (all, earned) => {
      expect(shareOf(all, earned)).toBeLessThan(all);
      expect(shareOf(all, earned)).toBeCloseTo(all * earned, 1);
    }),
  );
});

test('a proof that ends a link early is scored by its worksheet’s validity', async () => {
  const { stdout: early } = await sameview('generate -n 3 -f 1 --count 15');
  const line = 'grade 7 in --edition 4 --exercises proof:n=3 --points 15 --partial';
  const { points } = await graded({ 'in/ada/answer1.chain': early }, line);
  expect(points).toEqual({ ada: [14] });
});
