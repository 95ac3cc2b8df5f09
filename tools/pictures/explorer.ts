import { join } from 'node:path';
import type { Browser } from 'playwright-core';
import { ROOT, type WritePage, withChromium } from './chromium.js';

/*
 * Takes the README's pictures of the page that `sameview explore` writes, in Chromium: npm run
 * pictures.
 */

interface Picture {
  readonly name: string;
  /** The arguments of `sameview explore`. */
  readonly line: readonly string[];
  readonly hash: string;
  readonly colorScheme: 'light' | 'dark';
  readonly viewport: { readonly width: number; readonly height: number };
  /** The element whose presence says that the page is complete. */
  readonly complete: string;
}

const PICTURES: readonly Picture[] = [
  {
    name: 'explorer-lesson',
    line: ['-n', '4', '-f', '2'],
    hash: '#lesson=chain&trick=&chain=6',
    colorScheme: 'light',
    viewport: { width: 1280, height: 760 },
    complete: '.current .board svg',
  },
  {
    name: 'explorer-link',
    line: ['-n', '4', '-f', '2'],
    hash: '#stop=lose-1',
    colorScheme: 'light',
    viewport: { width: 1280, height: 760 },
    complete: '.check[data-done]',
  },
  {
    name: 'explorer-view',
    line: ['scenarios/mistakes/difference-deep-in-a-view.chain'],
    hash: '#tab=process',
    colorScheme: 'light',
    viewport: { width: 1280, height: 640 },
    complete: '.verdict',
  },
  {
    name: 'explorer-hundred',
    line: ['-n', '100', '-f', '98'],
    hash: `#link=21919699195${'0'.repeat(180)}`,
    colorScheme: 'dark',
    viewport: { width: 1280, height: 1200 },
    complete: '.check[data-done]',
  },
];

await withChromium(async (browser, write) => {
  for (const picture of PICTURES) await take(browser, write, picture);
});

async function take(browser: Browser, write: WritePage, picture: Picture): Promise<void> {
  const { name, line, hash, complete, colorScheme, viewport } = picture;
  const page = await browser.newPage({ viewport, colorScheme, reducedMotion: 'reduce' });
  await page.goto(write(line) + hash);
  await page.locator(complete).waitFor({ timeout: 120_000 });
  await page.screenshot({ path: join(ROOT, 'docs/pictures', `${name}.png`) });
  await page.close();
}
