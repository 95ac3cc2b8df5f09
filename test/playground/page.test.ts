import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { formatSession, type Session } from '../../src/playground/session.js';
import { sharedChromium, type Visit } from '../explorer/browser/chromium.js';
import { largest } from '../law.js';

const PAGE = fileURLToPath(new URL('../../dist/playground.html', import.meta.url));

const chromium = sharedChromium();

/** Opens the playground, and waits for its first answer. */
async function open(session?: Session, options = {}): Promise<Visit> {
  const hash = session === undefined ? '' : `#${formatSession(session)}`;
  const visit = await chromium.visit(`${pathToFileURL(PAGE).href}${hash}`, options);
  visit.page.setDefaultTimeout(40_000);
  await answered(visit);
  return visit;
}

/** Waits until what is shown is the answer to what stands there. */
async function answered({ page }: Visit): Promise<void> {
  await page.locator('.result:not([aria-busy]) pre:not(:empty)').waitFor();
}

const verdict = (visit: Visit) => visit.text('.verdict');
const remarks = ({ page }: Visit) => page.locator('.remarks li span').allTextContents();

test('begins with a chain that is accepted and drawn, and sends no requests', async () => {
  const visit = await open();
  expect(await verdict(visit)).toBe('Accepted');
  await visit.page.locator('.picture svg').waitFor();
});

test('marks a mistake as the user types, and removes the mark when it is corrected', async () => {
  const visit = await open();
  const { page } = visit;
  await page.locator('.cm-line', { hasText: '~p2 000 p0@1' }).click();
  await visit.press('End', '-', 'p', '1');
  await page.locator('.cm-lintRange-error', { hasText: 'p2' }).waitFor();
  expect(await remarks(visit)).toEqual([expect.stringContaining('link.view-differs')]);
  expect(await verdict(visit)).toBe('Rejected');
  await visit.press('Backspace', 'Backspace', 'Backspace');
  await page.locator('.verdict', { hasText: 'Accepted' }).waitFor();
  expect(await remarks(visit)).toEqual([]);
});

test('shows no old verdict beside a new text', async () => {
  const { page } = await open();
  const shown = await page.getByLabel('Command line').evaluate((line) => {
    line.dispatchEvent(new Event('input'));
    return document.querySelector('.verdict')!.textContent;
  });
  expect(shown).not.toMatch(/accepted/i);
});

test('explains the notation, offers examples, and opens the lesson', async () => {
  const { page } = await open();
  await page.locator('.cm-line').getByText('~p1').first().hover();
  await page.getByText('Claims that p1 has the same view').waitFor();
  await page.getByLabel('Examples').selectOption('An input changes too early');
  await page.getByRole('button', { name: 'Lesson' }).click();
  const lesson = page.frameLocator('iframe');
  await lesson.getByRole('button', { name: 'Skip' }).click();
  await lesson.getByText('2. What every algorithm must do').waitFor();
  await lesson.getByRole('link', { name: '7. A second crash' }).click();
  await lesson.getByText('is silent in round 2').waitFor();
  await page.locator('.verdict', { hasText: 'Rejected' }).waitFor();
});

const LOOPS = `export default {
  name: 'never ends',
  rounds: () => 1,
  init: (p, n, f, input) => input,
  send: (own) => own,
  receive(own) { for (;;); },
  decide: (own) => own,
};`;

test('stops an algorithm that loops, and says in which call', async () => {
  const line = 'refute ./mine.js -n 3 -f 1 --timeout 1';
  const visit = await open({ line, files: { 'mine.js': LOOPS } });
  expect(await visit.text('.result pre')).toContain('algorithm.time');
  expect(await visit.text('.result pre')).toContain('receive');
});

test('says where Python is available', async () => {
  const visit = await open({ line: 'refute mine.py -n 3 -f 1', files: { 'mine.py': 'pass' } });
  expect(await visit.text('.result pre')).toContain('the playground on the documentation site');
});

test('refutes an algorithm that is too fast, and draws and explores the failure', async () => {
  const visit = await open();
  await visit.click('Algorithm');
  await visit.page.locator('.verdict', { hasText: 'Refuted' }).waitFor();
  await visit.page.locator('.picture svg').waitFor();
  expect(await visit.text('.picture svg title')).toContain('two rounds of voting');
  await visit.click('Explore');
  const explorer = visit.page.frameLocator('iframe');
  await explorer.getByText('Violates agreement').waitFor();
  await explorer.getByRole('link', { name: 'Why it must fail' }).click();
  await explorer.locator('h2.link-title:not(:empty)').waitFor();
});

test('an address holds all that the user wrote', async () => {
  const files = { 'mine.chain': 'sameview/chain 1\nn=3 f=1 rounds=1\n\n000\n~p0 000 p0@1\n' };
  const visit = await open({ line: 'check mine.chain', files });
  expect(await remarks(visit)).toEqual([expect.stringContaining('link.witness-faulty')]);
});

test('on a phone the verdict stands below a long text, still in sight', async () => {
  const files = { 'mine.chain': `sameview/chain 1\nn=3 f=1 rounds=1\n${'\n'.repeat(400)}000\n` };
  const line = 'check mine.chain';
  const { page } = await open({ line, files }, { viewport: { width: 390, height: 844 } });
  const box = await page.locator('.verdict').boundingBox();
  expect(box?.y).toBeLessThan(800);
});

test.each([[320, 'light'], [1280, 'dark'], ...largest([1920, 'light'])] as const)(
  'breaks no rule of axe-core at %i pixels, %s',
  async (width, colorScheme) => {
    const visit = await open(undefined, { viewport: { width, height: 800 }, colorScheme });
    expect(await visit.violations()).toEqual([]);
    expect(await visit.overflow()).toBeLessThanOrEqual(0);
  },
);

test('is smaller than 1.1 MiB when it is compressed', () => {
  expect(gzipSync(readFileSync(PAGE)).length).toBeLessThan(1.1 * 2 ** 20);
});
