import { readFileSync } from 'node:fs';
import { parseXml } from '@rgrove/parse-xml';
import { describe, expect, test } from 'vitest';
import { sharedChromium } from './chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

describe('the detail tabs of a link', () => {
  test('show who notices the change, and the views as trees', async () => {
    const address = await chromium.write('explore -n 4 -f 2');
    const visit = await chromium.open(`${address}#link=6&tab=who-knows`);
    const { page } = visit;
    expect(await page.locator('.spread p').allTextContents()).toEqual([
      expect.stringContaining('p3 is silent afterwards, so no other process finds out.'),
      expect.stringContaining("p1 and p2 learn it from p3's round-2 message."),
    ]);
    await page.getByRole('slider', { name: 'Rounds' }).press('Home');
    expect(await visit.text('.spread p')).toMatch(/^At the start, no process can distinguish/);
    expect(await visit.violations()).toEqual([]);
    await visit.choose('One process');
    expect(await visit.count('.view-trees li.same')).toBeGreaterThan(20);
    expect(await visit.violations()).toEqual([]);
  });
});

describe('the proof animation', () => {
  test('animates one diagram from link to link, up to the final wrong decision', async () => {
    const address = `${await chromium.write('explore -n 4 -f 2')}#link=147&tab=motion`;
    const visit = await chromium.open(address);
    const { page } = visit;
    const wrong = page.locator('.motion .clash');
    expect(await visit.text('.gist')).toMatch(
      /^p3’s round-2 message to p1 gets through again\. p\d has the same view\.$/,
    );
    expect(await wrong.count()).toBe(0);
    await visit.press('.');
    expect(await wrong.count()).toBe(4);
    await page.locator('.motion select').selectOption('1');
    expect(await wrong.count()).toBe(0);
    expect(await visit.violations()).toEqual([]);
    await page.locator('.motion select').blur();
    await visit.press('p');
    expect(await page.locator('.top').isVisible()).toBe(false);
    await visit.press('Escape');
    expect(await page.locator('.top').isVisible()).toBe(true);
  });
});

test('saving the diagram exports the one in the open tab, or is disabled', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #link=6');
  for (const [name, words] of [
    ['Executions', 'before and after'],
    ['Animation', '2 of 2 crashes'],
    ['Who knows', 'It leaks'],
  ] as const) {
    await visit.choose(name);
    expect((await visit.savedPicture('SVG')).text).toContain(words);
  }

  await visit.page.getByLabel('View', { exact: true }).selectOption('process');
  await visit.page.getByText('Download', { exact: true }).click({ force: true });
  expect(await visit.count('.tools .menu:not([open]) [aria-disabled=true]')).toBe(1);
});

test('"Who knows" is downloaded as it is shown, and the keyboard keeps its place', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #link=20&tab=who-knows');
  await visit.page.getByText('Download', { exact: true }).focus();
  const [file] = await Promise.all([
    visit.page.waitForEvent('download'),
    visit.press('Enter', 'Tab', 'Enter'),
  ]);
  const { text } = parseXml(readFileSync(await file.path(), 'utf8')).root!;

  expect(text.match(/What if|In this link|Where it leaks: showing/g)).toEqual([
    'What if',
    'In this link',
    'Where it leaks: showing',
  ]);
  expect(await visit.text(':focus')).toBe('Download');
});

describe('the glossary', () => {
  test('opens with a keyboard shortcut, or when a term in the text is clicked', async () => {
    const visit = await chromium.visit(`${await chromium.write('explore -n 3 -f 1')}#link=1`);
    const { page } = visit;
    await visit.press('g');
    const glossary = page.getByRole('complementary', { name: 'Glossary' });
    await glossary.waitFor();
    expect(await visit.violations()).toEqual([]);
    await visit.press('Escape');
    expect(await glossary.isVisible()).toBe(false);
    await page.getByRole('button', { name: 'correct', exact: true }).first().click();
    expect(await page.evaluate(() => document.activeElement?.textContent)).toBe('correct');
    await visit.press('Escape');
    expect(await page.evaluate(() => document.activeElement?.className)).toBe('term');
  });
});

test('at a ≈, "Who knows" says that it compares the two ends', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #stop=silence-2&tab=who-knows');
  expect(await visit.text('.who-knows .lead')).toContain('only the two ends');
});
