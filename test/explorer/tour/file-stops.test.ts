import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { shownPart } from '../../../src/explorer/rows/proof-row.js';
import type { TourStop } from '../../../src/explorer/tour/stop.js';
import { isSame } from '../../../src/model/notation/same-execution.js';
import { levelAction } from '../../../src/proof/levels/level-words.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { stopsOf, written } from './subjects.js';

const TWO_CRASHES = readFileSync('examples/slides/two-crashes.chain', 'utf8');
const SKETCH = 'n=4 f=1\nα^i ≈ α_{n-1}^i\nβ_{n-1}^i ≈ α^{i+1}\nα_{n-1}^i ~ β_{n-1}^i\n';
const LINKS = 'α_j^i ~ α_{j+1}^i\nα_{n-1}^i ~ β_{n-1}^i\n';
const EQUATION = `n=3 f=1\n${LINKS}β_j^i ~ β_{j+1}^i\nα_0^i = α^i\n`;

const statementsOf = async (text: string) => stopsOf(await written(text)).filter((it) => it.entry);
const signsOf = ({ row }: TourStop) => Array.from({ length: row!.size }, (_, i) => row!.sign(i));

slowTest.each([TWO_CRASHES, SKETCH, EQUATION])(
  'a file’s tour has the headings, comments and steps of draw --levels (%#)',
  async (stdin) => {
    const { stdout } = await sameview('draw - --levels --format text --width 500', { stdin });
    const drawn = stdout.split('\n\n').filter((it) => it.startsWith('Statement'));
    const stops = await statementsOf(stdin);
    expect(stops).toHaveLength(drawn.length);
    for (const [i, stop] of stops.entries()) {
      const [heading, explanation, ...lines] = drawn[i]!.trim().split('\n');
      const rest = lines.filter((it) => /^ {2}.{3} \d{3}/.test(it));
      expect(heading!.replace(/ \((?:uses .*|no failures)\)$/, '')).toBe(stop.title);
      expect(stop.text![0]![1].slice(0, 20)).toBe(explanation!.slice(0, 20));
      expect(rest).toHaveLength(stop.row!.size + 1);
      for (const [j, { words }] of signsOf(stop).entries()) expect(rest[j + 1]).toContain(words);
    }
  },
);

slowTest('a statement defines its names, and shows the process that it silences', async () => {
  const [first, second, third] = await statementsOf(TWO_CRASHES);
  const starts = ({ definitions }: TourStop) => definitions!.map((it) => it.slice(0, 3));
  expect([starts(first!), starts(second!)]).toEqual([
    ['C_m', 'D_{', 'The'],
    ['C_m', 'E_{'],
  ]);
  expect(signsOf(third!).at(-1)!.words).toBe('silence p2 from round 2');
});

slowTest.each([TWO_CRASHES, SKETCH])(
  'a sign opens a part that has both its ends (%#)',
  async (text) => {
    let opened = 0;
    for (const stop of await statementsOf(text))
      for (const [i, { opens }] of signsOf(stop).entries()) {
        if (opens === undefined) continue;
        const inside = Array.from(
          { length: Number(opens.links) },
          (_, j) => opens.link(opens.from + BigInt(j + 1)).last,
        );
        for (const { execution } of [stop.row!.execution(i), stop.row!.execution(i + 1)])
          expect(
            [opens.first, ...inside].some((it) => isSame(it, execution, opens.chain.model.rounds)),
          ).toBe(true);
        opened++;
      }
    expect(opened).toBeGreaterThan(2);
  },
);

slowTest('a proof ends with its contradiction, and a sketch does not', async () => {
  const [proof, sketch] = [stopsOf(await written(TWO_CRASHES)), stopsOf(await written(SKETCH))];
  expect(proof.at(-1)).toMatchObject({ kind: 'contradiction', title: 'The verdict' });
  expect(proof.at(-1)!.text![0]![0]).toBe('Accepted');
  expect(sketch.at(-1)!.text![0]![0]).toBe('Unfinished');
  expect(signsOf(sketch[1]!)).toMatchObject([{ isGap: true }]);
  expect(sketch[1]!.entry!.words).toBe('Statement 1 (gap)');
});

