import { expect, test } from 'vitest';
import { sharedChromium, type Visit } from './chromium.js';

const chromium = sharedChromium();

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
