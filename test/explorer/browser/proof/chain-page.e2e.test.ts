import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { at } from '../../../../src/similarity/chain/chain.js';
import { length } from '../../../../src/similarity/chain/derivation.js';
import { short } from '../../../../src/similarity/generate/short/short.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { rotated } from '../../../law.js';
import { sharedChromium } from '../chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

const CHAIN = textbook({ n: 4, f: 2, rounds: 2 });
const nth = (index: bigint) => formatExecution(at(CHAIN, index).execution);

describe('the page of a generated chain', () => {
  test('needs no other file, and checks the whole chain in a worker', async () => {
    const visit = await chromium.explore('-n 4 -f 2');
    expect(await visit.text('h1')).toBe(
      'No algorithm solves consensus in 2 rounds with n=4 processes and up to 2 crashes.',
    );
    expect(await visit.executions()).toEqual([nth(0n), nth(148n)]);
    await visit.sees('All 148 links were just checked in your browser.');
    expect(visit.requests.filter((url) => url.startsWith('blob:'))).toHaveLength(1);
  });

  test('shows and checks the chain that --strategy short selects', async () => {
    const model = { n: 4, f: 2, rounds: 2 };
    const { derivation } = short(model);
    const visit = await chromium.explore('-n 4 -f 2 --strategy short #link=20');
    expect(await visit.executions()).toEqual(
      [19n, 20n].map((index) => formatExecution(at(short(model), index).execution)),
    );
    await visit.sees(`All ${length(derivation)} links were just checked in your browser.`);
    expect(await visit.text('.top')).toContain('short chain');
  });

  test('names the failure model in its heading and checks the chain in that model', async () => {
    const visit = await chromium.explore('-n 4 -f 2 --failures one-per-round');
    expect(await visit.text('h1')).toBe(
      'No algorithm solves consensus in 2 rounds with n=4 processes and up to 2 crashes ' +
        '(at most one per round).',
    );
    await visit.sees('All 148 links were just checked in your browser.');
  });

  test('can be used with the keyboard alone', async () => {
    const visit = await chromium.explore('-n 4 -f 2');
    const { page } = visit;
    await visit.press('.', '.', '.', ',');
    expect(await visit.executions()).toEqual([nth(1n), nth(2n)]);
    await visit.press('End');
    expect(await visit.executions()).toEqual([nth(147n), nth(148n)]);
    await visit.press('Home', 'Shift+ArrowRight', 'Shift+ArrowRight');
    expect(await visit.executions()).toEqual([nth(73n), nth(74n)]);
    await visit.jumpTo('α^3');
    expect(await visit.title()).toBe('Link 111');
    await visit.jumpTo('149');
    expect(await page.getByText('No such link').count()).toBe(1);
    await visit.jumpTo('42');
    expect(await visit.executions()).toEqual([nth(41n), nth(42n)]);
    await visit.press('?');
    expect(await page.locator('dialog').isVisible()).toBe(true);
    await visit.press('Escape', 'v');
    expect(await visit.text('.process-view h3')).toMatch(/^p\d’s view/);
  });

  test('the Back button returns to the link before a jump, skipping single steps', async () => {
    const visit = await chromium.explore('-n 3 -f 1');
    await visit.press('.', '.', '.', 'End', ',');
    expect(await visit.title()).toBe('Link 14');
    await visit.page.waitForURL(/link=14/);
    await visit.page.goBack();
    await expect.poll(() => visit.title()).toBe('Link 3');
  });

  test.each([
    { line: 'explore -n 8 -f 3', link: 5000, width: 1280, height: 800 },
    // The same window at a zoom of 200 %.
    { line: 'explore -n 4 -f 2', link: 40, width: 640, height: 400 },
  ])('shows both executions at once in $width × $height pixels, with readable text', async (it) => {
    const { line, link, ...viewport } = it;
    const visit = await chromium.open(`${await chromium.write(line)}#link=${link}`, { viewport });
    const boxes = await visit.page.evaluate(() => {
      const boxOf = (it: Element) => it.getBoundingClientRect();
      const { top: start } = boxOf(document.querySelector('main')!);
      const { top: end } = boxOf(document.querySelector('.bar')!);
      const pictures = [...document.querySelectorAll('.link-view .drawing svg')].map(boxOf);
      const texts = [...document.querySelectorAll<SVGTextElement>('.link-view .drawing text')];
      const sizes = texts.map((it) => Number(it.getAttribute('font-size')) * it.getScreenCTM()!.a);
      return {
        isWhole: pictures.every(({ top, bottom }) => top >= start && bottom <= end),
        pictures: pictures.length,
        smallest: Math.min(...sizes),
      };
    });
    expect(boxes).toMatchObject({ isWhole: true, pictures: 2 });
    expect(boxes.smallest).toBeGreaterThanOrEqual(11);
  });

  test('draws the changed message three times as thick as any other', async () => {
    const { page } = await chromium.explore('-n 4 -f 2 #link=1');
    const widest = (selector: string) =>
      page
        .locator(`.pair .sv-message${selector}`)
        .evaluateAll((all) =>
          Math.max(...all.map((it) => Number.parseFloat(getComputedStyle(it).strokeWidth))),
        );
    await expect.poll(() => widest('.sv-changed')).toBeGreaterThan(0);
    expect(await widest('.sv-changed')).toBeGreaterThanOrEqual(
      3 * (await widest(':not(.sv-changed)')),
    );
  });

  test('plays the chain automatically and stops at the last link', async () => {
    const visit = await chromium.explore('-n 3 -f 1');
    await visit.page.getByText('More', { exact: true }).click();
    await visit.page.getByLabel('Speed').selectOption('25/s');
    await visit.page.locator('body').focus();
    await visit.page.locator('button.play').click();
    await expect.poll(() => visit.title()).toBe('Link 15');
    await visit.page.getByRole('button', { name: 'Play', exact: true }).waitFor();
  });

  test('opens at the link, process and tab given in the URL', async () => {
    const address = await chromium.write('explore -n 4 -f 2');
    const visit = await chromium.open(`${address}#link=77&process=p3&tab=process`);
    expect(await visit.title()).toBe('Link 77');
    // Its mark stands beside the heading.
    expect(await visit.text('.process-view h3')).toBe('p3’s viewsame view in both');
    await visit.press('.');
    await visit.page.waitForFunction(() => location.hash === '#link=78&process=p3&tab=process');
    await visit.page.evaluate(() => {
      location.hash = '#link=5';
    });
    await expect.poll(() => visit.title()).toBe('Link 5');
    const nonsense = await chromium.open(`${address}#link=99999999&process=p99&tab=%3Cimg%3E`);
    expect(await nonsense.title()).toBe('Link 148');
  });

  test('follows the system’s light or dark theme unless the reader chooses one', async () => {
    const address = await chromium.write('explore -n 3 -f 1');
    const paper = () => getComputedStyle(document.body).backgroundColor;
    const visit = await chromium.open(address, { colorScheme: 'dark' });
    expect(await visit.page.evaluate(paper)).toBe('rgb(21, 24, 28)');
    const colours = visit.page.getByRole('button', { name: /^Colours/ });
    await colours.click();
    expect(await visit.page.evaluate(paper)).toBe('rgb(255, 255, 255)');
    await colours.click();
    expect(await visit.page.evaluate(paper)).toBe('rgb(21, 24, 28)');
    await visit.page.emulateMedia({ media: 'print' });
    expect(await visit.page.evaluate(paper)).toBe('rgb(255, 255, 255)');
  });

  test('saves the diagram as SVG, TikZ and PNG', async () => {
    const visit = await chromium.explore('-n 4 -f 1');
    for (const [format, name, start] of [
      ['SVG', 'stop-goal.svg', /^<svg xmlns=/],
      ['TikZ', 'stop-goal.tex', /^\\documentclass/],
      ['PNG', 'stop-goal.png', /^.PNG/],
    ] as const)
      expect(await visit.savedPicture(format)).toEqual({
        name,
        text: expect.stringMatching(start),
      });
  });

  const WIDTHS = [360, 1280];

  test.each(WIDTHS)(
    'fits in a window %d pixels wide and has no axe-core accessibility violations',
    async (width) => {
      const address = await chromium.write('explore -n 4 -f 2');
      const places = [
        ['#level=1.0.1', 'light'],
        ['#link=40&tab=process&process=p3', 'dark'],
      ] as const;
      for (const [hash, colorScheme] of rotated(places, WIDTHS.indexOf(width))) {
        const visit = await chromium.open(address + hash, {
          viewport: { width, height: 760 },
          colorScheme,
        });
        expect(await visit.overflow()).toBeLessThanOrEqual(0);
        expect(await visit.violations()).toEqual([]);
      }
    },
  );
});

