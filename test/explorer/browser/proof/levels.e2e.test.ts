import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sameview } from '../../../cli/sameview.js';
import { sharedChromium, type Visit } from '../chromium.js';

const chromium = sharedChromium();

const pathOf = async ({ page }: Visit) =>
  (await page.locator('.path li').allTextContents()).map((it) => it.trim());

const SOURCES = {
  'a generated chain': async () => '',
  'a chain file': async (size: string) => (await sameview(`generate ${size}`)).stdout,
  'a proof': async (size: string) => (await sameview(`generate ${size} --format proof`)).stdout,
  'a sketch': async (size: string) =>
    `sameview/chain 3\n${size.replace(/-(.) /g, '$1=')}\nα^0 ≈ α^n\n`,
};

async function explore(source: string, size: string) {
  const stdin = await SOURCES[source as keyof typeof SOURCES](size);
  return chromium.explore(stdin ? `- ${size}` : size, { stdin });
}

test.each(Object.keys(SOURCES))(
  '%s opens on the contradiction, and leads down to a link',
  async (source) => {
    const visit = await explore(source, '-n 4 -f 2');
    expect(await visit.page.locator('.forced').allTextContents()).toEqual([
      'decides 0 by validity',
      'decides 0, but validity requires 1: contradiction',
    ]);
    await visit.press('ArrowDown', 'ArrowDown', 'ArrowDown');
    expect(await visit.text('.gist')).toMatch(/p1’s round-1 message to p2 is lost.*silence p2/);
    expect(await visit.text('.reason')).toMatch(/p2 would notice.*by round 2.*With 3 rounds/);
    await visit.press('ArrowDown', 'ArrowDown');
    expect(await pathOf(visit)).toEqual([
      'α0 ≈ α4',
      'α1 ≈ α2',
      'silence p1 from round 1 +1 crash: p1',
      'lose p1→p2 in round 1',
      'silence p2 from round 2 +1 crash: p2',
      'lose p2→p3 in round 2',
    ]);
    expect([await visit.title(), await visit.text('.relation')]).toEqual(['Link 46', '~p0']);
    await visit.click('one more round');
    expect(await visit.text('.spread:last-child')).toContain('p3 learns it from p0');
  },
);

test.each(['a proof', 'a sketch'])(
  '%s with far too many links for a page is expanded on demand',
  async (source) => {
    const visit = await explore(source, '-n 10 -f 8');
    await visit.press(...new Array(17).fill('ArrowDown'));
    expect((await pathOf(visit)).filter((it) => it.includes('+1 crash'))).toHaveLength(8);
    expect(await visit.text('.verdict')).toMatch(
      source === 'a proof' ? /^accepted/ : /^sketch: .*too many links to check/,
    );
  },
);

test('a phone steps over, into and out by touch, and keeps the path in view', async () => {
  const visit = await chromium.explore('-n 5 -f 3', {
    viewport: { width: 390, height: 700 },
    hasTouch: true,
  });
  for (const [name, title] of [
    ['change p0’s input', 'α0 ≈ α1'],
    ['Step into', 'silence p0 from round 1'],
    ['Step over', 'Link 181'],
    ['Step over', 'restore p0 from round 1'],
    ['Step out', 'α0 ≈ α1'],
    ['Step into', 'restore p0 from round 1'],
    ['Step over', 'α1 ≈ α2'],
    ['Step back', 'α0 ≈ α1'],
  ] as const) {
    await visit.page.getByRole('button', { name }).tap();
    expect(await visit.title()).toBe(title);
  }
  await visit.page.evaluate(() => scrollTo(0, 400));
  expect((await visit.page.locator('.path').boundingBox())!.y).toBeGreaterThanOrEqual(0);
  await visit.page.waitForURL(/#level=0$/);
});

test('a part with an invalid link claims nothing', async () => {
  const visit = await chromium.explore('- -n 3 -f 1', {
    stdin: 'sameview/chain 1\nn=3 f=1\n000\n~ 000 p0@1-p2\n~ 111\n',
  });
  await visit.press('t');
  expect(await visit.text('.gist')).toContain('link 2 is invalid');
  expect(await visit.text('main')).not.toContain('contradiction');
});

test('the lesson’s bonus level is the explorer, and leads back to the lesson', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #lesson=crashes-3');
  expect(await visit.title()).toBe('α0 ≈ α5');
  await visit.press('ArrowDown');
  await visit.page.waitForURL(/#lesson=crashes-3&level=1$/);
  await visit.click('Lesson', 'link');
  await visit.page.locator('.lesson').waitFor();
});

test('the size picker keeps the focus, and Back returns to the previous size', async () => {
  const html = readFileSync(new URL(await chromium.write('explore -n 4 -f 2')), 'utf8');
  const visit = await chromium.open(
    chromium.save(html.replace('<title>', '<link rel="self" href="x"><title>')),
  );
  await visit.page.getByLabel('n =').focus();
  for (const n of [5, 6]) {
    await visit.press('ArrowUp');
    await expect.poll(() => visit.title()).toBe(`α0 ≈ α${n}`);
  }
  await visit.page.goBack();
  await expect.poll(() => visit.title()).toBe('α0 ≈ α5');
});
