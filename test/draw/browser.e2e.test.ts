import type { Browser, Page } from 'playwright-core';
import { afterAll, expect, type TestContext, test } from 'vitest';
import type { Figure } from '../../src/draw/layout/figure.js';
import { layOutPicture } from '../../src/draw/layout/lay-out-picture.js';
import { overview } from '../../src/draw/layout/overview.js';
import { single } from '../../src/draw/model/picture.js';
import { svg } from '../../src/draw/render/svg.js';
import { EXERCISES, type ExerciseName } from '../../src/topics/teaching/exercise-types.js';
import { sheetFigure } from '../../src/topics/teaching/print/sheet-figure.js';
import { en } from '../../src/topics/teaching/texts/en.js';
import { sameview } from '../app/cli/sameview.js';
import { launchBrowser } from '../browser.js';
import { sampled } from '../law.js';
import { worksheet } from '../topics/teaching/one-size.js';
import { OUTLINES, PICTURES, run, SIZES } from './examples.js';
import { link } from './link-picture.js';

let browser: Browser | undefined;

async function open(
  context: TestContext,
  options: Parameters<Browser['newPage']>[0] = {},
): Promise<Page> {
  browser ??= await launchBrowser(context);
  return browser.newPage(options);
}

afterAll(() => browser?.close());

/**
 * The texts that leave the frame or overlap another one, as the browser measures them. Runs in the
 * page. A shared group is measured at every place where it is used.
 */
function faults(markup: string): readonly string[] {
  document.body.innerHTML = markup;
  const root = document.querySelector('svg') as SVGSVGElement;
  for (let use = root.querySelector('use'); use; use = root.querySelector('use')) {
    const copy = root.querySelector(use.href.baseVal)?.cloneNode(true) as SVGGElement;
    copy.removeAttribute('id');
    copy.setAttribute(
      'transform',
      `translate(${use.getAttribute('x') ?? 0},${use.getAttribute('y') ?? 0})`,
    );
    use.replaceWith(copy);
  }
  const frames = [...root.querySelectorAll('text')]
    .filter((text) => !text.closest('defs'))
    .map((text) => {
      const { x, y, width, height } = text.getBBox();
      const { a: scale, e, f } = root.getCTM()!.inverse().multiply(text.getCTM()!);
      return {
        content: text.textContent,
        left: e + scale * x,
        top: f + scale * y,
        right: e + scale * (x + width),
        bottom: f + scale * (y + height),
      };
    });
  const [, , width, height] = (root.getAttribute('viewBox') ?? '').split(' ').map(Number);
  const outside = frames.filter(
    (it) => it.left < 0 || it.top < 0 || it.right > (width ?? 0) || it.bottom > (height ?? 0),
  );
  const overlapping = frames.flatMap((a, i) =>
    frames.slice(i + 1).flatMap((b) => {
      const apart =
        a.right <= b.left + 0.5 ||
        b.right <= a.left + 0.5 ||
        a.bottom <= b.top + 0.5 ||
        b.bottom <= a.top + 0.5;
      return apart ? [] : [`"${a.content}" overlaps "${b.content}"`];
    }),
  );
  return [
    ...(frames.length === 0 ? ['no text at all'] : []),
    ...outside.map((it) => `"${it.content}" leaves the frame`),
    ...overlapping,
  ];
}

async function measured(page: Page, figure: Figure): Promise<readonly string[]> {
  return page.evaluate(faults, svg(figure));
}

test('no text overlaps another or leaves the frame, in any size', async (context) => {
  const page = await open(context);
  for (const [n, rounds] of sampled(SIZES)) {
    const execution = `${'01'.repeat(n).slice(0, n)} p0@1-p${n - 1}`;
    const first = { run: run(execution, rounds), name: 'β_2^0' };
    const second = { run: run(`${execution} p1@${rounds}`, rounds), name: 'α_1^0' };
    const relation = { kind: 'similar', witness: 2 } as const;
    for (const figure of [
      layOutPicture(single(second)),
      layOutPicture(single(second), { width: 300, size: 'compact' }),
      layOutPicture(link({ first, second, relation, differ: [n - 1], caption: 'a link' }), {
        width: 700,
      }),
    ])
      expect(await measured(page, figure), `n=${n}, rounds=${rounds}`).toEqual([]);
  }
});