describe('the graph of all executions', () => {
  test('marks the chain’s current link, and jumps to another link when clicked', async () => {
    const visit = await chromium.explore('-n 3 -f 1 #tab=graph&link=7');
    const { page } = visit;
    const here = page.locator('.graph > svg .here');
    await here.waitFor({ state: 'attached' });
    const before = await here.getAttribute('d');
    await visit.press('.');
    expect(await here.getAttribute('d')).not.toBe(before);
    await page.locator('.graph > svg').click({ position: { x: 5, y: 200 } });
    expect(await visit.title()).not.toBe('Link 8');
    expect(await visit.violations()).toEqual([]);
  });
});

describe('the page of a hundred processes', () => {
  const chain = textbook({ n: 100, f: 98, rounds: 98 });
  const middle = length(chain.derivation) / 2n + 12345n;

  test('jumps straight to the middle of the chain and says what it does not draw', async () => {
    const visit = await chromium.explore('-n 100 -f 98');
    const { page } = visit;
    await visit.jumpTo(String(middle));
    expect(await visit.title()).toBe(
      `Link ${String(middle).slice(0, 6)}…${String(middle).slice(-6)}`,
    );
    const names = await page.locator('.execution span.notation').allTextContents();
    expect((await visit.savedPicture('SVG')).name).toBe(
      `link-${String(middle).slice(0, 6)}--${String(middle).slice(-6)}.svg`,
    );
    expect(names.map((name) => name.trim().slice(-6))).toEqual([
      String(middle - 1n).slice(-6),
      String(middle).slice(-6),
    ]);
    const { crashes } = at(chain, middle).execution;
    expect((await visit.executions())[1]).toContain(`${crashes.length} of 100`);
    expect(await visit.text('.notes')).toMatch(
      /95 of 100 processes and their messages are not shown/,
    );
    await visit.click('More processes');
    expect(await visit.text('.notes')).toMatch(
      /93 of 100 processes and their messages are not shown/,
    );
    await page.locator('.minimap > svg').click({ position: { x: 2, y: 2 } });
    await page.getByText('Rounds 1 to 3 of 98', { exact: true }).waitFor();
    await page.getByText('more levels').waitFor();
    expect(await visit.violations()).toEqual([]);
    expect(await visit.overflow()).toBeLessThanOrEqual(0);
  });
});

