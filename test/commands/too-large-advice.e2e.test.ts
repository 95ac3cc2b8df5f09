import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

const SMALL = [
  'draw 0000 -f 2',
  'draw -n 4 -f 2 --link 3',
  'graph -n 3 -f 1',
  'replicate duel',
].flatMap((line) =>
  ['tikz --width 2cm', 'tikz --width 2cm --scale 0.9', 'svg --width 60', 'tikz --scale 0.4'].map(
    (it) => `${line} --format ${it}`,
  ),
);

/** A command line in which the first options that a message names replace those given. */
function advised(line: string, message: string): string {
  const [advice = ''] = /(?: --[a-z]+ [\w.]+)+/.exec(message.replace(/because of \S+/, '')) ?? [];
  return (
    line.replace(/ (--[a-z]+) \S+/g, (all, name) => (advice.includes(name) ? '' : all)) + advice
  );
}

test.each(SMALL)('%s names options that make its text legible', async (line) => {
  const { stderr } = await sameview(line);
  expect(stderr).toContain('smallest text');
  expect(await sameview(advised(line, stderr))).toMatchObject({
    exit: 0,
    stderr: expect.not.stringContaining('smallest text'),
  });
});

function runWith(messages: number): string {
  const events = (sign: string) => Array.from({ length: messages }, (_, i) => `m${i}${sign}`);
  return `p0: [] ${events('!').join(' ')}\np1: [] ${events('?').join(' ')}\n`;
}

test.each([
  'draw -n 8 -f 6 --strip 0..100000 --format svg',
  'draw -n 12 -f 6 --strip 0..4000 --format svg',
  'draw -n 4 -f 2 --format svg --animate',
  'recover - --format svg',
])('%s is too large, and names options that work', async (line) => {
  const world = line.startsWith('recover') ? { stdin: runWith(1501) } : {};
  const { stderr } = await sameview(line, world);
  expect(stderr).toContain('picture.too-large');
  expect((await sameview(advised(line, stderr), world)).exit).toBe(0);
});
