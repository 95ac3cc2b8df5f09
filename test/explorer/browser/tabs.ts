import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, BrowserContextOptions, Page, ViewportSize } from 'playwright-core';

/** All files share one storage, so this page erases what any other file has stored. */
const ERASER = '<!DOCTYPE html><script>localStorage.clear(); sessionStorage.clear()</script>';

/**
 * Tabs that serve one test after another. A page loads in half the time in a tab that has shown
 * one before, because a new tab needs a new process, which must load fonts and compile scripts.
 * Each tab has its own browser context, so two tabs in one test share no storage.
 */
export class Tabs {
  readonly #eraser: string;
  /** The options that each tab was opened with, apart from those that can be changed later. */
  readonly #kinds = new Map<Page, string>();
  readonly #idle = new Set<Page>();

  constructor(folder: string) {
    const path = join(folder, 'eraser.html');
    writeFileSync(path, ERASER);
    this.#eraser = pathToFileURL(path).href;
  }

  /** A tab with empty storage that behaves like a new one with these options. */
  async take(
    browser: Browser,
    options: BrowserContextOptions & { viewport: ViewportSize },
  ): Promise<Page> {
    const { viewport, colorScheme = 'light', reducedMotion = 'no-preference', ...fixed } = options;
    const kind = JSON.stringify(fixed);
    const idle = [...this.#idle].find((it) => this.#kinds.get(it) === kind);
    if (idle === undefined) {
      const page = await browser.newPage(options);
      this.#kinds.set(page, kind);
      return page;
    }

    this.#idle.delete(idle);
    await Promise.all([
      idle.setViewportSize(viewport),
      idle.emulateMedia({ media: null, colorScheme, reducedMotion }),
    ]);
    return idle;
  }

  /**
   * Resets a tab for the next test, and calls `onLeave` just before the tab leaves its page. A fake
   * clock cannot be removed, so a tab that has one is closed.
   */
  async putBack(page: Page, onLeave: () => void): Promise<void> {
    if (page.isClosed()) return;
    const hasRealClock = await page.evaluate(() => String(setTimeout).includes('[native code]'));
    if (!hasRealClock) return page.close();

    onLeave();
    await page.goto(this.#eraser);
    // Otherwise, the mouse would hover over whatever the next page draws beneath it.
    await page.mouse.move(-1, -1);
    this.#idle.add(page);
  }
}
