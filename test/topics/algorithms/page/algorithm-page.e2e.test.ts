import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sharedChromium, type Visit } from '../../../explorer/browser/chromium.js';
import { sharedFolder } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';

searchInTestProcess();

const chromium = sharedChromium({ reusesTabs: true });
const folder = sharedFolder();

test('a reader edits an execution of a custom algorithm and shares the violation', async () => {
  const name = '</script><!--<script><b>ring';
  writeFileSync(
    `${folder}/mine.ts`,
    `import ring from '${process.cwd()}/test/topics/algorithms/analyses/literature/ring.cjs';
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

test('a reader plays a Byzantine process with the mouse, the keyboard and the menus', async () => {
  const line = 'explore --algorithm phase-king -n 4 -f 1 --failures byzantine --run 0011';
  const visit = await chromium.visit(await chromium.write(line));
  const { page } = visit;
  const shows = (run: string) =>
    expect.poll(() => page.getByLabel('Execution', { exact: true }).inputValue()).toBe(run);
  await visit.sees('This execution satisfies');
  await visit.click('p0 is Byzantine');
  await shows('0011 p0*');
  await visit.click('p1 is Byzantine');
  await visit.sees('Not possible');
  await page.keyboard.press('ArrowRight');
  await page.getByLabel('p0’s message to p2', { exact: true }).selectOption('1');
  await shows('0011 p0*1:p2=1');
  await page.getByLabel('message to p2 (now 1)').first().press('Enter');
  await shows('0011 p0*1:p2=nothing');
  await page.getByLabel('round-1 message to p2 (now nothing)').locator('.bead').click();
  await shows('0011 p0*');
  await page.getByLabel('Execution', { exact: true }).fill('0011 p0*1={a}');
  await visit.press('Enter');
  await expect.poll(() => visit.text('.outcome')).toContain('{a}');
  await visit.click('Search all executions');
  await visit.sees('Violates agreement');
  expect(await visit.text('h2')).toBe('Round 4 of 4');
  expect(await visit.text('main')).not.toMatch(/valence|not supported/);
  expect(await visit.violations()).toEqual([]);
  const again = await chromium.visit(page.url());
  await again.sees('Violates agreement');
  expect(await again.text('.outcome')).toBe(await visit.text('.outcome'));
});

test('the valence updates with the round and crashes, and decisions fit on a phone', async () => {
  const line = 'explore --algorithm floodset -n 4 -f 2 --run 0111';
  const visit = await chromium.visit(await chromium.write(line));
  await visit.sees('The initial configuration is bivalent');
  await visit.click('Next round');
  await visit.sees('After round 1, the configuration is 0-valent');
  await visit.click('Crash p0');
  await visit.sees('After round 1, the configuration is 1-valent');
  await visit.click('p0 reaches p1');
  await visit.sees('stays bivalent as long as possible: through round 1');
  expect(await visit.violations()).toEqual([]);
  expect(await visit.text('[data-head=Sends]')).toBe('all: {0}');
  expect(await visit.count('.pinned svg')).toBe(0);
  await visit.page.setViewportSize({ width: 390, height: 844 });
  await expect
    .poll(() => inView(visit, '.pinned-decisions .decided'))
    .toEqual([true, true, true, true]);
  await visit.press('ArrowRight', 'ArrowRight');
  expect(await inView(visit, '[data-head=Decides] code')).toEqual([true, true, true]);
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
  expect(await visit.violations()).toEqual([]);
});

/** Whether a tap on each match would hit it, without any horizontal scrolling. */
function inView({ page }: Visit, selector: string): Promise<boolean[]> {
  return page.locator(selector).evaluateAll((all) =>
    all.map((it) => {
      window.scrollBy(0, it.getBoundingClientRect().top - 100);
      const { left, right, top, bottom } = it.getBoundingClientRect();
      const hit = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
      return right <= window.innerWidth && it.contains(hit);
    }),
  );
}

test('on a phone, a pinned input can be tapped, and an error is on the screen', async () => {
  const address = await chromium.write('explore --algorithm floodset -n 4 -f 2 -r 2');
  const { page } = await chromium.visit(address, { viewport: { width: 375, height: 667 } });
  const execution = page.getByLabel('Execution', { exact: true });
  await page.locator('[data-handle]').first().waitFor();
  await page.getByLabel('The execution').evaluate((frame) => frame.scrollTo(999, 0));
  const before = await execution.inputValue();
  await page.locator('[data-scrolled] .pinned-names').click();
  expect(await execution.inputValue()).not.toBe(before);

  await execution.fill('0000 p0@1 p1@1 p2@1');
  await execution.press('Enter');
  await page.evaluate(() => scrollTo(0, 0));
  const box = await page.getByText('Not possible').boundingBox();
  expect(box!.y + box!.height).toBeLessThanOrEqual(667);
});
