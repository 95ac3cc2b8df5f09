import { expect, test } from 'vitest';
import { largest } from '../../law.js';
import { sharedChromium, type Visit } from './chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

const PHONE = { viewport: { width: 390, height: 780 }, hasTouch: true };

const isPresented = async (visit: Visit): Promise<boolean> =>
  (await visit.count('[data-presented]')) > 0;

test('PageDown, PageUp and Escape work whichever control has the focus', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #stop=silence-2&present');
  const view = visit.page.getByLabel('View', { exact: true });
  const focusTakers = [
    () => visit.page.getByLabel('show all messages').click(),
    () => visit.press('?'),
    () => view.focus(),
  ];
  for (const takeFocus of focusTakers) {
    await takeFocus();
    await visit.press('PageDown');
    expect([await visit.text('.place'), await view.inputValue()]).toEqual(['5 of 12', 'link']);
    await visit.press('PageUp');
    expect(await visit.text('.place')).toBe('4 of 12');
  }

  await visit.press('Escape');
  expect(await isPresented(visit)).toBe(false);
  expect(new URL(visit.page.url()).hash).toBe('#stop=silence-2');
});

test('PageUp returns to a part off the tour, and PageDown leaves it as before', async () => {
  const visit = await chromium.explore('-n 4 -f 2 #stop=silence-2&present');
  await visit.page.locator('.lines button').first().click();
  const part = await visit.title();

  await visit.press('PageDown', 'PageUp');
  expect([await visit.title(), await visit.text('.place')]).toEqual([part, 'from 4 of 12']);
  await visit.press('PageDown');
  expect(await visit.text('.place')).toBe('5 of 12');
});

test('a presented stop keeps its text, and the presentation ends with full screen', async () => {
  const visit = await chromium.explore('-n 4 -f 2');
  await visit.press('p');
  await visit.sees('Suppose that an algorithm solves');
  await visit.press('PageDown');
  await visit.sees('Instead, we will silence');

  await expect.poll(() => visit.count(':fullscreen')).toBe(1);
  await visit.page.evaluate(() => document.exitFullscreen());
  await expect.poll(() => isPresented(visit)).toBe(false);
});

test('an edited chain can be presented, until the editor is shown again', async () => {
  const visit = await chromium.explore('-n 3 -f 1');
  await visit.click('Edit', 'link');
  await visit.page.waitForURL(/#edit=/);
  const editor = visit.page.url();

  await visit.page.goto(`${editor}&proof&present`);
  await visit.page.getByRole('button', { name: 'Exit the presentation' }).waitFor();
  await visit.press('PageDown');
  expect(await visit.text('.place')).toMatch(/^2 of/);

  await visit.page.goBack();
  await expect.poll(() => isPresented(visit)).toBe(false);
});

test('a presented lesson says that it saves nothing, and a tap ends it in any mode', async () => {
  const address = await chromium.write('explore -n 4 -f 2');
  const visit = await chromium.visit(`${address}#lesson=witness&present`, PHONE);
  const exit = visit.page.getByRole('button', { name: 'Exit the presentation' });
  await visit.sees('Moves are not saved');
  const task = await visit.text('.sentence');
  await visit.press('PageDown');
  expect(await visit.text('.sentence')).not.toBe(task);
  await visit.press('PageUp');
  expect(await visit.text('.sentence')).toBe(task);
  await exit.tap();
  expect(await isPresented(visit)).toBe(false);

  await visit.press('p', 'End');
  await visit.click('Open the full proof', 'link');
  await visit.sees('The goal');
  await exit.tap();
  expect(await isPresented(visit)).toBe(false);
});

/** How many pixels of the stop are below the visible part of its pane. */
const hiddenHeight = (visit: Visit): Promise<number> =>
  visit.page
    .locator('main')
    .evaluate((pane) => Math.round(pane.scrollHeight - pane.scrollTop - pane.clientHeight));

const SIZES = ['-n 5 -f 3', '-n 6 -f 4', ...largest('-n 4 -f 2', '-n 6 -f 1', '-n 6 -f 3')];
const SCREENS = [
  { width: 1024, height: 768 },
  { width: 1280, height: 720 },
];

test.each(SIZES.flatMap((size) => SCREENS.map((viewport) => [size, viewport] as const)))(
  'every presented stop of %s fits a screen of %j',
  async (size, viewport) => {
    const visit = await chromium.explore(`${size} #proof&present`, { viewport });
    const stops = Number(/\d+$/.exec(await visit.text('.place')));
    for (let stop = 1; stop <= stops; stop++) {
      expect(await visit.text('.place')).toBe(`${stop} of ${stops}`);
      await expect.poll(() => hiddenHeight(visit), { message: `stop ${stop}` }).toBe(0);
      await visit.press('PageDown');
    }
  },
);

test.each(['who-knows', 'process'])('the presented view %s shrinks to fit', async (tab) => {
  const viewport = { width: 1280, height: 720 };
  const visit = await chromium.explore(`-n 4 -f 2 #stop=3&tab=${tab}&present`, { viewport });
  await expect.poll(() => hiddenHeight(visit)).toBe(0);
});

const isBlank = (visit: Visit) =>
  visit.page.evaluate(() =>
    [...document.body.querySelectorAll('main, .glossary')].every(
      (part) => !part.checkVisibility({ opacityProperty: true }),
    ),
  );

test.each(['b', '.'])('after %s, any key or click only brings the picture back', async (key) => {
  const visit = await chromium.explore('-n 4 -f 2 #stop=3&present');
  const next = await visit.page.getByRole('button', { name: 'Next' }).boundingBox();
  const before = await visit.text('.bar');

  for (const end of [key, ' ', 'PageDown', 'ArrowLeft', 'Escape', 'click']) {
    await visit.press(key);
    expect(await isBlank(visit)).toBe(true);
    await (end === 'click' ? visit.page.mouse.click(next!.x + 5, next!.y + 5) : visit.press(end));
    expect(await isBlank(visit)).toBe(false);
    expect(await visit.text('.bar'), end).toBe(before);
  }
  expect(await visit.count('body[data-presented]')).toBe(1);
});

test('PageDown shows the rest of a stop that cannot fit, before it leaves', async () => {
  const viewport = { width: 1000, height: 360 };
  const visit = await chromium.explore('-n 5 -f 3 #stop=contradiction&present', { viewport });
  let hidden = await hiddenHeight(visit);
  expect(hidden).toBeGreaterThan(100);

  while ((await visit.text('.place')) === '12 of 14') {
    hidden = await hiddenHeight(visit);
    await visit.press('PageDown');
  }
  expect(hidden).toBe(0);
});

test.each(['PageDown', 'PageUp'])(
  'a blank screen hides the glossary, which %s closes only once it is visible again',
  async (key) => {
    const address = await chromium.write('explore -n 4 -f 2');
    const visit = await chromium.visit(`${address}#lesson=witness&present`);
    const shown = () =>
      Promise.all(['.glossary', '.sentence'].map((part) => visit.page.locator(part).isVisible()));
    await visit.press('g', 'b');
    expect(await isBlank(visit)).toBe(true);
    await visit.press(key);
    expect(await shown()).toEqual([true, true]);

    await visit.press(key);
    expect(await shown()).toEqual([false, true]);
  },
);
