import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { sharedFolder } from '../../folder.js';
import { Chromium } from './chromium.js';

const chromium = new Chromium();
const folder = sharedFolder();
beforeEach((context) => chromium.start(context));
afterAll(() => chromium.close());

test('a reader changes a run of a module, finds a failure, and passes it on', async () => {
  const name = '</script><!--<script><b>ring';
  writeFileSync(
    `${folder}/mine.ts`,
    `import ring from '${process.cwd()}/test/lower-bound/refute/literature/ring.cjs';
    import assert from 'node:assert/strict';
    assert.equal(ring.rounds(3), 2);
    export default { ...ring, name: '${name}' as string };`,
  );
  const visit = await chromium.visit(
    await chromium.write(`explore --algorithm ${folder}/mine.ts -n 3 -f 1`),
  );
  const { page } = visit;
  const click = (name: string) => page.getByRole('button', { name }).click();
  const sees = (words: string) => page.getByText(words).waitFor();
  await sees('This execution satisfies');
  expect(await visit.text('h1')).toBe(name);
  expect(await page.locator('[data-handle]').count()).toBe(3 + 6);
  await page.locator('[data-handle="011"]').press('Enter');
  await sees('crashed in round 1');
  await click('Crash p1');
  await sees('Not possible');
  await click('Find a failure from here');
  await sees('No execution that begins like this up to round 1 fails');
  await click('p0 reaches p1');
  await click('Find a failure from here');
  await sees("p2 decides 1 because p0's 0 never reached it: p1 crashed in round 2");
  expect(await visit.violations()).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), click('Save this run')]);
  for (const address of [page.url(), chromium.save(readFileSync(await download.path(), 'utf8'))]) {
    const again = await chromium.visit(address);
    await again.page.getByText('Breaks agreement').waitFor();
    await again.expectQuiet();
  }
  await visit.expectQuiet();
});
