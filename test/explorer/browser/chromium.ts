import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import type { Browser, BrowserContextOptions, Page } from 'playwright-core';
import { afterAll, afterEach, beforeEach, expect, type TestContext } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { launchBrowser } from '../../browser.js';
import type { World } from '../../io.js';
import { WAIT } from '../../wait.js';

/** Chromium for the tests of a file. Each test fails if one of its pages was not quiet. */
export function sharedChromium(): Chromium {
  const chromium = new Chromium();
  beforeEach((context) => chromium.start(context));
  afterEach(() => Promise.all(chromium.visits.splice(0).map((it) => it.expectQuiet())));
  afterAll(() => chromium.close());
  return chromium;
}

/** Chromium, and pages that were written by `sameview explore`, opened as files. */
export class Chromium {
  readonly #folder = mkdtempSync(join(tmpdir(), 'sameview-explore-'));
  #browser: Browser | undefined;
  #files = 0;
  readonly visits: Visit[] = [];

  /** The address of the page that a command line writes. */
  async write(line: string | readonly string[], world: World = {}): Promise<string> {
    const { stdout, stderr, exit } = await sameview(line, world);
    expect([stderr, exit]).toEqual(['', 0]);
    return this.save(stdout);
  }

  save(html: string): string {
    const path = join(this.#folder, `${this.#files++}.html`);
    writeFileSync(path, html);
    return pathToFileURL(path).href;
  }

  /** Skips the test where there is no browser, before the test writes a page for it. */
  async start(context: TestContext): Promise<void> {
    this.#browser ??= await launchBrowser(context);
  }

  /** Opens the page of `sameview explore`, as in `-n 4 -f 2 #link=7`. */
  async explore(
    place: string,
    { stdin = '', ...options }: BrowserContextOptions & { stdin?: string } = {},
  ): Promise<Visit> {
    const [line, hash = 'proof'] = place.split(' #');
    return this.open(`${await this.write(`explore ${line}`, { stdin })}#${hash}`, options);
  }

  /** Opens a page, in the proof if the address names no other place. */
  async open(address: string, options: BrowserContextOptions = {}): Promise<Visit> {
    const visit = await this.visit(address.includes('#') ? address : `${address}#proof`, options);
    await visit.page.locator('h2.link-title:not(:empty)').waitFor();
    return visit;
  }

  async visit(address: string, options: BrowserContextOptions = {}): Promise<Visit> {
    const page = await this.#browser!.newPage({
      viewport: { width: 1280, height: 800 },
      ...options,
    });
    const visit = new Visit(page);
    this.visits.push(visit);
    page.context().setDefaultTimeout(WAIT.timeout);
    await page.goto(address);
    return visit;
  }

  async close(): Promise<void> {
    await this.#browser?.close();
    rmSync(this.#folder, { recursive: true });
  }
}

/** One page in use. It records what a page should never do. */
export class Visit {
  readonly complaints: string[] = [];
  readonly requests: string[] = [];

  constructor(readonly page: Page) {
    page.on('console', (message) => this.complaints.push(`${message.type()}: ${message.text()}`));
    page.on('pageerror', (error) => this.complaints.push(String(error)));
    page.on('request', (request) => this.requests.push(request.url()));
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  click(name: string | RegExp, role: 'button' | 'link' | 'tab' = 'button'): Promise<void> {
    return this.page.getByRole(role, { name }).click();
  }

  async choose(view: string): Promise<void> {
    await this.page.getByLabel('View', { exact: true }).selectOption({ label: view });
  }

  sees(words: string): Promise<void> {
    return this.page.getByText(words).waitFor();
  }

  count(selector: string): Promise<number> {
    return this.page.locator(selector).count();
  }

  async jumpTo(position: string): Promise<void> {
    await this.press('/', 'Control+A');
    await this.page.keyboard.insertText(position);
    await this.press('Enter');
  }

  /** The file that a button saves. */
  async saved(button: string) {
    const [file] = await Promise.all([this.page.waitForEvent('download'), this.click(button)]);
    return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') };
  }

  async savedPicture(format: string) {
    await this.page.getByText('Download', { exact: true }).click();
    return this.saved(format);
  }

  /** The number of the current link, or else the heading. */
  async title(): Promise<string> {
    const [link] = await this.page.locator('.link-number').allTextContents();
    return link || this.text('h2.link-title');
  }

  /** The text of the first element that a selector finds. */
  async text(selector: string): Promise<string> {
    return (await this.page.locator(selector).first().textContent()) ?? '';
  }

  /** The notation of each execution that is drawn. */
  executions(): Promise<string[]> {
    return this.page.locator('.executions :is(code, .brief)').allTextContents();
  }

  /** The rules of axe-core that the page breaks, with the elements that break them. */
  async violations(): Promise<string[]> {
    if (!(await this.page.evaluate(() => 'axe' in globalThis)))
      await this.page.evaluate(axe.source);
    return this.page.evaluate(async () => {
      const { axe: injected } = globalThis as unknown as { axe: typeof axe };
      const { violations } = await injected.run({ resultTypes: ['violations'] });
      return violations.flatMap(({ id, nodes }) =>
        nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`),
      );
    });
  }

  /** What sticks out of the page to the right. */
  async overflow(): Promise<number> {
    return this.page.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  }

  /** Closes the page. It must have logged nothing, and asked only for itself and its workers. */
  async expectQuiet(): Promise<void> {
    await this.page.close();
    expect(this.complaints).toEqual([]);
    expect(this.requests.filter((url) => !/^(blob|data):/.test(url))).toHaveLength(1);
  }
}
