import { join } from 'node:path';
import { ROOT, withChromium } from './chromium.js';

/* `npm run pictures` takes the manual's screenshot of the explorer. */

await withChromium(async (browser, write) => {
  const viewport = { width: 1280, height: 760 };
  const page = await browser.newPage({ viewport, colorScheme: 'light', reducedMotion: 'reduce' });
  await page.goto(`${write(['-n', '4', '-f', '2'])}#stop=lose-1`);
  await page.locator('.check[data-done]').waitFor({ timeout: 120_000 });
  await page.screenshot({ path: join(ROOT, 'docs/pictures/explorer-link.png') });
});
