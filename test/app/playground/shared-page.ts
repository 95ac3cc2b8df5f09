import { afterAll, afterEach, expect } from 'vitest';
import { formatSession, type Session } from '../../../src/app/playground/session.js';
import type { Chromium, Visit } from '../../explorer/browser/chromium.js';

export const PAGE = new URL('../../../dist/playground.html', import.meta.url).href;

const DESKTOP = { width: 1280, height: 800 };

/**
 * Returns a function that follows a link in a page that the tests of a file share, because loading
 * the playground takes longer than most tests. A session becomes a new document. A tab's ID shows
 * the tab's first document, which no test may edit. A test of loading needs a page of its own.
 */
export function sharedPage(chromium: Chromium) {
  let shared: Visit | undefined;
  let isUsed = false;

  afterEach(async ({ task }) => {
    const visit = shared;
    if (visit === undefined || !isUsed) return;
    isUsed = false;
    if (task.result?.state === 'fail') {
      // A page in which a test has failed could be in any state.
      shared = undefined;
      await visit.page.context().close();
    } else await tidy(visit);
    expect(visit.complaints.splice(0)).toEqual([]);
  });
  afterAll(() => shared?.expectQuiet());

  return async (link: Session | string, viewport = DESKTOP): Promise<Visit> => {
    const fragment = typeof link === 'string' ? link : formatSession(link);
    isUsed = true;
    if (shared === undefined) {
      shared = await chromium.visit(`${PAGE}#${fragment}`, { viewport });
      chromium.visits.pop();
      return shared;
    }

    await shared.page.setViewportSize(viewport);
    // Assigning to `location.hash` would fire no event if the previous test had the same link.
    await shared.page.evaluate((hash) => {
      history.replaceState(undefined, '', `#${hash}`);
      dispatchEvent(new Event('hashchange'));
    }, fragment);
    return shared;
  };
}

/** Closes and unloads the explorer, and moves the mouse away from anything with a tooltip. */
async function tidy({ page }: Visit): Promise<void> {
  await page.evaluate(async () => {
    document.querySelector('dialog')!.close();
    const frame = document.querySelector('iframe[src]');
    if (frame === null) return;
    frame.removeAttribute('src');
    await new Promise((resolve) => frame.addEventListener('load', resolve, { once: true }));
  });
  await page.mouse.move(0, 0);
}
