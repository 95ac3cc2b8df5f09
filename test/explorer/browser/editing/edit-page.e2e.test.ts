import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContextOptions } from 'playwright-core';
import { expect, test } from 'vitest';
import { unpackText } from '../../../../src/explorer/editor/packed-text.js';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { sharedChromium, type Visit } from '../chromium.js';
import {
  editorText,
  expectLinesOnRequest,
  expectProofByTapping,
  hasStatus,
  PHONE,
  SILENT,
  tapLink,
} from '../tapping.js';

const folder = sharedFolder();
const chromium = sharedChromium({ reusesTabs: true });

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
  expect(await visit.text('.remarks')).toMatch(
    /^Line 6Hint: .*\np2 can distinguish these two executions\. [^:]*\. \(link.view-differs\)/,
  );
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

test('Explore returns to an unedited chain, and restores the browser tab’s title', async () => {
  const visit = await chromium.explore('-n 3 -f 1 #link=2');
  const title = await visit.page.title();
  await visit.click('Edit', 'link');
  await hasStatus(visit, 'accepted');
  await visit.click('Explore');
  await visit.page.getByRole('link', { name: 'Edit' }).waitFor();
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

test('the editor opens at the end of an unfinished chain', async () => {
  const visit = await chromium.explore('-', { stdin: SILENT });
  await visit.click('Edit', 'link');
  await hasStatus(visit, 'Valid so far');
  expect(await visit.text('.cm-activeLine')).toBe('~ 0000 p0@1');
});

test('an unfinished chain has its goals, and gets each next line on request', async () => {
  await expectLinesOnRequest(await editFile(SILENT));
});

test('a phone shows the goals whole, and the board stays still when they change', async () => {
  const visit = await editFile('sameview/chain 1\nn=4 f=2\n0000\n');
  const boxOf = (selector: string) => visit.page.locator(selector).boundingBox();
  expect(await visit.text('.builder .cue')).toBe('next');
  const board = await boxOf('.board');

  await tapLink(visit, '032', 1);
  await visit.page.locator('.goals').getByText('on line 4').waitFor();
  expect(await boxOf('.board')).toEqual(board);

  const goals = visit.page.locator('.goals');
  expect(await goals.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
  await goals.scrollIntoViewIfNeeded();
  const { y, height } = (await boxOf('.goals'))!;
  expect(y + height).toBeLessThanOrEqual(PHONE.viewport.height + 1);
});

test('an invalid link without a fix gets the goals of the execution before it', async () => {
  const visit = await editFile('sameview/chain 1\nn=4 f=2\n0000\n~ 1110 p3@1\n');
  expect(await visit.page.locator('.goals').isVisible()).toBe(false);
  await visit.click('Find a fix');
  await visit.click('Show next line');
  await visit.click('Insert');
  expect(await editorText(visit)).toMatch(/\n0000\n~p\d 0000 p0@2\S+\n~ 1110 p3@1\n$/);
});

test('Edit opens the chain on the screen, and Documents has the edited one', async () => {
  const visit = await editFile(START);
  expect(await visit.text('.verdict.open')).toBe('Valid so far');
  await tapLink(visit, '011', 2);
  await visit.click('Explore');
  await visit.page.reload();
  await visit.page.getByText('2 links').first().waitFor({ state: 'attached' });
  await visit.click('Edit', 'link');
  await expect.poll(() => editorText(visit)).toBe(`${START}~p2 000 p0@1\n`);
  await visit.page.evaluate(() => location.assign('#proof'));
  await visit.page.getByText('1 link').first().waitFor({ state: 'attached' });
  await visit.click('Edit', 'link');
  await visit.sees('Your earlier work is under Documents');
  expect(await editorText(visit)).toBe(START);
  await visit.page.getByLabel('Documents').selectOption({ index: 1 });
  await expect.poll(() => editorText(visit)).toBe(`${START}~p2 000 p0@1\n`);
  await visit.click('Undo');
  expect(await editorText(visit)).toBe(`${START}~ 000 p0@1\n`);
  visit.page.once('dialog', (it) => void it.accept());
  await visit.click('Delete');
  expect(await editorText(visit)).toBe(START);
  expect(await visit.page.evaluate(() => localStorage.length)).toBe(0);
  // The reload has requested the page again.
  visit.requests.shift();
});

test('a page that cannot store an edit says so, and warns before it is left', async () => {
  const visit = await editFile(START);
  const { page } = visit;
  const isWarned = () =>
    page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
  await tapLink(visit, '011');
  expect(await isWarned()).toBe(false);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new Error('blocked');
    };
  });
  await visit.click('Undo');
  await visit.sees('This browser does not save your work');
  await page.evaluate(() => location.assign('#proof'));
  expect(await isWarned()).toBe(true);
});

test('a proof is edited as it was written, and checked for the page’s size', async () => {
  const { stdout } = await sameview('generate -n 3 -f 1 --format proof');
  const text = `${stdout}# my note\n`;
  const visit = await editFile(text, ' -n 4 -f 2');
  await visit.sees('in 2 rounds with n=4');
  expect(await visit.saved('Download')).toEqual({ name: 'mine.proof', text });
  await visit.page.locator('.cm-content').focus();
  await visit.press('Control+End', '#');
  await visit.click('Explore');
  await visit.click('Edit', 'link');
  expect((await visit.saved('Download')).text).toBe(`${text}#`);
  await visit.page.locator('.cm-content').focus();
  await visit.press('Control+A', 'Backspace');
  await visit.page.keyboard.insertText(text.replace(/^ *remove .*\n/m, ''));
  await hasStatus(visit, 'Rejected');
  expect(await visit.text('.remarks')).toMatch(/^Line \d+.*proof\./s);
  expect(await visit.page.getByRole('button', { name: 'Explore' }).isDisabled()).toBe(true);

  // There is no diagram, so the text takes the whole width of a desktop's window.
  await visit.page.setViewportSize({ width: 1200, height: 700 });
  expect((await visit.page.locator('.source').boundingBox())?.width).toBe(1200);
});

