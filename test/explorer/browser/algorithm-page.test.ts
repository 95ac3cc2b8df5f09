import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sharedFolder } from '../../folder.js';
import { sharedChromium } from './chromium.js';

const chromium = sharedChromium();
const folder = sharedFolder();

test('a reader changes a run of a module, finds a failure, and passes it on', async () => {
  const name = '</script><!--<script><b>ring';
  writeFileSync(
    `${folder}/mine.ts`,
    `import ring from '${process.cwd()}/test/refute/literature/ring.cjs';
    import assert from 'node:assert/strict';
    assert.equal(ring.rounds(3), 2);
    export default { ...ring, name: '${name}' as string };`,
  );
  const visit = await chromium.visit(
    await chromium.write(`explore --algorithm ${folder}/mine.ts -n 3 -f 1`),
  );
  const { page } = visit;
  await visit.sees('This execution satisfies');
  expect(await visit.text('h1')).toBe(name);
  expect(await visit.count('[data-handle]')).toBe(3 + 6);
  await page.locator('[data-handle="011"]').press('Enter');
  await visit.sees('crashed in round 1');
  await visit.click('Crash p1');
  await visit.sees('Not possible');
  await visit.click('Find a counterexample from here');
  await visit.sees('No execution that matches this one up to round 1 fails');
  await visit.click('p0 reaches p1');
  await visit.click('Find a counterexample from here');
  await visit.sees("p2 decides 1 because p0's 0 never reached it: p1 crashed in round 2");
  expect(await visit.violations()).toEqual([]);
  const { text } = await visit.saved('Save this execution');
  for (const address of [page.url(), chromium.save(text)]) {
    const again = await chromium.visit(address);
    await again.page.getByText('Violates agreement').waitFor();
  }
});
