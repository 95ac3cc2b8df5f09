import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type TestContext, test } from 'vitest';
import { text } from '../../../src/draw/layout/items.js';
import { svg } from '../../../src/draw/render/svg.js';
import { launchBrowser } from '../../browser.js';
import { sharedFolder, writerIn } from '../../folder.js';
import { IS_THOROUGH } from '../../law.js';
import { tool } from '../../tool.js';
import { SVG_FILES } from './svg-files.js';

const folder = sharedFolder();

test('Chromium ends a text with spans where the table of glyph widths says', async (context) => {
  const labels = ['α_{j+1}^i ≈ β_2^0', 'The quick brown fox jumps over p1’s lazy dog', 'WHY p10?'];
  const items = labels.map((it) => text({ x: 400, y: 20 }, 'end', it, 14, 'caption'));
  const browser = await launchBrowser(context);
  context.onTestFinished(() => browser.close());
  const page = await browser.newPage();
  await page.setContent(
    svg({ width: 500, height: 40, items, title: '', description: '', stroke: 1 }),
  );
  const ends = await page.evaluate(() =>
    [...document.querySelectorAll('text')].map(
      (it) => it.getEndPositionOfChar(it.getNumberOfChars() - 1).x * it.getCTM()!.a,
    ),
  );
  expect(ends.map((end) => Math.abs(end - 400) < 3)).toEqual([true, true, true]);
});

/** Commands that convert each NAME.svg to NAME.png. */
const READERS = {
  Inkscape: ['--export-type=png'],
  LibreOffice: [
    '--headless',
    `-env:UserInstallation=${pathToFileURL(join(folder, 'profile'))}`,
    ...['--convert-to', 'png'],
  ],
};

// These programs are large and slow, so only the thorough run installs them.
if (IS_THOROUGH)
  for (const reader of ['Inkscape', 'LibreOffice'] as const)
    test(`${reader} shows every kind of figure as Chromium does`, async (context) => {
      for (const [kind, share] of await differences(reader, context))
        expect.soft(share, kind).toBeLessThanOrEqual(0.03);
    });

async function differences(
  reader: keyof typeof READERS,
  context: TestContext,
): Promise<ReadonlyMap<string, number>> {
  const files = new Map<string, string>();
  for (const [kind, draw] of Object.entries(SVG_FILES)) files.set(kind, await draw());
  const paths = [...files].map(([kind, markup]) => writerIn(folder)(`${kind}.svg`, markup));
  execFileSync(tool(reader, context), [...READERS[reader], ...paths], {
    cwd: folder,
    stdio: 'pipe',
  });
  const browser = await launchBrowser(context);
  context.onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const shares = new Map<string, number>();
  for (const [kind, markup] of files) {
    // Without its style sheet, an animation is the still picture that the reader should show.
    const still = markup.replace(/<style>.*?<\/style>/s, '');
    const urls = [
      `data:image/svg+xml,${encodeURIComponent(still)}`,
      `data:image/png;base64,${readFileSync(join(folder, `${kind}.png`), 'base64')}`,
    ];
    shares.set(kind, await page.evaluate(misplacedInk, urls));
  }
  return shares;
}

/**
 * The dark pixels of either image that have no ink nearby in the other, as a share of those in the
 * first. Faint ink counts as a match, because programs smooth thin lines differently. Runs in the
 * page.
 */
async function misplacedInk(urls: readonly string[]): Promise<number> {
  const images = urls.map((src) => Object.assign(new Image(), { src }));
  await Promise.all(images.map((it) => it.decode()));
  const { width, height } = images[0]!;
  const [expected, actual] = images.map((image) => {
    const canvas = new OffscreenCanvas(width, height).getContext('2d')!;
    canvas.fillStyle = 'white';
    canvas.fillRect(0, 0, width, height);
    canvas.drawImage(image, 0, 0, width, height);
    const { data } = canvas.getImageData(0, 0, width, height);
    return data.filter((_, i) => i % 4 === 1);
  });
  const steps = [0, -1, 1, -2, 2, -3, 3, -4, 4];
  const nearby = steps.flatMap((dy) => steps.map((dx) => dy * width + dx));
  const isDark = (green: number) => green < 180;
  const missing = (from: Uint8ClampedArray, other: Uint8ClampedArray) =>
    from.filter(
      (green, pixel) => isDark(green) && !nearby.some((it) => (other[pixel + it] ?? 255) < 210),
    ).length;
  const total = expected!.filter(isDark).length;
  return (missing(expected!, actual!) + missing(actual!, expected!)) / total;
}
