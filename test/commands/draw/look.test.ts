import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const drawn = async (line: string, stdin = '') =>
  (await sameview(`draw ${line}`, { stdin })).stdout;

/** The words of an SVG, with one entry for each line. */
const linesOf = (svg: string) =>
  svg.match(/<text.*?<\/text>/g)!.map((it) => it.replace(/<.*?>/g, ''));

const SMALL = [
  'alpha_2^1 -n 4',
  'alpha_2^1 -n 4 --highlight p2',
  "'0000 p0@1-p3' '0000 p0@1-p2,p3'",
  "0000 '0000 p0!1-p2' --blank-witnesses",
  '-n 4 -f 2 --link 3',
  '-n 4 -f 2 --ends',
  '0000 0011 1111',
  'alpha_j^1 -n 4',
  'alpha_j^1 -n 4 --blank',
  '-n 4 -f 2 --strip 5..8 --value-names abort,commit',
];

slowTest.each(['-r 1', '-r 2', '-r 1 --width 345pt', '-r 2 --width 17cm'])(
  'with %s, all figures of up to four executions have the same cell',
  async (options) => {
    const sizes = new Set<string>();
    for (const line of SMALL) {
      const svg = await drawn(`${line} ${options} --format svg`);
      for (const size of svg.match(/(?<="sv-edge"[^>]* )width="\S+ height="\S+/g)!) sizes.add(size);
    }
    expect([...sizes]).toHaveLength(1);
  },
);