slowTest('a long statement keeps both ends, and its steps add up', async () => {
  const [stop] = await statementsOf(
    'n=40 f=1\nα_j^i ~ α_{j+1}^i\nα_{n-1}^i ~ β_{n-1}^i\nβ_j^i ~ β_{j+1}^i',
  );
  const { signs, executions } = shownPart(stop!.row!);
  expect(signs.reduce((sum, it) => sum + Number(/^(\d+) more/.exec(it.words)?.[1] ?? 1), 0)).toBe(
    39,
  );
  expect(signs.filter((it) => it.opens === undefined)).toEqual([]);
  expect(executions.at(-1)!.name).toMatch(/^α_\{?39/);
});

test.each([
  ['000 p0@1- ~ 000 p0@2', 'change nothing'],
  ['000 ≈ 111 p0@1', 'link 1'],
])('the only link of %s is described as "%s"', async (chain, words) => {
  const [, stop] = stopsOf(await written(`n=3 f=1 rounds=2\n${chain}\n`));
  expect(levelAction(stop!.level, {})).toBe(words);
});

test('the tour of a plain chain visits its outermost parts', async () => {
  const tour = stopsOf(await written('n=3 f=1\n000\n~ 000 p0@1-p2\n~ 000 p0@1\n'));
  expect(tour.map((it) => it.kind)).toEqual(['goal', 'part', 'part', 'verdict']);
});

test.each([40, 41])('the tour of a file with %d parts says if it skips any', async (n) => {
  const steps = Array.from({ length: n }, (_, i) => `≈ α^${i + 1}\n`).join('');
  const parts = stopsOf(await written(`n=${n} f=1\nα^0\n${steps}`)).slice(1, -1);
  expect([parts.length, parts.at(-1)!.next?.includes('skips') ?? false]).toEqual([40, n > 40]);
});

const ONE_LINE = 'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}';

slowTest.each([3, 4, 7, 12, 13, 30])(
  'the one-line proof for n=%d shows its change of input',
  async (n) => {
    const [stop] = await statementsOf(`n=${n} f=1\n${ONE_LINE}\n`);
    const changes = shownPart(stop!.row!).signs.filter((it) => it.words.endsWith('input'));
    expect(changes).toMatchObject([{ isLink: true }]);
  },
);

test.each([
  ['f=1', 'because p_i crashes'],
  ['f=1 first=1', 'because p_{i+1} crashes'],
  ['f=3 rounds=1 failures=message-loss', 'miss p_i’s round-1 message.'],
])('with %s, the tour defines α and β', async (model, words) => {
  const [goal, stop] = stopsOf(await written(`n=4 ${model}\n${ONE_LINE}\n`));
  expect(goal!.definitions![0]).toContain('In α^i');
  for (const it of ['In α^i', 'In α_j^i', 'β_j^i is', words])
    expect(stop!.definitions![0]).toContain(it);
});

slowTest.each([4, 5])(
  'with n=%d, something changes in each shown instance of a series',
  async (n) => {
    const stops = await statementsOf(TWO_CRASHES.replace('n=4', `n=${n}`));
    for (const { row, level, text } of stops.slice(0, 2)) {
      for (let i = 0; i < row!.size; i++) {
        const [before, after] = [i, i + 1].map((j) => row!.execution(j).execution);
        const comparison = compare(level.chain.model, before!, after!);
        expect(linkReason(comparison).changes).toHaveLength(1);
        expect(comparison.witnesses).toContain(row!.sign(i).witness);
      }
      expect(text![0]![1].split('skips')[1]!.match(/=/g)).toHaveLength(n - row!.size);
    }
  },
);

test.each([
  ['', true],
  ['α^i := 0^{n-i} 1^i', false],
])('with the definition "%s", the goal gives the textbook’s α^i: %s', async (line, isGiven) => {
  const [goal] = stopsOf(await written(`n=3 f=1\n${line}\nα^i ≈ α^{i+1}\n`));
  expect(goal!.definitions!.join().includes('the first i inputs')).toBe(isGiven);
});