test('Edit follows the size in the URL, and says when that chain is too long', async () => {
  const { stdout } = await sameview('explore -n 3 -f 1');
  const address = chromium.save(stdout.replace('</head>', '<link rel="self" href="x"></head>'));
  const visit = await edit(`${address}#edit`);
  await visit.click('Start empty');
  await visit.page.evaluate(() => {
    history.pushState(null, '', '?n=5&f=3#proof');
    dispatchEvent(new PopStateEvent('popstate'));
  });
  await visit.click('Edit', 'link');
  await visit.sees('too many to edit');
  expect(await editorText(visit)).toContain('n=5 f=3');
});

test('a link with a truncated text says only that', async () => {
  const visit = await chromium.visit(`${await chromium.write('explore -n 3 -f 1')}#edit=K07MTS`);
  await visit.sees('document is missing');
  expect(await visit.count('.verdict, .editor')).toBe(0);
  await visit.click('Open the editor', 'link');
  await hasStatus(visit, 'Accepted');
});

test.each([
  ['Rejected', `${START}~p2 000 p0@1-p3\n# </script> é\n~p1 100 p0@1\n`, ''],
  ['Unfinished', `${START}≈ α^3\n`, ''],
  ['Valid so far', START.replace('p1 000 p0@1-p2', 'p2 000 p1@1-p3'), ' --first 1'],
])(
  'the editor holds and saves the whole source of a chain that is "%s"',
  async (status, text, options) => {
    const visit = await editFile(text, options);
    await hasStatus(visit, status);
    expect(await visit.saved('Download')).toEqual({ name: 'mine.chain', text });
  },
);

test('a false statement gets a page, whose editor opens with the fix', async () => {
  const stdin = 'n=3 f=1\nα_j^i ~p0 α_{j+1}^i\nα_2^i ~ β_2^i\nβ_j^i ~ β_{j+1}^i\n';
  const path = join(folder, 'false.html');
  const { exit, stderr } = await sameview(['explore', '-', '-o', path], { stdin });
  expect([exit, stderr]).toEqual([2, expect.stringContaining('link.witness-faulty')]);
  const visit = await chromium.visit(pathToFileURL(path).href);
  expect(await visit.text('body')).toContain('link.witness-faulty');
  await visit.click('Edit', 'link');
  await visit.click('Apply fix');
  await hasStatus(visit, 'accepted');
  await visit.click('Undo');
  await hasStatus(visit, 'Rejected');
});

test('the board of a finished chain shows a syntax error, and no contradiction', async () => {
  const { stdout: chain } = await sameview('generate -n 3 -f 1');
  const visit = await edit(`${await chromium.write('explore -n 3 -f 1')}#edit`);
  const boardAfter = async (text: string, status: string): Promise<string> => {
    await visit.page.locator('.cm-content').focus();
    await visit.press('Control+a', 'Delete');
    await visit.page.keyboard.insertText(text);
    await visit.page.locator('.answer .verdict', { hasText: status }).waitFor();
    return visit.text('.builder');
  };

  // The lines before and after this one form a link too.
  const broken = await boardAfter(chain.replace('100 p0@1 ', '100 p0@@1 '), 'Invalid');
  expect(broken).toContain('Line 7~p1 100 p0@@1');
  expect(broken).not.toContain('contradiction');
  expect(await boardAfter(chain, 'Accepted')).toContain('which is a contradiction');
});

test('the editor neither lists nor follows a document that the playground has marked', async () => {
  const visit = await edit(`${await chromium.write('explore -n 3 -f 1')}#edit`);
  await visit.page.locator('.cm-content').press('Control+End');
  await visit.page.keyboard.insertText('# mine');
  const mine = await editorText(visit);

  // This is what the page sees if the playground saves the document in another window.
  await visit.page.evaluate(() => {
    const key = Object.keys(localStorage).find((name) => name.startsWith('sameview/chain'))!;
    const stored = JSON.parse(localStorage.getItem(key)!);
    const files = { 'mine.chain': '# secret' };
    stored.current = { ...stored.current, files, secretIds: ['mine.chain'] };
    localStorage.setItem(key, JSON.stringify(stored));
    dispatchEvent(new Event('storage'));
  });
  await expect.poll(() => visit.count('button:text("Delete"):visible')).toBe(0);
  expect(await editorText(visit)).toBe(mine);
  expect(await visit.page.getByLabel('Documents').isVisible()).toBe(false);
});

test('an unfinished chain for another problem gets the edit that completes it', async () => {
  const model = 'sameview/chain 3\nn=3 f=1 rounds=1 validity=commit uniform=1\n';
  const stdin = `${model}111 p2@1\n~p1 111 p2@1-p1\n~p0 111\n`;
  const visit = await edit(`${await chromium.write('explore -', { stdin })}#edit`);
  await visit.click('Find a fix');
  await visit.click('Apply fix');
  await hasStatus(visit, 'Accepted');
  expect(await editorText(visit)).toContain('110 p2@1');
});