describe('the page of a chain that the user wrote', () => {
  const links = '~p0 0000 p1@2-p3\n~p0 0000 p1@2:p0\n~p3 0000 p1@2\n~p3 0000 p1@1-p2\n';
  const bad = `sameview/chain 1\nn=4 f=2 rounds=2\n\n0000\n${links}`;

  test('opens at the invalid link and shows the diagnostic', async () => {
    const visit = await chromium.explore('-', { stdin: bad });
    expect(await visit.title()).toBe('Link 4');
    expect(await visit.text('.verdict')).toMatch(
      /^rejected: link 4 is invalid .*<stdin>:8:2: link\.view-differs: /,
    );
    expect(await visit.text('.relation')).toContain('≁');
    expect(await visit.violations()).toEqual([]);
    await visit.press('v');
    const told = visit.page.getByRole('button', { name: 'p1 only here: expand its message' });
    const nested = await visit.count('.nested');
    await told.focus();
    await visit.press('Enter');
    expect(
      await visit.page.evaluate(() => document.activeElement?.getAttribute('aria-label')),
    ).toMatch(/^p1 only here: collapse/);
    expect(await visit.count('.nested')).toBe(nested + 1);
    expect(await visit.violations()).toEqual([]);
    await visit.press('v');
    await visit.press(',');
    expect(await visit.text('.relation')).toContain('~');
    await visit.press('.', '.');
    expect(await visit.title()).toBe('Link 4');
  });

  test('shows omission failures and non-binary inputs', async () => {
    const model = 'n=4 f=2 rounds=2 failures=general-omission values=3';
    const stdin =
      `sameview/chain 2\n${model}\n\n0120\n~p1 0120 p0!2-p3\n~p1 0120 p3?2-p0\n~p2 0120 ` +
      'p3?2-p0 p1!2-p0\n';
    const visit = await chromium.explore('- #link=2', { stdin });
    expect(await visit.executions()).toEqual(['0120 p0!2-p3', '0120 p3?2-p0']);
    expect(await visit.text('.top')).toContain('failures: general-omission3 values');
    const names = await visit.page.locator('.execution svg text.sv-process').allTextContents();
    expect(names).toEqual(['p0!', 'p1', 'p2', 'p3', 'p0', 'p1', 'p2', 'p3?']);
    expect(await visit.text('.board-legend')).toContain('! omits to send? omits to receive');
    expect(await visit.text('.gist')).toContain(
      'p0 no longer fails, but the messages that it lost are still not received. p3 fails, but',
    );
    await visit.sees('All 3 links were just checked in your browser.');
    await visit.page.getByLabel('as seen by').selectOption('p3');
    await visit.press('v');
    expect(await visit.text('.process-view h3')).toBe(
      'p3’s viewfaulty, but the same while it runs in both',
    );
    expect(await visit.violations()).toEqual([]);
  });

  test('lists the gaps of a sketch as check does', async () => {
    const stdin = 'sameview/chain 1\nn=3 f=1\n000\n≈ 100\n≈ 111\n';
    const visit = await chromium.explore('-', { stdin });
    expect(await visit.page.locator('.verdict li').allTextContents()).toEqual([
      'line 4  000 ≈ 100  5 links',
      'line 5  100 ≈ 111  10 links',
    ]);
  });

  test('does not show an unfinished chain as a proof', async () => {
    const stdin = 'sameview/chain 1\nn=3 f=1 rounds=1\n\n000\n~p1 000 p0@1-p2\n';
    const visit = await chromium.explore('-', { stdin });
    expect(await visit.text('.verdict')).toMatch(
      /^unfinished: 1 link, but not the lower bound \(a valid chain from 000 to 000 p0@1-p2\)/,
    );
    expect(await visit.count('.verdict[data-tone=open]')).toBe(1);
    await visit.sees('The only link was just checked');
  });

  test('shows markup in a file as text', async () => {
    const evil = '</script><img src=x onerror=alert(1)><script>alert(2)</script>';
    const story = { format: 'sameview/replication', version: 1, servers: 3, steps: [] };
    const visit = await chromium.explore('-', { stdin: JSON.stringify({ ...story, title: evil }) });
    expect(await visit.text('h1')).toBe(evil);
    expect(await visit.count('img')).toBe(0);
    expect(await visit.page.evaluate(() => document.scripts.length)).toBe(2);
  });

  test('runs no script but its own, even if another one gets into the page', async () => {
    const page = await chromium.write('explore -n 3 -f 1');
    const html = readFileSync(fileURLToPath(page), 'utf8');
    const smuggled = html.replace(
      '</body>',
      '<script>document.title = "caught"</script><img src="x.png"></body>',
    );
    const visit = await chromium.open(chromium.save(smuggled));
    expect(await visit.page.title()).not.toBe('caught');
    expect(visit.requests.splice(1, 1)).toEqual([expect.stringContaining('x.png')]);
    expect(
      visit.complaints.splice(0).filter((it) => /Content Security Policy/.test(it)),
    ).toHaveLength(2);
  });
});

describe('the page of an algorithm', () => {
  test('leads to the link where the decision changes', async () => {
    const visit = await chromium.explore('--algorithm floodset -n 4 -f 2 -r 2');
    await visit.click('Tipping point');
    expect(await visit.title()).toBe('Link 126');
    // Four inputs and two decisions in each execution.
    expect(await visit.count('.pair rect:is(.sv-value, .sv-one)')).toBe(12);
    expect(await visit.count('.samples span')).toBeGreaterThan(100);
    expect(await visit.violations()).toEqual([]);
  });
});
