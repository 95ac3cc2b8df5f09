import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type axe from 'axe-core';
import type {
  Browser,
  BrowserContextOptions,
  ConsoleMessage,
  Page,
  Request,
} from 'playwright-core';
import { afterAll, afterEach, beforeEach, expect, type TestContext } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { launchBrowser } from '../../browser.js';
import type { World } from '../../io.js';
import { WAIT } from '../../wait.js';
import { Tabs } from './tabs.js';

const AXE = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
const DESKTOP = { width: 1280, height: 800 };

interface Sharing {
  /**
   * Whether a test gets the tabs of the previous test, which is faster. Tests must then leave no
   * routes or listeners on a page, and must not keep a page or its address for a later test.
   */
  readonly reusesTabs?: boolean;
}

/** Chromium for the tests of a file. Each test fails if one of its pages was not quiet. */
export function sharedChromium(sharing: Sharing = {}): Chromium {
  const chromium = new Chromium(sharing);
  beforeEach((context) => chromium.start(context));
  afterEach((context) => chromium.endVisits(context));
  afterAll(() => chromium.close());
  return chromium;
}

/** Chromium, and pages that were written by `sameview explore`, opened as files. */
export class Chromium {
  readonly #folder = mkdtempSync(join(tmpdir(), 'sameview-explore-'));
  readonly #tabs: Tabs | undefined;
  #browser: Browser | undefined;
  #files = 0;
  readonly visits: Visit[] = [];

  constructor({ reusesTabs = false }: Sharing = {}) {
    this.#tabs = reusesTabs ? new Tabs(this.#folder) : undefined;
  }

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
    const all = { ...options, viewport: options.viewport ?? DESKTOP };
    const page = await (this.#tabs?.take(this.#browser!, all) ?? this.#browser!.newPage(all));
    const visit = new Visit(page);
    this.visits.push(visit);
    page.context().setDefaultTimeout(WAIT.timeout);
    await page.goto(address);
    return visit;
  }

  /** Ends a test's visits, which must have been quiet. A failed test's tabs are not reused. */
  async endVisits({ task }: TestContext): Promise<void> {
    const visits = this.visits.splice(0);
    const tabs = this.#tabs;
    if (tabs === undefined || task.result?.state === 'fail') {
      await Promise.all(visits.map((it) => it.expectQuiet()));
      return;
    }

    // Chromium keeps a compiled script only for the same URL, so the file names are reused too.
    this.#files = 0;
    await Promise.all(visits.map((it) => it.expectQuietIn(tabs)));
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

  readonly #onConsole = (it: ConsoleMessage) => this.complaints.push(`${it.type()}: ${it.text()}`);
  readonly #onError = (error: Error) => this.complaints.push(String(error));
  readonly #onRequest = (request: Request) => this.requests.push(request.url());

  constructor(readonly page: Page) {
    page.on('console', this.#onConsole);
    page.on('pageerror', this.#onError);
    page.on('request', this.#onRequest);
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
      await this.page.evaluate(readFileSync(AXE, 'utf8'));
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
    this.#expectNoNoise();
  }

  /** Like `expectQuiet`, but puts the tab back instead of closing it. */
  async expectQuietIn(tabs: Tabs): Promise<void> {
    await tabs.putBack(this.page, () => {
      this.page.off('console', this.#onConsole);
      this.page.off('pageerror', this.#onError);
      this.page.off('request', this.#onRequest);
    });
    this.#expectNoNoise();
  }

  #expectNoNoise(): void {
    expect(this.complaints).toEqual([]);
    expect(this.requests.filter((url) => !/^(blob|data):/.test(url))).toHaveLength(1);
  }
}
