import fc from 'fast-check';
import { expect, test } from 'vitest';
import { LemmaDraft } from '../../../src/proof/fix/lemmas/draft.js';
import { slipsOn } from '../../../src/proof/fix/lemmas/edits.js';
import { formsHint, syntaxFixes } from '../../../src/proof/fix/lemmas/forms.js';
import { editedLines } from '../../../src/support/input/fix.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

/** The hint for a line below a lemma's header, and the line after each possible fix. */
function adviceFor(line: string): { hint: string; fixed: readonly string[] } {
  const draft = new LemmaDraft(['lemma kill(p) from round r:', `  ${line}`]);
  const row = draft.rowAt(2)!;
  const fixed = row.tokens
    .flatMap(({ column }) => syntaxFixes(draft, row, column, slipsOn(draft, row)))
    .map(({ edits }) => editedLines(draft.lines, edits)[1]!);
  return { hint: formsHint(draft, row) ?? '', fixed };
}

test.each([
  ['kill(q, r+1)', 'kill(q) from round r+1'],
  ['kill(i, 1)', 'kill(i) from round 1'],
  ['kill(q; m) in round r', 'kill(q; m) from round r'],
  ['lemma dropone(p, q) in round k:', 'lemma dropone(p, q) from round k:'],
  ['lemma mute(p, k):', 'lemma mute(p) from round k:'],
  ['from: p is silent in round r+1', 'from: p is silent from round r+1'],
  ['if r < f then', 'if r < f:'],
  ['flip input of i', 'i proposes 1'],
])('the hint for "%s" shows "%s"', (line, corrected) => {
  expect(adviceFor(line).hint).toContain(`"${corrected}"`);
});

test('a line that fits no form gets the grammar and the page of the manual', () => {
  expect(adviceFor('remove p->q in rounds r to 3').hint).toMatch(
    /"remove NAME->WHOM in round SUM" .*docs\/statements\.md/,
  );
});

test.each(['for each round j:', 'for k in 1..f:', 'for k from rounds down to 1:', 'while k < f:'])(
  '"%s" is told to use induction, and gets no fix',
  async (line) => {
    const stdin = `sameview/proof 1\nn=4 f=2\ntheorem:\n  ${line}\n    do nothing\n`;
    const { stdout } = await sameview('check -', { stdin });
    expect(stdout).toMatch(/no loop over rounds.*itself from round k\+1/s);
    expect(adviceFor(line).fixed).toEqual([]);
  },
);

test('a later unreadable line is listed with its form, or as prose that needs a #', async () => {
  const stdin = 'sameview/proof 1\nn=4 f=2\nBy induction\ntheorem:\n  drop p->q in round 1\n';
  const { stdout } = await sameview('check -', { stdin });
  expect(stdout).toContain('start it with # if it is a comment');
  expect(stdout).toMatch(/:5:\d+: .*"remove p->q in round 1" removes one message/);
});

slowTest('a corrected line keeps every name and number', () => {
  const terms = ['p', 'q', 'p_i', 'victim', 'kill', 'r', 'r+1', 'k-1', 'f', '0', '2'];
  const start = fc.constantFrom('kill (', 'lemma kill (', 'undo', 'remove', 'if', 'to:', 'for');
  const glue = fc.constantFrom(',', ')', '->', ';', '<', 'in round', 'proposes', 'reaches', ':');
  const pairs = fc.array(fc.tuple(fc.constantFrom(...terms), glue), { maxLength: 4 });
  const termsIn = (line: string): string[] =>
    line.split(/->|[^\w+-]/).filter((word) => terms.includes(word));
  fc.assert(
    fc.property(start, pairs, (first, rest) => {
      const line = [first, ...rest.flat()].join(' ');
      const { hint, fixed } = adviceFor(line);
      const shown = hint.includes('of the form') ? [] : (hint.match(/(?<=^|, and )"[^"]+"/g) ?? []);
      for (const corrected of [...shown, ...fixed])
        expect(termsIn(corrected)).toEqual(expect.arrayContaining(termsIn(line)));
    }),
  );
});
