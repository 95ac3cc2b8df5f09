import type { BrowserContextOptions } from 'playwright-core';
import { expect, test } from 'vitest';
import { unpackText } from '../../../../src/editor/packed-text.js';
import { sharedChromium, type Visit } from '../chromium.js';
import { editorText, expectProofByTapping, hasStatus, PHONE, tapLink } from '../tapping.js';

const chromium = sharedChromium();

/** Opens the editor of a page, with the address that leads to it. */
async function edit(address: string, options: BrowserContextOptions = {}): Promise<Visit> {
  const visit = await chromium.visit(address, options);
  await visit.page.locator('.cm-content').waitFor();
  await visit.page.locator('.answer .verdict').waitFor();
  return visit;
}

test('an edit that breaks a link is rejected, and reverting it is accepted again', async () => {
  const visit = await edit(`${await chromium.write('explore -n 4 -f 1')}#edit`);
  const { page } = visit;
  await hasStatus(visit, 'accepted');
  await page.locator('.cm-line', { hasText: '~p1 0000 p0@1:p1' }).click();
  await visit.press('Home', 'ArrowRight', 'ArrowRight', 'Delete', '2');
  await hasStatus(visit, 'Rejected');
  await page.locator('.cm-lintRange-error', { hasText: 'p2' }).waitFor();
  expect(await visit.text('.remarks')).toMatch(/^Line 6Hint: .*\nlink.view-differs/);
  await visit.press('Backspace', '1');
  await hasStatus(visit, 'accepted');
  expect(await visit.text('.remarks')).toBe('');
  expect(await visit.violations()).toEqual([]);
});

test('the editor opens at the link where the reader was', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #link=19');
  await visit.click('Edit', 'link');
  expect(await visit.text('.builder dd')).toBe('1000 p0@1');
  expect(await visit.text('.cm-activeLine')).toMatch(/^~p1 1000 p0@1 /);
});

test('leaving the editor restores the browser tab’s title', async () => {
  const visit = await chromium.explore('-n 3 -f 1 #link=2');
  const title = await visit.page.title();
  await visit.click('Edit', 'link');
  await hasStatus(visit, 'accepted');
  await visit.page.goBack();
  await expect.poll(() => visit.page.title()).toBe(title);
});

test('the URL stores the editor’s text, even if it is not a valid chain', async () => {
  const visit = await edit(`${await chromium.write('explore -n 3 -f 1')}#edit`);
  const { page } = visit;
  await page.locator('.cm-line').first().click();
  await visit.press('End', 'x');
  await page.waitForURL(
    ({ hash }) => unpackText(hash.slice('#edit='.length))?.includes('1x') === true,
  );
  const copy = await chromium.visit(page.url());
  await copy.page.locator('.remarks', { hasText: 'Line 1' }).waitFor();
  expect(await copy.text('.cm-line')).toBe('sameview/chain 1x');
});

test('a whole proof can be tapped on a phone', async () => {
  await expectProofByTapping(
    await edit(`${await chromium.write('explore -n 3 -f 1')}#edit`, PHONE),
  );
});

const START = 'sameview/chain 1\nn=3 f=1 rounds=1\n000\n~p1 000 p0@1-p2\n';

const editFile = async (stdin: string, options = '') =>
  edit(`${await chromium.write(`explore -${options}`, { stdin })}#edit`, PHONE);

test('new links survive exploring, reloading and a visit to the original chain', async () => {
  const visit = await editFile(START);
  expect(await visit.text('.verdict.open')).toBe('Valid so far');
  await tapLink(visit, '011', 2);
  await visit.click('Explore');
  await visit.page.reload();
  await visit.page.getByText('2 links').first().waitFor({ state: 'attached' });
  await visit.page.evaluate(() => location.assign('#proof'));
  await visit.page.getByText('1 link').first().waitFor({ state: 'attached' });
  await visit.page.evaluate(() => location.assign('#edit'));
  await expect.poll(() => editorText(visit)).toBe(`${START}~p2 000 p0@1\n`);
  // The reload has requested the page again.
  visit.requests.shift();
});

test.each([
  ['Rejected', `${START}~p2 000 p0@1-p3\n# </script> é\n~p1 100 p0@1\n`, ''],
  ['Sketch', `${START}≈ α^3\n`, ''],
  ['Valid so far', START.replace('p1 000 p0@1-p2', 'p2 000 p1@1-p3'), ' --first 1'],
])(
  'the editor holds and saves the whole source of a chain that is "%s"',
  async (status, text, options) => {
    const visit = await editFile(text, options);
    await hasStatus(visit, status);
    expect(await visit.saved('Download')).toEqual({ name: 'mine.chain', text });
  },
);
