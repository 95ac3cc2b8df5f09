import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { TableCell } from '../../../src/draw/table/table.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { levelsPicture } from '../../../src/report/figure-content/table/levels-picture.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const messagesIn = ({ diagram }: TableCell): readonly string[] =>
  diagram.arrows.map(({ from, to }) => `${from.row} ${to.row} ${from.column}`);

test.each([undefined, 'silenced'] as const)(
  'with the messages %s, no level hides one that a level above draws for the same execution',
  (messages) => {
    const whole = new ProofLevel(textbook({ n: 4, f: 2, rounds: 2 }));
    for (const link of [whole.deepest, whole.link(1n), whole.link(20n), whole.link(100n)]) {
      const above = new Map<string, readonly string[]>();
      for (const cell of levelsPicture(link, { messages }).rows.flatMap((it) => it.cells)) {
        const drawn = messagesIn(cell);
        expect(drawn).toEqual(expect.arrayContaining([...(above.get(cell.notation) ?? [])]));
        above.set(cell.notation, drawn);
      }
    }
  },
);

const GENERAL = readFileSync('examples/slides/general.chain', 'utf8');

const drawn = async (options: string, stdin = GENERAL): Promise<string> =>
  (await sameview(`draw - ${options}`, { stdin })).stdout;

slowTest.each(['', '--link 3', '--format beamer', '--animate --format svg'])(
  'titles in i and j come with their values, with the options "%s"',
  async (options) => {
    expect((await drawn(options)).replaceAll('$', '')).toMatch(/shown for n=5, i=2 and j=2/i);
  },
);

test('the levels give the values of the titles that they show', async () => {
  expect(await drawn('--levels --width 900')).toContain('shown for n=5');
});

test('no values are given if the rows have names, or if none fit all titles', async () => {
  expect(await drawn('')).toMatch(/shown for/i);
  expect(await drawn('--process-names a,b,c,d,e')).not.toMatch(/shown for/i);
  expect(await drawn('', GENERAL.replace('α_{j+1}^i', 'α_{j+2}^i'))).not.toMatch(/shown for/i);
});