test('four cells of one round fill the default width', async () => {
  const line = 'alpha_j^1 -n 4 --no-caption --no-legend';
  expect(await drawn(`${line} --format svg`)).toMatch(/viewBox="0 0 (89\d|90[01]) 2\d\d"/);
  expect(await drawn(`${line} --format tikz`)).toMatch(
    /x=0.75pt.*\(0,0\) rectangle \(4(5[89]|60)/s,
  );
});

test.each([
  ...SMALL,
  '-n 3 -f 1',
  '-n 4 -f 1',
  '-n 4 -f 2 --width 17cm',
  '-n 4 -f 2 --levels --width 17cm',
])('the prose of %s has 8 points in TikZ', async (line) => {
  const scales = (await drawn(`${line} --format tikz`)).match(
    /(?<=sv (caption|note) .*scale=)[\d.]+(?=.* \{(?!end of|next goal))/g,
  );
  expect((scales ?? []).filter((it) => Number(it) < 0.8)).toEqual([]);
  expect(scales === null).toBe(line.endsWith('--blank'));
});

test('the marks of a wrong link have the same names in a figure and in text', async () => {
  const line = "'0000 p0@2:p1 ~ 0000 p0@2 ~p1 0000 p0@1-p3' -n 4 -f 2";
  const words = linesOf(await drawn(`${line} --format svg`));
  const text = await drawn(line);
  for (const entry of ['* changed', '+ reveals the change', '╞═╡ same view', '≠ notices']) {
    expect(text).toContain(entry);
    expect(words).toContain(entry.replace(/\S+ /, ''));
  }
});

test('a question keeps the note on undrawn messages for as long as it has a legend', async () => {
  expect(await drawn('alpha_j^1 -n 4 --blank-witnesses --no-caption')).toContain('no others');
});

test('with uniform agreement, a faulty witness has a band, and no crash is noted', async () => {
  const text = await drawn('-n 2 -f 1 --uniform --failures general-omission --no-legend');
  expect(text.match(/╞/g)).toHaveLength(text.match(/~p\d/g)!.length);
  expect(text).not.toMatch(/crash/);
});

test('a large link is zoomed in no further than its caption allows', async () => {
  const start = `${'0'.repeat(12)} p1@2:p2 p2@3:p3 p3@4:p4 p4@5:p5`;
  const text = await drawn(
    `'${start} p0@1 ~p9 ${start} p0@1:p1' -n 12 -f 9 --link 1 --format mermaid`,
  );
  for (const message of ['p1->>p2', 'p4->>p5', 'p5->>p9'])
    expect(text).toContain(`${message}: reveals the change`);
  expect(text).toContain('5 of 12 processes');
});

test('a long value is shown by its initial only if the legend can explain that', async () => {
  const inputsWith = async (options: string) =>
    linesOf(await drawn(`011 --format svg --value-names ${options}`));
  expect(await inputsWith('abort,commit')).toEqual(expect.arrayContaining(['c', 'input commit']));
  expect(await inputsWith('abort,commit --no-legend')).toContain('commit');
  expect(await inputsWith('abort,accept')).toContain('accept');
});

test('a comment takes at most three lines above its cell', async () => {
  const comment = 'p0 does not know that its messenger was caught on the way';
  const lines = linesOf(await drawn(`'00 # ${comment}' 01 10 11 00 --format svg`));
  expect(lines.filter((it) => it.length > 2 && comment.includes(it))).toHaveLength(3);
});

slowTest('a name with failures is mathematics on each of its lines', async () => {
  const tikz = await drawn('examples/slides/two-crashes.chain --levels --format tikz');
  expect(tikz).toContain('$p_{2}$@2:$p_{1}$..');
  expect(tikz).not.toMatch(/p\d@/);
});

test('an unnamed execution does not get a letter that the author uses', async () => {
  const file = 'sameview/chain 1\nn=3 f=1\n010 # $\\gamma_1$\n~ 010 p0@1-p1\n';
  expect(await drawn('-', file)).toMatch(/γ_1 +~p2 +δ_1/);
});

test('a blank for a witness is a box', async () => {
  const boxes = async (option: string) =>
    (await drawn(`alpha_j^1 -n 4 --format tikz ${option}`)).match(/path\[sv value box/g)!.length;
  expect((await boxes('--blank-witnesses')) - (await boxes(''))).toBe(3);
});

/** The text of each slide in the ratio 4:3. */
async function slidesOf(line: string) {
  const [narrow] = (await drawn(`${line} --format beamer`)).split('\\else % 16:9');
  const lines = narrow!
    .split('\\only<')
    .slice(1)
    .map((it) => it.match(/(?<=sameviewtext.*?\}\{).*(?=\}% sv (caption|name))/g)!);
  return lines.map((it) => it.join(' '));
}

slowTest(
  'the slides of a chain have the assumption, each reason, and the contradiction',
  async () => {
    const slides = await slidesOf('-n 3 -f 1');
    expect(slides[0]).toContain('Suppose that');
    expect(slides.filter((it) => /Link \d.*has the same view in both/.test(it))).toHaveLength(15);
    expect(slides.at(-1)).toMatch(/contradiction.*so no algorithm/);
  },
);

slowTest.each([
  '-n 3 -f 1',
  '-n 4 -f 2',
  '-n 5 -f 3',
  'examples/slides/two-crashes.chain --levels',
])('no slide of %s is a wall of text', async (line) => {
  // The words include the titles and decisions in a slide's diagram.
  for (const slide of await slidesOf(line)) expect(slide.split(' ').length, slide).toBeLessThan(95);
});

test.each([
  ['', 'p1 crashes in round 1 after reaching p0.'],
  ['--highlight p2', 'p2 has input 0. In round 1, it hears from p0 and p3, but not from p1.'],
])(
  'an execution with the options "%s" has a caption, unless it is a question',
  async (options, caption) => {
    const line = `alpha_2^1 -n 4 ${options} --format svg`;
    expect(linesOf(await drawn(line))).toContain(caption);
    for (const option of ['--no-marks', '--no-caption', '--no-labels'])
      expect(linesOf(await drawn(`${line} ${option}`))).not.toContain(caption);
  },
);

test.each([40, 80])('in %i columns, a wrong link is marked in both of its cells', async (width) => {
  const text = await drawn(
    `'0000 p0@2:p1 ~ 0000 p0@2 ~p1 0000 p0@1-p3' -n 4 -f 2 --width ${width}`,
  );
  expect(text).toMatch(/▲\+.*≠.*▲\+/);
  expect(text.match(/▲\+/g)).toHaveLength(2);
  expect(text).toMatch(/^p3.*▼\*.*ø\*/m);
});
