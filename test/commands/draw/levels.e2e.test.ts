import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const levels = async (line: string, stdin = '') =>
  (await sameview(`draw --levels ${line}`, { stdin })).stdout;

test.each(['-n 4 -f 2', '-n 5 -f 3', '-n 7 -f 2 --link 400', '-n 5 -f 2 --strategy short'])(
  '%s: each row is a true sketch of the ≈ that the row above opens',
  async (line) => {
    const rows = (await levels(line))
      .split('\n\n')
      .filter((it) => it.startsWith('Level'))
      .map((it) => it.match(/^ {2}.{3} \d{4}.*/gm)!);
    const execution = (text: string) => text.slice(6).replace(/#.*/, '').trim();
    expect(rows.length).toBeGreaterThan(1);
    for (const [i, row] of rows.entries()) {
      const { stdout } = await sameview(`check - ${line.slice(0, 9)}`, { stdin: row.join('\n') });
      expect(stdout).toMatch(/^(unfinished|accepted)/m);
      const next = rows[i + 1];
      const opened = row.findIndex((it) => it.endsWith('(opened below)'));
      if (next)
        expect([next[0]!, next.at(-1)!].map(execution)).toEqual(
          row.slice(opened - 1, opened + 1).map(execution),
        );
    }
  },
);

test('a chain file, a proof and a one-line sketch give the same levels as -n and -f', async () => {
  const headings = (text: string) => text.match(/^Level .*/gm);
  const expected = headings(await levels('-n 4 -f 2'));
  expect(expected).toHaveLength(5);
  const files = [
    (await sameview('generate -n 4 -f 2')).stdout,
    (await sameview('generate -n 4 -f 2 --format proof')).stdout,
    'sameview/chain 3\nn=4 f=2\nα^0 ≈ α^4\n',
  ];
  for (const file of files) expect(headings(await levels('-', file))).toEqual(expected);
});

/** The size in points of the smallest text in TikZ, which is scaled from ten points. */
function smallestText(tikz: string): number {
  return Math.min(
    ...[...tikz.matchAll(/(?:\\node.*?scale=|\\sameviewtext\(.*?\).\{)([\d.]+)/g)].map(
      (it) => 10 * Number(it[1]),
    ),
  );
}

const SIZES = ['-n 4 -f 1', '-n 4 -f 2 --value-names retreat,attack', '-n 5 -f 3'];

test.each(SIZES)('%s fits an A4 page with margins, with no text under 7 pt', async (line) => {
  const svg = await levels(`${line} --format svg --width 17cm`);
  const [, width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(svg)!;
  const millimetres = (pixels: string) => (Number(pixels) * 25.4) / 96;
  expect(millimetres(width!)).toBeLessThan(210 - 30);
  expect(millimetres(height!)).toBeLessThan(297 - 30);
  const sizes = [...svg.matchAll(/<text [^>]*font-size="([\d.]+)"/g)].map((it) => Number(it[1]));
  expect(sizes.length).toBeGreaterThan(0);
  expect(0.75 * Math.min(...sizes)).toBeGreaterThanOrEqual(7);
  const tikz = await levels(`${line} --format tikz --width 17cm --standalone`);
  expect(smallestText(tikz)).toBeGreaterThanOrEqual(7);
  expect(tikz.match(/\\begin\{tikzpicture/g)).toHaveLength(1);
});

test.each(SIZES)('the slides for %s fill the frame, with no text under 8 pt', async (line) => {
  const beamer = await levels(`${line} --format beamer`);
  expect(smallestText(beamer)).toBeGreaterThanOrEqual(8);
  const overlays = beamer.split('\\only<').filter((it) => it.includes('Level'));
  expect(overlays.length).toBeGreaterThan(2);
  for (const overlay of overlays) {
    // A slide is 205 points high, and its coordinates count from the bottom.
    const ys = [...overlay.matchAll(/text\([\d.]+,([\d.]+)\)/g)].map((it) => Number(it[1]));
    expect(Math.min(...ys)).toBeLessThan(0.2 * 205);
  }
});

const SKETCH = `sameview/chain 3
n=4 f=2
0000 # Start
≈ 0000 p0@1 # Silent from the very beginning of the first round onwards
~ 1000 p0@1 # Flipped
≈ 1111 # Finish
`;

test.each(['text', 'svg', 'tikz', 'beamer', 'mermaid'])(
  'as %s, the levels of a sketch keep the author’s labels, and say that it is a sketch',
  async (format) => {
    const drawn = (await levels(`- --format ${format}`, SKETCH)).replace(/accTitle.*/, '');
    for (const word of ['Start', 'Silent', 'onwards', 'Flipped', 'Finish', 'sketch'])
      expect(drawn).toContain(word);
  },
);

const FLIP = '0000 p0@1 ~WITNESS 1000 p0@1';

test.each([
  ['a chain', FLIP],
  ['a sketch', `0000 ≈ ${FLIP} ≈ 1111`],
  ['statements', `α_j^i ~ α_{j+1}^i\nβ_j^i ~ β_{j+1}^i\n${FLIP}\nα_3^i ~ β_3^i for i > 0`],
])('the levels of %s show the witness that the author chose', async (_, text) => {
  for (const witness of ['p1', 'p2', 'p3']) {
    const drawn = await levels('-', `n=4 f=1\n${text.replace('WITNESS', witness)}\n`);
    expect(/^ {2}~(p\d) 1000 p0@1(?: |$)/m.exec(drawn)?.[1]).toBe(witness);
  }
});

test('only the first row shows the forced decisions', async () => {
  const rows = (await levels('-n 4 -f 2 --format mermaid')).split('subgraph').slice(1);
  expect(rows.map((it) => it.match(/decides 0/g)?.length ?? 0)).toEqual([5, 0, 0, 0, 0]);
  expect(await levels('-n 4 -f 2 --format svg')).toContain('decides 0, but validity');
  expect(await levels('-n 4 -f 2 --format svg --no-decisions')).not.toContain('decides 0');
});

test('by default, fewer messages are drawn, and a note says so', async () => {
  const arrowheads = (tikz: string) => tikz.match(/-- cycle/g)!.length;
  const chosen = await levels('-n 4 -f 2 --format tikz');
  const all = await levels('-n 4 -f 2 --format tikz --messages all');
  expect(arrowheads(chosen)).toBeLessThan(arrowheads(all) / 2);
  expect(chosen).toContain('Undrawn');
  expect(all).not.toContain('Undrawn');
});

test.each([
  ['-n 4 -f 2 --link 149', 'there is no link 149'],
  ['-n 40 -f 2', 'picture.too-large'],
  ['000 111', '--levels requires a chain'],
  ['alpha^1 -n 3', '--levels'],
  ['-', 'link.no-witness'],
])('%s is refused', async (line, message) => {
  const stdin = 'sameview/chain 1\nn=3 f=1\n000\n~ 111\n';
  const { exit, stderr } = await sameview(`draw --levels ${line}`, { stdin });
  expect([exit, stderr]).toEqual([
    message.includes('too-large') ? 3 : 2,
    expect.stringContaining(message),
  ]);
});

test('the ASCII form needs no escapes', async () => {
  expect(await levels('-n 4 -f 2 --format ascii')).toMatch(/^(?!.*<U\+).*change p1's input/s);
});

test.each(['p2', 'p3'])('a statement’s own row shows its witness %s', async (witness) => {
  const flips = `α_3^i ~${witness} β_3^i for i < 2\nα_3^i ~ β_3^i for i ≥ 2`;
  const drawn = await levels('-', `n=4 f=1\n${flips}\nα_j^i ~ α_{j+1}^i\nβ_j^i ~ β_{j+1}^i\n`);
  expect(/^Statement 1\b.*?^ {2}~(p\d) /ms.exec(drawn)?.[1]).toBe(witness);
});
