import { describe, expect, test, vi } from 'vitest';
import { sharedChromium } from '../../explorer/browser/chromium.js';
import { WAIT } from '../../wait.js';
import { sameview } from '../cli/sameview.js';

const chromium = sharedChromium({ reusesTabs: true });

describe('the page of a run', () => {
  test('shows a domino effect one rollback at a time', async () => {
    const visit = await chromium.explore('scenarios/recovery/recover-domino/domino.run');
    expect(await visit.title()).toBe('What happened');
    expect(await visit.count('.drawing .sv-crash')).toBe(0);
    await visit.press('End');
    expect(await visit.title()).toMatch(/this is the recovery line$/);
    expect(await visit.text('.board-legend')).toContain('recovery line');
    await visit.press('ArrowLeft');
    expect(await visit.title()).toMatch(/rolls back to its initial state/);
    expect(await visit.text('.board-legend')).not.toContain('recovery line');
    expect(await visit.count('.dominoes [data-fallen]')).toBe(10);
    await visit.press('ArrowLeft');
    expect(await visit.title()).toMatch(/^a is an orphan/);
    expect(await visit.count('.dominoes [data-fallen]')).toBe(9);
    await visit.press('?');
    expect(await visit.text('dialog')).not.toContain('witness');
    await visit.press('Escape');
    expect(await visit.violations()).toEqual([]);
    await visit.press('Home', 'ArrowRight');
    expect(await visit.title()).toBe('p1 crashes');
    expect(await visit.count('.drawing .sv-crash')).toBeGreaterThan(0);
    await visit.press('ArrowRight');
    expect(await visit.title()).toMatch(/because it crashed$/);
  });

  test('animates the cut unless the reader prefers reduced motion', async () => {
    const run = 'scenarios/recovery/recover-domino/domino.run';
    const address = `${await chromium.write(['explore', run])}#link=5`;
    const lines = async (reducedMotion: 'reduce' | 'no-preference'): Promise<readonly string[]> => {
      const { page } = await chromium.open(address, { reducedMotion });
      // Each place of the line is written down before the next one takes it.
      const seen = await page.evaluate(async () => {
        const found = new Set<string>();
        const look = (): void => {
          const paths = [...document.querySelectorAll('path.sv-cut')];
          found.add(paths.map((path) => path.getAttribute('d')).join());
        };
        look();
        const observer = new MutationObserver(look);
        observer.observe(document.querySelector('.drawing')!, { childList: true, subtree: true });
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }),
        );
        for (let frame = 0; frame < 30; frame++) await new Promise(requestAnimationFrame);
        return [...found];
      });
      await page.close();
      return seen;
    };
    expect((await lines('reduce')).length).toBe(2);
    expect((await lines('no-preference')).length).toBeGreaterThan(2);
  });

  test('steps through a replication scenario and fills in the grid of log slots', async () => {
    const visit = await chromium.explore('scenarios/replication/replicate-slides/slides.json');
    expect(await visit.title()).toBe('Before');
    await visit.press('ArrowRight');
    expect(await visit.title()).toMatch(/^p0 campaigns: begins ballot 4/);
    await visit.press('End');
    expect(await visit.count('.slots td.executed')).toBe(3 * 7);
    expect(await visit.count('.slots td.new')).toBe(5);
    expect(await visit.violations()).toEqual([]);
  });

  test.for([1280, 360])('scrolls a story’s diagram to the step at width %d', async (width) => {
    const story = 'scenarios/replication/replicate-slides/slides.json';
    const visit = await chromium.explore(story, { viewport: { width, height: 800 } });
    const frame = visit.page.locator('.log-diagram');
    const isInFrame = async (words: string): Promise<boolean> => {
      const label = await frame.locator('text', { hasText: words }).last().boundingBox();
      const { y, height } = (await frame.boundingBox())!;
      return label!.y > y && label!.y < y + height;
    };
    const seen = async () => [await isInFrame('prepare'), await isInFrame('for slot 12')];

    await visit.press('End');
    expect(await seen()).toEqual([false, true]);
    expect((await visit.page.locator('h2.link-title').boundingBox())?.y).toBeGreaterThanOrEqual(0);
    await visit.press('Home', 'ArrowRight');
    expect(await seen()).toEqual([true, false]);
    if (width < 1280) return;

    const lastServer = await frame.locator('svg').first().getByText('p2').first().boundingBox();
    const bar = await visit.page.locator('.bar').boundingBox();
    const { y, height } = (await frame.boundingBox()) ?? { y: 0, height: 0 };
    expect(lastServer?.y).toBeLessThan(Math.min(y + height, bar?.y ?? 0) - 20);
  });

  test('keeps a story’s current event above the position bar at 1280×720', async () => {
    const story = 'scenarios/replication/replicate-slides/slides.json';
    const visit = await chromium.explore(story, { viewport: { width: 1280, height: 720 } });
    await visit.press('End');
    const label = visit.page.locator('.log-diagram text', { hasText: 'for slot 12' }).last();
    const event = await label.boundingBox();
    const bar = await visit.page.locator('.bar').boundingBox();
    expect(event && event.y + event.height).toBeLessThan(bar?.y ?? 0);
  });

  test.for([
    ['replication/replicate-slides/slides.json', 29, 'text:has-text("for slot 12")'],
    ['recovery/recover-domino/domino.run', 1, '.sv-crash'],
    ['recovery/recover-domino/domino.run', 3, '.sv-message.sv-changed'],
    ['recovery/recover-domino/domino.run', 4, 'text:text-is("4")'],
  ] as const)('on a phone, %s shows the event and title of step %d', async ([file, step, mark]) => {
    const address = `${await chromium.write(['explore', `scenarios/${file}`])}#link=${step - 1}`;
    const visit = await chromium.open(address, { viewport: { width: 375, height: 560 } });
    await visit.press('ArrowRight');
    const boxOf = (selector: string): Promise<DOMRect> =>
      visit.page
        .locator(selector)
        .last()
        .evaluate((element) => element.getBoundingClientRect().toJSON());

    const title = await boxOf('h2.link-title');
    const bar = await boxOf('.bar');
    expect(title.top).toBeGreaterThanOrEqual(0);
    // A rollback is animated, and each of its frames replaces the drawing's elements.
    await vi.waitFor(async () => {
      const event = await boxOf(`.drawing ${mark}`);
      expect(event.top).toBeGreaterThan(title.bottom);
      expect(event.bottom).toBeLessThan(bar.top);
    }, WAIT);
  });

  test('names the messages that are lost in transit, as recover does', async () => {
    const stdin = 'web: order! [] x\ndb: [] order? x\n';
    const [lost] = /^Lost in transit: order.*/m.exec(
      (await sameview('recover -', { stdin })).stdout,
    )!;
    const visit = await chromium.explore('-', { stdin });
    expect(await visit.text('.verdict')).toContain(lost);
  });
});

test('the reader can step through the Byzantine impossibility proof, even on a phone', async () => {
  const address = await chromium.write('explore -n 3 -f 1 --failures lying');
  const visit = await chromium.open(address, { viewport: { width: 360, height: 740 } });
  const lit = async () =>
    (await visit.page.locator('text.sv-process.sv-lit').allTextContents()).join();
  for (const correct of ['', 'p1,p2', 'p2,p0', 'p0,p1']) {
    await expect.poll(lit).toBe(correct);
    await visit.press('ArrowRight');
  }
  expect(await visit.text('main')).toContain('But they all have input 1.');
  expect(await visit.violations()).toEqual([]);
  expect(await visit.overflow()).toBeLessThanOrEqual(0);
});
