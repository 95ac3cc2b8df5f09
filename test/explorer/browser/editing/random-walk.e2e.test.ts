import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { Random } from '../../../../src/support/random.js';
import { headerAssets } from '../../../../tools/site/header/assets.js';
import { withHeader } from '../../../../tools/site/header/header.js';
import { sameview } from '../../../app/cli/sameview.js';
import { IS_THOROUGH } from '../../../law.js';
import { WAIT } from '../../../wait.js';
import { sharedChromium, Visit } from '../chromium.js';

const chromium = sharedChromium();

const SITE = 'http://localhost';
const SEED = Number(process.env['SEED'] ?? 1);
const [WALKS, STEPS] = IS_THOROUGH ? [6, 40] : [1, 12];

/** A reader of the site, who remembers the text that they typed last. */
class Reader {
  #tab!: Visit;
  #typed = '';
  #notes = 0;

  /** `opener` stays open, so that the browser keeps its storage. */
  constructor(readonly opener: Visit) {}

  async openTab(): Promise<void> {
    const opened = this.opener.page.waitForEvent('popup');
    await this.opener.page.evaluate((it) => void window.open(it), `${SITE}/explorer.html`);
    this.#tab = new Visit(await opened);
    this.#tab.page.setDefaultTimeout(WAIT.timeout);
    await this.#tab.page.waitForURL(/explorer/);
  }

  async closeTab(): Promise<void> {
    await this.#tab.page.close();
    expect(this.#tab.complaints).toEqual([]);
  }

  readonly moves = {
    type: async () => {
      await this.#edit();
      const note = `# note ${++this.#notes}\n`;
      this.#typed = `${await this.#text()}${note}`;
      await this.#tab.page.locator('.cm-content').focus();
      await this.#tab.press('Control+End');
      await this.#tab.page.keyboard.insertText(note);
      await this.#tab.sees(note.trim());
    },
    explorer: () => this.#follow('Explorer'),
    playground: () => this.#follow('Playground'),
    explore: async () => {
      await this.#edit();
      if (this.#tab.page.url().includes('playground')) return;
      await this.#tab.click('Explore');
      await this.#tab.page.getByRole('link', { name: 'Edit' }).waitFor();
    },
    back: () => this.#tab.page.goBack(),
    reload: () => this.#tab.page.reload(),
    resize: async () => {
      const field = this.#tab.page.locator('.size [name=n]');
      if (!(await field.isVisible())) await this.#follow('Explorer');
      const n = (await field.inputValue()) === '3' ? '4' : '3';
      await field.fill(n);
      await field.press('Enter');
      await this.#tab.page.waitForURL(({ searchParams }) => searchParams.get('n') === n);
    },
    close: async () => {
      await this.closeTab();
      await this.openTab();
    },
  };

  /** Looks for the last text in the editor, and then in each entry of its Documents menu. */
  async expectRecovery(): Promise<void> {
    await this.#edit();
    const menu = this.#tab.page.getByLabel('Documents');
    let index = (await menu.isVisible()) ? await menu.locator('option').count() : 0;
    while ((await this.#text()) !== this.#typed && --index > 0) await menu.selectOption({ index });
    expect(await this.#text()).toBe(this.#typed);
  }

  async #follow(name: string): Promise<void> {
    const { page } = this.#tab;
    await page.locator('.site-header').getByRole('link', { name }).click();
    await page.waitForURL(new RegExp(name, 'i'));
  }

  /** Goes to the nearest editor. */
  async #edit(): Promise<void> {
    const { page } = this.#tab;
    const editor = page.locator('.cm-content');
    const link = page.getByRole('link', { name: 'Edit', exact: true });
    await editor.or(link).waitFor();
    if (await link.isVisible()) await link.click();
    await editor.waitFor();
  }

  async #text(): Promise<string> {
    return (await this.#tab.saved('Download')).text;
  }
}

/** A reader of a site with two pages, which the test answers for in place of a server. */
async function siteReader(): Promise<Reader> {
  const { stdout } = await sameview('explore -n 3 -f 1');
  const pages: Readonly<Record<string, string>> = {
    '/explorer.html': stdout.replace('</head>', '<link rel="self" href="explorer.html"></head>'),
    '/playground.html': readFileSync('dist/playground.html', 'utf8'),
  };
  const assets = headerAssets();
  const opener = await chromium.visit(chromium.save(''));
  await opener.page.context().route(`${SITE}/*`, (route) => {
    const body = withHeader(pages[new URL(route.request().url()).pathname]!, assets);
    return route.fulfill({ contentType: 'text/html', body });
  });
  return new Reader(opener);
}

test.each(Array.from({ length: WALKS }, (_, i) => SEED + i))(
  'the last text can be recovered throughout a random walk with the seed %i',
  async (seed) => {
    const reader = await siteReader();
    const names = Object.keys(reader.moves) as (keyof Reader['moves'])[];
    const choices = [...names, 'type', 'back'] as const;
    const random = new Random(seed);
    await reader.openTab();
    await reader.moves.type();
    for (let i = 0; i < STEPS; i++) {
      await reader.moves[choices[random.below(choices.length)]!]();
      // Recovering moves the reader too, so some moves follow each other directly.
      if (i % 4 === 3) await reader.expectRecovery();
    }
    await reader.closeTab();
  },
  STEPS * 10_000,
);
