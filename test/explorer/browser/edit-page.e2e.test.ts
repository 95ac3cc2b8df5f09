import type { BrowserContextOptions } from 'playwright-core';
import { expect, test } from 'vitest';
import { sharedChromium, type Visit } from './chromium.js';

const chromium = sharedChromium();

/** Opens the editor of a page, with the address that leads to it. */
async function edit(address: string, options: BrowserContextOptions = {}): Promise<Visit> {
  const visit = await chromium.visit(address, options);
  await visit.page.locator('.cm-content').waitFor();
  await visit.page.locator('.edited h1').waitFor();
  return visit;
}

const verdict = ({ page }: Visit, words: string) =>
  page.locator('.edited .verdict', { hasText: words }).waitFor();

test('an edit that breaks a link is rejected, and reverting it is accepted again', async () => {
  const visit = await edit(`${await chromium.write('explore -n 4 -f 1')}#edit`);
  const { page } = visit;
  await verdict(visit, 'accepted');
  await page.locator('.cm-line', { hasText: '~p1 0000 p0@1:p1' }).click();
  await visit.press('Home', 'ArrowRight', 'ArrowRight', 'Delete', '2');
  await verdict(visit, 'link.view-differs');
  await page.locator('.cm-lintRange-error', { hasText: 'p2' }).waitFor();
  expect(await visit.text('.remark')).toContain('Line 6: link.view-differs');
  await visit.press('Backspace', '1');
  await verdict(visit, 'accepted');
  expect(await visit.text('.remark')).toBe('');
  expect(await visit.violations()).toEqual([]);
});

test('the editor opens at the link where the reader was', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #link=19');
  await visit.click('Edit', 'link');
  expect(await visit.text('.edited .link-title')).toBe('Link 19');
  expect(await visit.text('.cm-activeLine')).toMatch(/^~p1 1000 p0@1 /);
});

test('leaving the editor restores the browser tab’s title', async () => {
  const visit = await chromium.explore('-n 3 -f 1 #link=2');
  const title = await visit.page.title();
  await visit.click('Edit', 'link');
  await verdict(visit, 'accepted');
  await visit.page.goBack();
  await expect.poll(() => visit.page.title()).toBe(title);
});

test('the URL stores the editor’s text, even if it is not a valid chain', async () => {
  const visit = await edit(`${await chromium.write('explore -n 3 -f 1')}#edit`);
  const { page } = visit;
  await page.locator('.cm-line').first().click();
  await visit.press('End', 'x');
  await page.waitForURL(/#edit=./);
  const copy = await chromium.visit(page.url());
  await copy.page.locator('.remark', { hasText: 'Line 1: ' }).waitFor();
  expect(await copy.text('.cm-line')).toBe('sameview/chain 1x');
});

test('on a phone, the editor leaves room for the verdict and the diagram', async () => {
  const address = `${await chromium.write('explore -n 4 -f 2')}#edit`;
  const visit = await edit(address, { viewport: { width: 390, height: 844 } });
  const top = (selector: string) =>
    visit.page
      .locator(selector)
      .first()
      .evaluate((it) => it.getBoundingClientRect().top);
  expect(await top('.edited .verdict')).toBeLessThan(500);
  expect(await top('.edited .drawing')).toBeLessThan(844);
  expect(await visit.overflow()).toBe(0);
});
