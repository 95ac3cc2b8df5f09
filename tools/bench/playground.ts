import type { Page } from 'playwright-core';
import { withChromium } from '../pictures/chromium.js';
import { serveSite } from '../site/server.js';

/*
 * npm run bench -- playground
 *
 * Measures the wall time from a key press to the verdict in the site's Algorithm tab, as the median
 * of three edits. It needs Chromium and `npm run site`.
 */

/** The order of a set of strings depends on the hash seed, so this needs several interpreters. */
const SETS_OF_STRINGS = `class Process:
    def __init__(self, p, n, f, value): self.seen = {("abort", "commit")[value]}
    def send(self, round, to): return self.seen
    def receive(self, round, inbox): self.seen = self.seen.union(*inbox.values())
    def decide(self): return int(min(self.seen) == "commit")
def rounds(n, f): return f + 1
`;

/** The pause before each edit, in which the page prepares the next interpreter. */
const PAUSE_MS = 4000;

const site = await serveSite();
await withChromium(async (browser) => {
  const page = await browser.newPage();
  page.setDefaultTimeout(200_000);
  const start = performance.now();
  await page.goto(`${site.home}playground.html#algorithm`);
  await finished(page);
  report('first load', performance.now() - start);
  report('the starter', await medianEdit(page));
  await page.keyboard.press('Control+A');
  await page.keyboard.insertText(SETS_OF_STRINGS);
  report('sets of strings', await medianEdit(page));
}).finally(site.close);

function finished(page: Page): Promise<void> {
  return page.locator('.result:not([aria-busy]) .report').waitFor({ state: 'attached' });
}

async function medianEdit(page: Page): Promise<number> {
  const times: number[] = [];
  while (times.length < 3) {
    await finished(page);
    await page.waitForTimeout(PAUSE_MS);
    await page.locator('.cm-content').focus();
    await page.keyboard.press('Control+End');
    const start = performance.now();
    await page.keyboard.type('#');
    await page.locator('.result[aria-busy]').waitFor();
    await page.waitForFunction('!document.querySelector(".verdict.working")');
    times.push(performance.now() - start);
  }
  return times.sort((a, b) => a - b)[1]!;
}

function report(task: string, milliseconds: number): void {
  console.log(`${task.padEnd(22)}${(milliseconds / 1000).toFixed(1)} s wall time`);
}
