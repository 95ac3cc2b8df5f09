import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { ROOT } from '../folder.js';

const page = readFileSync(`${ROOT}docs/statements.md`, 'utf8');

test.each([
  [
    ['α_j^i ~ α_{j+1}^i'],
    /^unfinished: every statement holds.*1 link from 0000 to 0000 p0@1-p3.* 12 instances/s,
  ],
  [['α_j^i ~ α_{j+1}^i', 'α_3^i ≈ α^i'], /^unfinished: every statement holds.*3 links/s],
  [['α_j^i ≈ α_{j+1}^i', 'α_3^i ≈ α^i'], /^unfinished: every statement holds.*3 links/s],
  [['α^i ≈ α_j^i', 'α_3^i ≈ α^i'], /^unfinished: every step holds/],
  [['α^i ≈ α^{i+1}'], /^unfinished: every step holds.* 1 gap/],
  [['α^i ≈ α^{i+1}', 'α^0 ≈ α^n'], /^unfinished: every step holds.* 1 gap/],
  [['α_0^i ~ … ~ α_3^i'], /^unfinished: every statement holds.*3 links/s],
  [['α^0 ~ … ~ α^n'], /^unfinished: every step holds.* 1 gap/],
])('the example %j means what the reference says', async (statements, expected) => {
  for (const it of statements) expect(page).toContain(`\`${it}\``);
  const { stdout } = await sameview('check - -n 4 -f 1 --why', { stdin: statements.join('\n') });
  expect(stdout).toMatch(expected);
});
