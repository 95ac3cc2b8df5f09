import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, type CDPSession, chromium, type Page } from 'playwright-core';
import { length } from '../../src/similarity/chain/derivation.js';
import { textbook } from '../../src/similarity/generate/textbook.js';

/*
 * How quick a page of `sameview explore` is in Chromium: from navigation to the first picture on
 * the screen, for the page as it opens and for an address that leads to a link; and from a key to
 * the next link drawn and laid out. Beside the clock stands the processor time of the page's
 * thread, which other programs on the machine hardly change: that of a step is all of it, with the
 * outline and the painting. Needs the built program: npm run bench -- explore.
 */

const PROGRAM = fileURLToPath(new URL('../../bin/sameview.js', import.meta.url));
const WINDOW = { width: 1280, height: 800 };
const [VISITS, STEPS] = [7, 100];

/** Remembers when the first picture was drawn. */
function watchFirstPicture(): void {
  new MutationObserver((_, observer) => {
    if (document.querySelector('.drawing svg path, .board svg path') === null) return;
    observer.disconnect();
    performance.mark('picture');
  }).observe(document, { childList: true, subtree: true });
}

/** When the browser showed the first frame, which has to have the picture in it. */
async function firstPicture(): Promise<number> {
  const shown = await new Promise<PerformanceEntry>((resolve) => {
    new PerformanceObserver((entries) => {
      const [paint] = entries.getEntriesByName('first-contentful-paint');
      if (paint) resolve(paint);
    }).observe({ type: 'paint', buffered: true });
  });
  const drawn = performance.getEntriesByName('picture')[0]?.startTime ?? Number.POSITIVE_INFINITY;
  if (drawn > shown.startTime) throw new Error('the first frame has no picture');
  return shown.startTime;
}

/** Milliseconds for each of so many steps, until the pictures are laid out again. */
async function walk(steps: number): Promise<number[]> {
  const times: number[] = [];
  const keys = ['ArrowUp', '.', 'ArrowDown', '.'];
  for (let i = 0; i < steps; i++) {
    const start = performance.now();
    document.body.dispatchEvent(
      new KeyboardEvent('keydown', { key: keys[i % keys.length]!, bubbles: true }),
    );
    (document.querySelector('.drawing svg') as SVGGraphicsElement).getBBox();
    times.push(performance.now() - start);
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }
  return times;
}

async function measure(browser: Browser, n: number, folder: string): Promise<string> {
  const f = n - 2;
  const file = join(folder, `${n}.html`);
  const options = ['-n', String(n), '-f', String(f), '-o', file];
  execFileSync(process.execPath, [PROGRAM, 'explore', ...options]);
  const middle = length(textbook({ n, f, rounds: f }).derivation) / 2n + 12n;
  const page = pathToFileURL(file).href;
  const cells = [
    `n=${n}, f=${f}`,
    `${Math.round(statSync(file).size / 1024)} KiB`,
    ...(await opening(browser, page)),
    ...(await opening(browser, `${page}#link=${middle}`)),
    ...(await stepping(browser, `${page}#link=${middle}`)),
  ];
  return `| ${cells.join(' | ')} |`;
}

/** The first picture, on the clock and in processor time. */
async function opening(browser: Browser, address: string): Promise<readonly string[]> {
  const [times, costs]: [number[], number[]] = [[], []];
  for (let i = 0; i < VISITS; i++) {
    const { page, session } = await newPage(browser);
    const before = await taskTime(session);
    await page.goto(address);
    times.push(await page.evaluate(firstPicture));
    costs.push((await taskTime(session)) - before);
    await page.close();
  }
  return [times, costs].map((it) => `${Math.round(quantile(it, 0.5))} ms`);
}

/** A step on the clock, in most cases and in nearly all, and in processor time. */
async function stepping(browser: Browser, address: string): Promise<readonly string[]> {
  const { page, session } = await newPage(browser);
  await page.goto(address);
  await page.locator('.check[data-done]').waitFor({ timeout: 120_000 });
  const before = await taskTime(session);
  const times = await page.evaluate(walk, STEPS);
  const cost = ((await taskTime(session)) - before) / STEPS;
  await page.close();
  return [quantile(times, 0.5), quantile(times, 0.95), cost].map((it) => `${it.toFixed(1)} ms`);
}

async function newPage(browser: Browser): Promise<{ page: Page; session: CDPSession }> {
  const page = await browser.newPage({ viewport: WINDOW });
  await page.addInitScript(watchFirstPicture);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  return { page, session };
}

async function taskTime(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0);
}

function quantile(values: readonly number[], share: number): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length * share)] ?? 0;
}

const COLUMNS = [
  'page',
  'size',
  'first picture',
  'processor',
  'first picture of a link',
  'processor',
  'step, median',
  'step, 95 %',
  'step, processor',
];

const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], {
  encoding: 'utf8',
}).trim();
const browser = await chromium.launch({ executablePath, args: ['--no-sandbox', '--disable-gpu'] });
const folder = mkdtempSync(join(tmpdir(), 'sameview-bench-'));
try {
  console.log(`load of the machine: ${loadavg()[0]?.toFixed(1)}\n`);
  console.log(`| ${COLUMNS.join(' | ')} |\n|${'---|'.repeat(COLUMNS.length)}`);
  for (const n of [4, 10, 100]) console.log(await measure(browser, n, folder));
} finally {
  await browser.close();
  rmSync(folder, { recursive: true });
}
