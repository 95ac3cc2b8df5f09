import { expect, test } from 'vitest';
import { sharedChromium, type Visit } from '../chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

const PHONE = { viewport: { width: 375, height: 667 } };
const PROJECTOR = { viewport: { width: 1024, height: 600 } };
const CONTRADICTION = '-n 4 -f 2 #stop=contradiction';

/** Whether each element that matches can be seen from corner to corner, with nothing above it. */
function isInView({ page }: Visit, selector: string): Promise<boolean> {
  return page.locator(selector).evaluateAll(
    (elements) =>
      elements.length > 0 &&
      elements.every((element) => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        const corners = [
          document.elementFromPoint(left + 4, top + 4),
          document.elementFromPoint(right - 4, bottom - 4),
        ];
        return corners.every((corner) => element.contains(corner));
      }),
  );
}

function offsetOf({ page }: Visit): Promise<number> {
  return page.evaluate(() => window.scrollY + document.querySelector('main')!.scrollTop);
}

test('any move stops playing, and a pause button is in view until then', async () => {
  const visit = await chromium.explore('-n 4 -f 2', { viewport: { width: 1280, height: 1000 } });
  const isPlaying = (): Promise<boolean> => isInView(visit, '.bar > .pause');
  for (const move of ['ArrowRight', '.', 't', 'Home']) {
    await visit.press('Space');
    expect(await isPlaying()).toBe(true);
    await visit.press(move);
    expect(await isPlaying(), move).toBe(false);
  }

  // Neither its own steps, nor another view, nor a presentation stop it.
  await visit.press('Space', 'v', 'p');
  const title = await visit.title();
  await expect.poll(() => visit.title()).not.toBe(title);
  expect(await isPlaying()).toBe(true);
  await visit.click('Pause');
  expect(await isPlaying()).toBe(false);
});

test.each([PROJECTOR, PHONE])('keys scroll a stop that is taller than $viewport', async (size) => {
  const visit = await chromium.explore(CONTRADICTION, size);
  for (const key of ['ArrowDown', 'PageDown', 'Space', 'End']) {
    await visit.press(key);
    expect(await offsetOf(visit), key).toBeGreaterThan(0);
    await visit.press('Home');
    expect([await visit.title(), await offsetOf(visit)]).toEqual(['The contradiction', 0]);
  }

  // A key that is held down stops at the end, and only another press opens a part.
  await visit.press('End', 'ArrowUp');
  for (let i = 0; i < 4; i++) await visit.page.keyboard.down('ArrowDown');
  await visit.page.keyboard.up('ArrowDown');
  expect(await visit.title()).toBe('The contradiction');
  await visit.press('ArrowDown');
  expect(await visit.title()).not.toBe('The contradiction');
  expect(await offsetOf(visit)).toBe(0);
});

test('the last ≈ does not cover the label of the contradiction', async () => {
  const { page } = await chromium.explore(CONTRADICTION, PROJECTOR);
  const sign = (await page.locator('.lines button').last().boundingBox())!;
  const label = (await page.locator('.lines').getByText('decides 0, but').boundingBox())!;
  expect(label.x).toBeGreaterThan(sign.x + sign.width);
});

test('on a phone, both ways back from an opened ≈ return to that ≈', async () => {
  const visit = await chromium.explore(CONTRADICTION, PHONE);
  for (const goBack of [() => visit.page.goBack(), () => visit.click('Back')]) {
    await visit.page.locator('.lines button').last().click();
    await goBack();
    await expect.poll(() => visit.title()).toBe('The contradiction');
    expect(await isInView(visit, '.lines button >> nth=-1')).toBe(true);
  }
});

test.each(['goal', 'contradiction'])('on a phone, the Download menu fits at the %s', async (at) => {
  const visit = await chromium.explore(`-n 4 -f 2 #stop=${at}`, PHONE);
  await visit.page.getByText('Download', { exact: true }).click();
  expect(await isInView(visit, '.tools .entries button')).toBe(true);
});
