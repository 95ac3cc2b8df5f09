import { expect, test } from 'vitest';
import { sameview } from '../cli/sameview.js';

const levels = async (line: string, stdin = '') =>
  (await sameview(`draw --levels ${line}`, { stdin })).stdout;

test.each(['-n 4 -f 2', '-n 5 -f 3', '-n 7 -f 2 --link 400', '-n 5 -f 2 --strategy short'])(
  '%s: each row is a true sketch of the ≈ that the row above opens',
  async (line) => {
    const rows = (await levels(line))
      .split('\n\n')
      .filter((it) => it.startsWith('Level'))
      .map((it) => it.match(/^ {2}.*/gm)!);
    const execution = (text: string) => text.slice(6).replace(/#.*/, '').trim();
    expect(rows.length).toBeGreaterThan(1);
    for (const [i, row] of rows.entries()) {
      const { stdout } = await sameview(`check - ${line.slice(0, 9)}`, { stdin: row.join('\n') });
      expect(stdout).toMatch(/^(sketch|accepted)/m);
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

test.each([
  ['-n 4 -f 2 --value-names retreat,attack', 5],
  ['-n 5 -f 3', 7],
])('%s fits an A4 page with margins, or %d slides', async (line, slides) => {
  const [, width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(await levels(`${line} --format svg`))!;
  const millimetres = (pixels: string) => (Number(pixels) * 25.4) / 96;
  expect(millimetres(width!)).toBeLessThan(210 - 30);
  expect(millimetres(height!)).toBeLessThan(297 - 30);
  const beamer = await levels(`${line} --format beamer --width 12cm`);
  expect(beamer.match(/\\only</g)).toHaveLength(slides);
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
