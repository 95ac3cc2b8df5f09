import { stripVTControlCharacters } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { wrapProse } from '../../src/report/wrap-prose.js';
import { sameview } from '../app/cli/sameview.js';
import { law } from '../law.js';

const RED = (text: string) => `\x1b[31m${text}\x1b[39m`;
const plain = (text: string) => text.replaceAll('\x1b[31m', '').replaceAll('\x1b[39m', '');
const WORDS = ['the', 'witness', 'p1', 'α_1^0', 'indistinguishable,', RED('has no'), '(1)'];

law([fc.array(fc.constantFrom(...WORDS), { maxLength: 60 }), fc.integer({ min: 24, max: 100 })])(
  'a sentence keeps its words and colours, and each line is full but fits',
  (words, width) => {
    const line = ['  hint: add the missing link', ...words].join(' ');
    const wrapped = wrapProse(line, width);
    expect(wrapped.replaceAll('\n    ', ' ')).toBe(line);
    const lines = plain(wrapped).split('\n');
    for (const [i, own] of lines.entries()) {
      expect(own.length).toBeLessThanOrEqual(width);
      const next = lines[i + 1]?.trim().split(' ')[0];
      if (next) expect(`${own} ${next}`.length).toBeGreaterThan(width);
    }
  },
);

test.each([
  ['a command', 'to find the links, run: ', "sameview generate -n 3 -f 1 --between '110 p1@1' 010"],
  ['a quoted command', 'to see the links, run ', '"sameview expand proof.chain --from 3"'],
  ['a location', '', 'my own first proof of the bound.chain:3:1:'],
  ['an argument', 'the figure was written to ', 'my own figures/the first one.svg'],
])('%s is never split', (_, before, whole) => {
  const after = whole.startsWith('sameview') ? '' : ' and there is more to say';
  const wrapped = wrapProse(before + whole + after, 30, ['my own figures/the first one.svg']);
  expect(wrapped).toContain(whole);
  expect(wrapped).toContain('\n');
});

test.each([
  '  3 │ 000 ~ 000 p0@1-p2 # this is a comment of the author in a source excerpt',
  'p0 1  ──●───▲───▲───▲────── and some words next to it',
  '0000 p0@1:p1 ~p1 0000 p0@1:p2 ~p2 0000 p0@1:p3 ~p3 0000 p0@1',
])('%j stays one line', (line) => {
  expect(wrapProse(line, 30)).toBe(line);
});

test('an item of a tree wraps below its own text', () => {
  expect(wrapProse('    └ silence p0, or the others would see it', 30)).toBe(
    '    └ silence p0, or the\n      others would see it',
  );
});

test("a table's last column wraps within itself", () => {
  expect(wrapProse('  p3  differs  receives the message only in the second', 40)).toBe(
    '  p3  differs  receives the message only\n               in the second',
  );
});

test('a verdict is wrapped in a terminal, but not in a pipe', async () => {
  const longest = async (stdoutIsTerminal: boolean) => {
    const { stdout } = await sameview("check 'α^0 ≈ α^n' -n 4 -f 1", { stdoutIsTerminal });
    return Math.max(
      ...stripVTControlCharacters(stdout)
        .split('\n')
        .map((it) => it.length),
    );
  };
  expect(await longest(true)).toBeLessThanOrEqual(80);
  expect(await longest(false)).toBeGreaterThan(80);
});
