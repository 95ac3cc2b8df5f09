import { expect, test } from 'vitest';
import { printedScreen } from '../../../src/explorer/terminal/screen.js';
import { firstState } from '../../../src/explorer/terminal/state.js';
import { PLAIN } from '../../../src/report/style.js';
import { written } from '../tour/subjects.js';

test.each([
  ['a witness that is too large', 'n=3 f=1\n000\n~p3 000 p0@1-p2', '≁p3', /~p1| {2}witness:/],
  ['too many crashes', 'n=3 f=1\n000\n~ 000 p0@1 p1@1', '4 │ ~ 000 p0@1 p1@1', /~p|link 1/],
  ['a false equation', 'n=3 f=1\n000\n= 100', '4 │ = 100', /~p|link 1/],
  ['an error after a gap', 'n=3 f=1\n000\n≈ 100\n~ 100 p0@1 p1@1', '5 │ ~ 100', /α\^1 ~|link 1/],
  ['a false gap', 'n=3 f=1 rounds=2\n000\n≈ 111', 'α^0 ≈ α^3', /α\^0 ~/],
])('for %s, the screen shows what the file says', async (_, chain, shown, invented) => {
  const subject = await written(`sameview/chain 1\n${chain}\n`);
  const screen = printedScreen(firstState(subject), 80, PLAIN);
  expect(screen).toContain(shown);
  expect(screen).not.toMatch(invented);
});
