import { expect, test } from 'vitest';
import { ProofLevel } from '../../../../src/proof/levels/level.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { generated, stopsOf } from '../../tour/subjects.js';
import { sharedChromium } from '../chromium.js';

const chromium = sharedChromium({ reusesTabs: true });

/** On the site, its own header takes this much of a phone's screen. */
const SITE_HEADER = 38;

/**
 * One level of each kind at each depth, and the tour after its first stop, each as a URL fragment.
 */
function levelsOf(n: number, f: number) {
  const found = new Map<string, string>();
  const visit = (level: ProofLevel) => {
    const { path, action, isLink, size } = level;
    const indices = path.slice(1).map((it) => it.index);
    found.set(`${path.length} ${action.kind} ${isLink}`, `#level=${indices.join('.')}`);
    for (let i = 0; i < size; i++) visit(level.part(i));
  };
  visit(new ProofLevel(textbook({ n, f, rounds: f })));
  const stops = stopsOf(generated({ n, f, rounds: f })).slice(1);
  return [...found.values(), ...stops.map((it) => `#stop=${it.name}`)];
}

async function measure<T>(width: number, height: number, inPage: () => T) {
  const { page } = await chromium.explore('-n 5 -f 3', { viewport: { width, height } });
  await page.locator('.check[data-done]').waitFor();
  const results: [hash: string, result: T][] = [];
  for (const hash of levelsOf(5, 3)) {
    await page.evaluate(async (it) => {
      location.hash = it;
      for (const _ of [1, 2]) await new Promise(requestAnimationFrame);
    }, hash);
    results.push([hash, await page.evaluate(inPage)]);
  }
  expect(results.length).toBeGreaterThan(30);
  return results;
}

test('a phone shows each claim and its first changed messages without scrolling', async () => {
  const results = await measure(390, 760 - SITE_HEADER, () => {
    const end = document.querySelector('.bar')!.getBoundingClientRect().top;
    const boxes = [
      ...document.querySelectorAll('.gist, :is(.pair, .narrow:first-child) .sv-message.sv-changed'),
    ].map((it) => it.getBoundingClientRect());
    const hidden = boxes.filter((it) => it.top < 0 || it.bottom > end || it.right > innerWidth);
    return { shown: boxes.length - hidden.length, hidden: hidden.length };
  });
  expect(results.filter(([, it]) => it.hidden > 0)).toEqual([]);
  expect(results.filter(([, it]) => it.shown > 1).length).toBeGreaterThan(15);
});

test('no level has more than 150 words, apart from its map, diagrams and signs', async () => {
  const results = await measure(1366, 768, () => {
    const chosen = [...document.querySelectorAll('select')]
      .filter((it) => it.checkVisibility())
      .map((it) => it.selectedOptions[0]!.text);
    const skipped = [...document.querySelectorAll<HTMLElement>('svg, select, .lines, .map, .skip')];
    for (const it of skipped) it.style.display = 'none';
    // biome-ignore lint/performance/useDomNodeTextContent: only the visible text counts
    const text = [document.body.innerText, ...chosen].join(' ');
    for (const it of skipped) it.style.display = '';
    return text.split(/\s+/).filter((it) => /\p{L}/u.test(it)).length;
  });
  expect(results.filter(([, words]) => words > 150)).toEqual([]);
});
