import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';

test.each([
  ['worksheet --format exam -o a.pdf', 'use the extension .tex'],
  ['worksheet --format markdown -o a.PDF', 'use the extension .md'],
  ['draw 000 --format svg -o a.png', 'use the extension .svg'],
  ['draw 000 --format png -o a.pdf', 'use the extension .png'],
  ['generate -n 3 -f 1 --format json -o a.pdf', 'use the extension .json'],
  ['graph -n 3 -f 1 --export dot -o a.png', 'use the extension .dot'],
  ['graph -n 3 -f 1 --json -o a.png', 'extension'],
  ['check -n 3 -f 1 --result a.pdf', 'use the extension .json'],
  ['solve -n 3 -f 1 -r 1 --chain a.pdf', 'use another extension'],
])('%s is a usage error, and writes nothing', async (line, hint) => {
  const { exit, stderr, written } = await sameview(line, { files: {} });
  expect(stderr).toContain(hint);
  expect(exit).toBe(2);
  expect(written).toEqual({});
});
