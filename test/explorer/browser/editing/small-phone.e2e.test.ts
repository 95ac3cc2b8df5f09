import { expect, test } from 'vitest';
import { packText } from '../../../../src/explorer/editor/packed-text.js';
import { sharedChromium, type Visit } from '../chromium.js';
import { hasStatus, tapLink } from '../tapping.js';

const chromium = sharedChromium({ reusesTabs: true });

const SMALL_PHONE = { viewport: { width: 375, height: 667 }, hasTouch: true };
const HEADER = 'sameview/chain 1\nn=4 f=2\n';
const ONE_CRASH = 'α^i ~ α_1^i ~ α_2^i ~ β_2^i ~ β_1^i ~ α^{i+1}';
const REJECTED = `${HEADER}0000\n~ 0000 p0@2-p3\n~ 0000 p0@2:p1\n~ 0000 p0@2\n~p1 1000 p0@2\n`;
const LEMMAS =
  'sameview/proof 1\nn=4 f=2\ntheorem:\n  for each other p, lowest first:\n    p proposes 1\n';

/** Opens the editor with a text, which need not be one that `explore` would write a page for. */
async function editing(text: string, status: string): Promise<Visit> {
  const address = await chromium.write('explore -', { stdin: `${HEADER}0000\n` });
  const visit = await chromium.visit(`${address}#edit=${packText(text)}`, SMALL_PHONE);
  await hasStatus(visit, status);
  return visit;
}

/** The number of lines that the editor shows on the screen, without being covered. */
async function visibleLines({ page }: Visit): Promise<number> {
  const boxOf = async (selector: string) => (await page.locator(selector).first().boundingBox())!;
  const editor = await boxOf('.editor');
  const source = await boxOf('.source');
  const line = await boxOf('.cm-line');

  const { height } = SMALL_PHONE.viewport;
  const bottom = Math.min(editor.y + editor.height, source.y + source.height, height);
  return (bottom - editor.y) / line.height;
}

test.each([
  ['an unfinished chain', `${HEADER}0000\n~p1 0000 p0@2-p3\n`, 'Valid so far'],
  ['a sketch', `${HEADER}0000\n≈ 1111\n`, 'Unfinished'],
  ['a finished proof', `sameview/chain 1\nn=3 f=1\n${ONE_CRASH}\n`, 'Accepted'],
  ['a proof for f=0', 'sameview/chain 1\nn=3 f=0\n000 ~ 100 ~ 110 ~ 111\n', 'Unfinished'],
  ['a rejected chain', REJECTED, 'Rejected'],
  ['a false statement', `${HEADER}α^i ~ α^{i+1}\n`, 'Rejected'],
  ['a syntax error', `${HEADER}0000\n~p1 0000 p0@@\n`, 'Invalid'],
  ['a rejected proof with lemmas', LEMMAS, 'Rejected'],
])('%s keeps five lines of text on a small phone', async (_name, text, status) => {
  const visit = await editing(text, status);
  expect(await visibleLines(visit)).toBeGreaterThanOrEqual(5);
});

test('a notice and the goals take no lines from the text, because the page scrolls', async () => {
  const visit = await editing(REJECTED, 'Rejected');
  await visit.click('Find a fix');
  await visit.page.locator('.notice', { hasText: 'No small edit' }).waitFor();
  expect(await visibleLines(visit)).toBeGreaterThanOrEqual(5);

  const goals = visit.page.locator('.goals');
  await goals.scrollIntoViewIfNeeded();
  const { y, height } = (await goals.boundingBox())!;
  expect(y + height).toBeLessThanOrEqual(SMALL_PHONE.viewport.height + 1);
});

test('the board stays under the finger when a tap causes an error', async () => {
  const visit = await editing(`${HEADER}0000\n`, 'Valid so far');
  const topOfBoard = async () => (await visit.page.locator('.board').boundingBox())!.y;
  const before = await topOfBoard();

  await tapLink(visit, 'i0');
  await hasStatus(visit, 'Rejected');
  expect(await topOfBoard()).toBeCloseTo(before, -0.5);
});
