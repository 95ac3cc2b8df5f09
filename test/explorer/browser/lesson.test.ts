import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parseXml } from '@rgrove/parse-xml';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { SCENES } from '../../../src/explorer/lesson/scenes.js';
import { sameview } from '../../cli/sameview.js';
import { Chromium, type Visit } from './chromium.js';

const chromium = new Chromium();
beforeEach((context) => chromium.start(context));
afterAll(() => chromium.close());

const lesson = async (hash = ''): Promise<string> =>
  (await chromium.write('explore -n 4 -f 2')) + hash;

async function saved({ page }: Visit, name: string): Promise<string> {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name }).click(),
  ]);
  return readFileSync(await download.path(), 'utf8');
}

test('the page is small, also with the editor in it, and ASCII alone', async () => {
  const html = readFileSync(fileURLToPath(await lesson()), 'utf8');
  const page = html.replace(/<script type="text\/plain" id="editor">.*?<\/script>/s, '');
  expect(Buffer.byteLength(html)).toBeLessThan(900_000);
  expect(Buffer.byteLength(page)).toBeLessThan(300_000);
  expect(Buffer.byteLength(html)).toBe(html.length);
});

test('a trick that is tapped on a phone survives a reload, and is saved and shared', async () => {
  const phone = { viewport: { width: 390, height: 780 }, hasTouch: true };
  const visit = await chromium.visit(await lesson('#lesson=trick'), phone);
  const { page } = visit;
  const tap = (name: string) => page.getByRole('button', { name }).tap();
  await tap('Take away the message from p0 to p3');
  await tap('Undo');
  await tap('Take away the message from p3 to p1');
  await page.reload();
  await tap('Take away the message from p0 to p3');
  await tap('Give back the message from p3 to p1');
  await visit.press('End');
  const { stdout } = await sameview('check -', { stdin: await saved(visit, 'Save as .chain') });
  expect(stdout).toContain('accepted: 100 links');
  expect(parseXml(await saved(visit, 'Save picture')).root!.text).toContain('100 steps');
  await tap('Copy link');
  const note = await visit.text('.ending [role=status]:not(:empty)');
  const friend = await chromium.visit(/file:\S+/.exec(note)![0]);
  expect(await friend.text('.ending')).toContain('in this link, checked again: 100 steps');
  await friend.expectQuiet();
  expect(visit.complaints).toEqual([]);
});

test('the keyboard alone plays a scene, and the focus is never lost', async () => {
  const visit = await chromium.visit(await lesson('#lesson=witness'));
  await visit.press('Tab', 'Tab', 'Enter', 'Enter');
  expect(await visit.text('.sentence')).toMatch(/^p1 misses the message/);
  await visit.press('ArrowRight', 'Space');
  expect(
    await visit.page.getByRole('img', { name: 'p2 proposes 0, decides 0, sees the same' }).count(),
  ).toBe(1);
  await visit.press('Enter');
  expect(await visit.text('h1:focus')).toMatch(/^4\. /);
  await visit.expectQuiet();
});

test('a remote control plays the lesson while it is presented', async () => {
  const visit = await chromium.visit(await lesson('#lesson=2&present'));
  expect(await visit.page.getByRole('navigation').count()).toBe(0);
  await visit.press('PageDown', 'PageDown');
  expect(new URL(visit.page.url()).hash).toBe('#lesson=witness&present');
  await visit.press('Escape');
  await visit.page.getByRole('link', { name: 'Full proof' }).click();
  expect(await visit.title()).toBe('Link 1');
  await visit.expectQuiet();
});

test('the addresses of the tour and the exercises lead to their successors', async () => {
  const address = await chromium.write('explore --algorithm floodset -n 4 -f 2 -r 2');
  const visit = await chromium.visit(address);
  for (const [hash, words] of [
    ['#try=round', '10. A third round'],
    ['#tour', '1. How many rounds'],
    ['#tour=earlier-message&present', 'A second crash'],
    ['#tour=tipping-point', 'this breaks agreement'],
  ] as const) {
    await visit.page.goto(address + hash);
    await visit.page.getByText(words).waitFor();
  }
  await visit.expectQuiet();
});

test.each([
  ['light', 1280],
  ['dark', 320],
] as const)(
  'axe-core finds no fault in any scene, in %s colours and %d pixels',
  async (colorScheme, width) => {
    const viewport = { width, height: 760 };
    const visit = await chromium.visit(await lesson(), {
      colorScheme,
      viewport,
      reducedMotion: 'reduce',
    });
    for (const scene of SCENES) {
      if ('model' in scene) await visit.press('s');
      expect([scene.name, await visit.violations(), await visit.overflow()]).toEqual([
        scene.name,
        [],
        0,
      ]);
      await visit.press('ArrowRight');
    }
    await visit.expectQuiet();
  },
);
