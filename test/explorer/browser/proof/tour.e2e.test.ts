import { expect, test } from 'vitest';
import { sharedChromium } from '../chromium.js';

const chromium = sharedChromium();

const SCREENS = { desktop: { width: 1280, height: 760 }, phone: { width: 390, height: 720 } };

/** What a reader sees of a stop. Runs in the page. */
function seen() {
  const skipped = [...document.querySelectorAll<HTMLElement>('main :is(svg, select)')];
  for (const it of skipped) it.style.display = 'none';
  // biome-ignore lint/performance/useDomNodeTextContent: only the visible text counts
  const text = document.querySelector('main')!.innerText;
  for (const it of skipped) it.style.display = '';
  const words = text.split(/\s+/).filter((it) => /\p{L}/u.test(it)).length;
  return { text, words, arrows: document.querySelector('.pair .message')!.getClientRects().length };
}

/** The controls that are too small for a finger. Runs in the page. */
function smallControls() {
  const all = [...document.querySelectorAll('button, a, select, summary, input, .span i')];
  return all
    .filter((it) => it.checkVisibility() && getComputedStyle(it).pointerEvents !== 'none')
    .map((it) => (it.matches('[type=checkbox]') ? it.closest('label')! : it))
    .filter(
      (it) => Math.min(it.getBoundingClientRect().width, it.getBoundingClientRect().height) < 24,
    )
    .map((it) => it.outerHTML.slice(0, 100));
}

test.each([1, 2, 3].flatMap((f) => (['desktop', 'phone'] as const).map((it) => [f, it] as const)))(
  'Next alone leads through the proof for f=%d on a %s',
  async (f, screen) => {
    const visit = await chromium.explore(`-n ${f + 2} -f ${f}`, { viewport: SCREENS[screen] });
    const { page } = visit;
    const next = page.getByRole('button', { name: 'Next', exact: true });
    expect(await page.locator('.levels li:visible').count()).toBe(2 * f + 2);
    const texts: string[] = [];
    for (let isLast = false; !isLast; ) {
      const { text, words, arrows } = await page.evaluate(seen);
      texts.push(text);
      expect(words, text).toBeLessThanOrEqual(150);
      expect(arrows).toBeGreaterThan(0);
      expect(text).not.toMatch(/@\d|execution \d|Link \d/);
      expect(await visit.overflow()).toBeLessThanOrEqual(0);
      if (screen === 'phone') expect(await page.evaluate(smallControls)).toEqual([]);
      isLast = (await next.getAttribute('aria-disabled')) === 'true';
      expect(await visit.count('.dead-end')).toBe(Number(isLast));
      if (!isLast) await next.click();
    }
    expect(new Set(texts).size).toBe(2 * f + Math.min(2, f) + 4);
    expect(texts.at(-2)).toMatch(/0\s*is carried along all [\d,]+ links/);
    expect(texts.at(-1)).toContain(`With ${f + 1} rounds, this link breaks`);
    expect(await visit.violations()).toEqual([]);
  },
);

test('a part leaves the tour, and Next continues from the nearest stop', async () => {
  const visit = await chromium.explore('-n 4 -f 2');
  await visit.click('change p3’s input');
  expect([await visit.title(), await visit.text('.place')]).toEqual(['α3 ≈ α4', 'near 3 of 10']);
  await visit.click(/^Next$/);
  expect([await visit.title(), await visit.text('.place')]).toEqual([
    'Silence p1 from round 1',
    '4 of 10',
  ]);
  await visit.press('ArrowLeft');
  await visit.page.waitForURL(/#stop=3$/);
});

test('the URL of the former switch to f+1 rounds opens the last stop', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #link=46&extra-round');
  expect([await visit.title(), await visit.text('.relation')]).toEqual(['Link 47', '≁p3']);
  expect(await visit.text('.dead-end')).toBe('silence p0 from round 3: no crash left');
});

test('the menu shows the notation on request, and its controls suit a finger', async () => {
  const { page } = await chromium.explore('-n 4 -f 2 #link=47', { viewport: SCREENS.phone });
  await page.getByText('More', { exact: true }).click();
  expect(await page.evaluate(smallControls)).toEqual([]);
  await page.getByLabel('show notation').check();
  expect((await page.evaluate(seen)).text).toMatch(/execution 47\s*1000 p1@1-p3 p2@2/);
});

test('the lesson’s controls suit a finger', async () => {
  const address = `${await chromium.write('lesson -o -')}#lesson`;
  const { page } = await chromium.visit(address, { viewport: SCREENS.phone });
  await page.locator('.lesson .board').first().waitFor();
  expect(await page.evaluate(smallControls)).toEqual([]);
});

test('at 200 % zoom, the lesson’s first target is in view', async () => {
  const address = `${await chromium.write('lesson -o -')}#lesson`;
  // The site's header takes 45 of the 384 pixels.
  const { page } = await chromium.visit(address, { viewport: { width: 683, height: 339 } });
  const target = page.getByRole('button', { name: /p1.s input/ });
  const { y, height } = (await target.boundingBox())!;
  expect(y + height).toBeLessThanOrEqual((await page.locator('.lesson footer').boundingBox())!.y);
});
