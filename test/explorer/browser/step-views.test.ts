import { afterAll, beforeEach, expect, test } from 'vitest';
import { Chromium } from './chromium.js';

const chromium = new Chromium();
beforeEach((context) => chromium.start(context));
afterAll(() => chromium.close());

test('the reader walks from window to window, also on a phone', async () => {
  const address = await chromium.write('explore -n 3 -f 1 --failures lying');
  const visit = await chromium.open(address, { viewport: { width: 360, height: 740 } });
  const lit = async () => (await visit.page.locator('text.process.lit').allTextContents()).join();
  for (const correct of ['', 'p1,p2', 'p2,p0', 'p0,p1']) {
    await expect.poll(lit).toBe(correct);
    await visit.press('ArrowRight');
  }
  expect(await visit.text('main')).toContain('But they all propose 1.');
  expect(await visit.violations()).toEqual([]);
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
  await visit.expectQuiet();
});
