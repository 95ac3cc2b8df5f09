import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';
import { launchBrowser } from '../browser.js';
import { rotated } from '../law.js';
import { searchInTestProcess } from '../topics/algorithms/isolation/in-test-process.js';

searchInTestProcess();

const STORY = 'scenarios/replication/replicate-slides/slides.json';
const PROCESSES = '--process-names Alexandria,Bartholomew,Wilhelmina,Maximilian,Montgomery';
const NAMES = `${PROCESSES} --value-names withdraw,advance`;
const LABELLED = `sameview/chain 3
n=4 f=2
0000 # the execution in which everybody proposes zero and nothing fails
≈ 0000 p0@2 # F_1
≈ 0000 p0@1 # the first process is silent from the very start
~ 1000 p0@1 # an_unusually_long_name_without_any_spaces
≈ 1111 # F_4
`;

/** Every kind of figure, with the options that give it long names. */
const FIGURES: readonly (readonly [command: string, names: string])[] = [
  ...[1, 2, 3].flatMap((f) => {
    const model = `-n ${Math.max(4, f + 2)} -f ${f}`;
    return [
      `draw ${model} --levels`,
      `draw ${model} --link 2`,
      `draw ${model} --strip 0..4`,
      `draw ${model} --ends`,
      `draw -n ${3 * f} -f ${f} --failures byzantine`,
      ...(f > 1 ? [`draw ${model}`] : []),
    ].map((command) => [command, NAMES] as const);
  }),
  ['draw -n 4 -f 2 --detour', NAMES],
  ['draw -n 4 -f 2 --detour --width 345pt', NAMES],
  ['draw -n 5 -f 3 --detour --width 345pt', NAMES],
  ['draw -n 5 -f 2 --detour --blank-executions B --blank-witnesses --solution', NAMES],
  ['draw - --levels', NAMES],
  ['draw examples/slides/two-crashes.chain --levels', NAMES],
  ['draw examples/slides/two-crashes.chain --levels --width 345pt', NAMES],
  ['draw -n 5 -f 3 --levels --width 345pt', NAMES],
  ['valence floodset -n 3 -f 1', NAMES],
  ['valence floodset -n 4 -f 2', NAMES],
  ['graph -n 3 -f 1', NAMES],
  [`replicate ${STORY} --table 1`, PROCESSES],
  [`replicate ${STORY}`, PROCESSES],
  ['recover examples/starters/domino.run', PROCESSES],
];

/** The texts that overlap another one or cross the edge of a box. Runs in the page. */
function collisions(markup: string): readonly string[] {
  document.body.innerHTML = markup;
  const root = document.querySelector('svg')!;
  // Each change to a figure in the document would make Chromium rebuild all of its <use> elements.
  root.remove();
  for (let use = root.querySelector('use'); use; use = root.querySelector('use')) {
    const copy = root.querySelector(use.href.baseVal)!.cloneNode(true) as SVGGElement;
    copy.removeAttribute('id');
    copy.setAttribute('transform', `translate(${use.x.baseVal.value},${use.y.baseVal.value})`);
    use.replaceWith(copy);
  }
  document.body.append(root);
  const placed = (selector: string) =>
    [...root.querySelectorAll<SVGGraphicsElement>(selector)]
      .filter((element) => !element.closest('defs'))
      .map((element) => {
        const { x, y, width, height } = element.getBBox();
        const { a: scale, e, f } = root.getCTM()!.inverse().multiply(element.getCTM()!);
        // The bounding box of a text includes blank space above and below its letters.
        const blank = 0.2 * Number(element.getAttribute('font-size'));
        return {
          content: element.textContent,
          hasOutline: getComputedStyle(element).stroke !== 'none',
          left: e + scale * x,
          right: e + scale * (x + width),
          top: f + scale * (y + blank),
          bottom: f + scale * (y + height - blank),
        };
      });
  type Area = Record<'left' | 'right' | 'top' | 'bottom', number>;
  const slack = 0.5;
  const meets = (a: Area, b: Area): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > slack &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;
  const isInside = (a: Area, b: Area): boolean =>
    Math.max(b.left - a.left, a.right - b.right, b.top - a.top, a.bottom - b.bottom) <= slack;
  const texts = placed('text').filter((it) => it.content);
  const outlined = placed('rect').filter((it) => it.hasOutline);
  const { width, height } = root.viewBox.baseVal;
  const page = { left: 0, top: 0, right: width, bottom: height };
  if (texts.length === 0) return ['there is no text'];
  return texts.flatMap((text, i) => [
    ...(isInside(text, page) ? [] : [`"${text.content}" leaves the figure`]),
    ...texts
      .slice(i + 1)
      .filter((other) => meets(text, other))
      .map((other) => `"${text.content}" overlaps "${other.content}"`),
    ...(outlined.some((box) => meets(text, box) && !isInside(text, box))
      ? [`"${text.content}" crosses a box`]
      : []),
  ]);
}

test('in no kind of figure does text overlap other text or cross a box', async (context) => {
  const browser = await launchBrowser(context);
  context.onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const lines = FIGURES.flatMap(([command, names], i) =>
    rotated([command, `${command} ${names}`], i),
  );
  for (const line of lines) {
    const { stdout, stderr } = await sameview(`${line} --format svg`, { stdin: LABELLED });
    expect.soft(stdout, `${line}: ${stderr}`).toContain('<svg');
    if (stdout.includes('<svg'))
      expect.soft([...new Set(await page.evaluate(collisions, stdout))], line).toEqual([]);
  }
});
