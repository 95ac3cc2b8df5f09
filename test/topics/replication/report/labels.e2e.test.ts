import { expect, test } from 'vitest';
import { render } from '../../../../src/draw/output/render.js';
import { runPicture } from '../../../../src/topics/replication/report/picture.js';
import { EVERY_FAULT } from '../../../../src/topics/replication/search/schedule.js';
import { launchBrowser } from '../../../browser.js';
import { randomSchedule } from '../search/random-schedule.js';

/** Pictures of ten random runs with their names. */
const PICTURES = Array.from({ length: 10 }, (_, seed) => {
  const cluster = { servers: 3, leaders: 2, slots: 2, fill: 'no-op', broken: undefined } as const;
  const { run } = randomSchedule({ ...EVERY_FAULT, cluster, seed, steps: 40 });
  return render(runPicture(run, { title: `seed ${seed}` }), { format: 'svg' });
});

test('no two labels in a figure overlap in Chromium', async (context) => {
  const browser = await launchBrowser(context);
  try {
    const page = await browser.newPage();
    await page.setContent('<svg><text x="9" y="20">a2</text><text x="9" y="20">b</text></svg>');
    expect(await page.evaluate(OVERLAPS)).toEqual(['a2 | b']);
    for (const picture of PICTURES) {
      await page.setContent(picture);
      expect(await page.evaluate(OVERLAPS)).toEqual([]);
    }
  } finally {
    await browser.close();
  }
});

/** Runs in the page: pairs of texts whose boxes have more in common than their margins. */
const OVERLAPS = `(() => {
  const texts = [...document.querySelectorAll('svg text')];
  const boxOf = (it) => it.getBoundingClientRect().toJSON();
  const boxes = texts.map((it) => ({ text: it.textContent, ...boxOf(it) }));
  return boxes.flatMap((a, i) => boxes.slice(i + 1).flatMap((b) =>
    a.left < b.right - 1 && b.left < a.right - 1 && a.top < b.bottom - 3 && b.top < a.bottom - 3
      ? [a.text + ' | ' + b.text] : []));
})()`;