test('no text overlaps other text or leaves the frame in any example figure', async (context) => {
  const page = await open(context);
  for (const [name, picture] of Object.entries(PICTURES).filter(([name]) => name !== 'bare')) {
    expect(await measured(page, layOutPicture(picture)), name).toEqual([]);
    expect(await measured(page, layOutPicture(picture, { width: 320 })), `${name}, narrow`).toEqual(
      [],
    );
  }
  for (const [name, outline] of Object.entries(OUTLINES))
    expect(await measured(page, overview(outline)), name).toEqual([]);
});

test('no text leaves a worksheet’s figures, for 3 to 8 processes', async (context) => {
  const page = await open(context);
  const names = Object.keys(EXERCISES) as readonly ExerciseName[];
  for (const n of sampled([3, 4, 5, 6, 7, 8])) {
    const { exercises } = worksheet({ n, f: 1, rounds: 1 }, n, { names });
    for (const { title, picture: draw } of exercises)
      for (const picture of draw ? [draw(false), draw(true)] : []) {
        const faulty = await measured(page, sheetFigure(picture, en, 1).figure);
        expect(
          faulty.filter((fault) => !fault.includes('overlaps')),
          `${title}, n=${n}`,
        ).toEqual([]);
      }
  }
});

test('an animation plays link by link, or shows its last frame without motion', async (context) => {
  const page = await open(context);
  const { stdout } = await sameview('draw -n 3 -f 1 --animate --format svg');
  await page.setContent(stdout);
  const markupAt = (seconds: number) =>
    page.evaluate((time) => {
      for (const it of document.getAnimations()) {
        it.pause();
        it.currentTime = 1000 * time;
      }
      const copy = document.querySelector('svg')!.cloneNode(true) as Element;
      const copies = copy.querySelectorAll('.sv-layer');
      for (const [i, layer] of document.querySelectorAll('.sv-layer').entries())
        if (getComputedStyle(layer).opacity === '0') copies[i]!.remove();
        else copies[i]!.replaceWith(...copies[i]!.childNodes);
      return copy.outerHTML;
    }, seconds);
  const frames: string[] = [];
  for (let i = 0; i < 17; i++) frames.push(await markupAt(2.5 + 2 * i));
  await page.emulateMedia({ reducedMotion: 'reduce' });
  expect(await markupAt(0)).toBe(frames.at(-1));
  expect(new Set(frames).size).toBe(17);
  expect(frames[1]).toContain(' is lost. ');
  expect(frames.at(-1)).toContain('so no algorithm');
  for (const frame of frames) expect(await page.evaluate(faults, frame)).toEqual([]);
});

test('a figure is light by default, and can be dark or follow the system', async (context) => {
  const coloursIn = async (
    colorScheme: 'light' | 'dark',
    theme?: 'auto' | 'dark',
  ): Promise<readonly string[]> => {
    const page = await open(context, { colorScheme });
    await page.setContent(svg(layOutPicture(PICTURES.strip), { theme }));
    return page.evaluate(() => {
      const styleOf = (selector: string) => getComputedStyle(document.querySelector(selector)!);
      const { fill } = styleOf('rect.sv-paper');
      return [fill, styleOf('path.sv-process').stroke, styleOf('text.sv-name').fill];
    });
  };
  const [light, dark] = [await coloursIn('light', 'auto'), await coloursIn('dark', 'auto')];
  expect([await coloursIn('dark'), await coloursIn('light', 'dark')]).toEqual([light, dark]);
  expect(light[0]).toBe('rgb(255, 255, 255)');
  expect(light.filter((colour, i) => colour === dark[i])).toEqual([]);
});

test('a superscript starts to the right of its slanted base', async (context) => {
  const page = await open(context);
  await page.setContent(svg(layOutPicture(single({ run: run('000', 1), name: 'α^i' }))));
  const gap = await page.evaluate(() => {
    const title = document.querySelector('text') as SVGTextElement;
    return title.getStartPositionOfChar(1).x - title.getEndPositionOfChar(0).x;
  });
  expect(gap).toBeGreaterThan(1.5);
});
