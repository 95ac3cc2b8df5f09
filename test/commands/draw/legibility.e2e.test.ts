import { afterAll, expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import type { KindName } from '../../draw/output/figure-kinds.js';

const STORY = 'scenarios/replication/replicate-slides/slides.json';
const TWO_CRASHES = 'examples/slides/two-crashes.chain';

/** Every kind of figure, in the sizes that the manual uses. */
const COMMANDS: Record<KindName, readonly string[]> = {
  'chain-table': [
    'draw -n 5 -f 1 --strip 3..14',
    "draw '0110 p0@1-p3' -r 2 --highlight p3",
    'draw alpha^0 alpha_1^0 -n 4',
    'draw alpha_j^1 -n 4',
    'draw -n 3 -f 1',
    'draw -n 4 -f 1',
    'draw -n 4 -f 1 --strip 0..7 --blank-executions 2 --blank-witnesses',
    'draw -n 6 -f 4 --link 20000',
    'draw examples/slides/general.chain',
    `draw ${TWO_CRASHES}`,
  ],
  diagrams: [
    'refute floodset -n 4 -f 2 -r 2',
    'recover examples/starters/domino.run',
    'recover examples/starters/domino.run --steps',
    `replicate ${STORY} --messages all`,
  ],
  general: ['draw -n any', 'draw alpha^i', 'draw alpha_j^i', 'draw beta_j^i'],
  induction: ['draw -f any'],
  detour: ['draw -n 4 -f 2 --detour'],
  outline: ['draw -n 4 -f 2 --outline', 'draw -n 6 -f 4 --outline'],
  argument: ['draw -n 4 -f 2', 'draw -n 5 -f 3', 'draw -n 6 -f 4', 'draw -n 10 -f 5'],
  ring: ['draw -n 3 -f 1 --failures byzantine', 'draw -n 6 -f 2 --failures byzantine'],
  tree: ['valence floodset -n 3 -f 1', 'valence floodset -n 4 -f 2'],
  graph: ['graph -n 3 -f 1'],
  'slot-tables': [`replicate ${STORY} --slots`],
  phases: [`replicate ${STORY}`, 'replicate duel'],
  levels: ['draw -n 4 -f 2 --levels', 'draw -n 5 -f 3 --levels', `draw ${TWO_CRASHES} --levels`],
};

const outputs = new Map<string, ReturnType<typeof sameview>>();

afterAll(() => outputs.clear());

/** Runs each command only once, because several tests examine the same figure. */
function outputOf(line: string) {
  const output = outputs.get(line) ?? sameview(line);
  outputs.set(line, output);
  return output;
}

/** The sizes in points of a TikZ figure's pictures, and of its smallest text. */
async function measured(line: string) {
  const { stdout, stderr } = await outputOf(`${line} --format tikz`);
  const pictures = [...stdout.matchAll(/\[x=([\d.]+)pt.*?rectangle \((.*?),(.*?)\);/gs)].map(
    ([, unit, width, height]) => ({
      width: Number(unit) * Number(width),
      height: Number(unit) * Number(height),
    }),
  );
  return { pictures, smallest: smallestText(stdout), stderr };
}

/** A process's line, an edge or a tree's node. */
const DRAWING = /% sv (?:process line|process muted line|edge line|lemma box)/;
/** Something that neither a sentence nor a legend has. */
const DIAGRAM_PART = /% sv (?:process|edge|lemma|link|value text)/;
const LABEL = /\\sameviewtext\(.*% sv (?!note|caption)/;

const ROW_HEADING = /Step \d.*% sv name/;

const TEXT_NODE = /\\node\[sv (?!relation).*?scale=([\d.]+)\] .*?\{.+\};/g;
const SLIDE_TEXT = /\\sameviewtext\(.*?\).\{([\d.]+)\}\{.+\}% sv (?!relation)/g;

/** The size in points of the smallest text other than a relation's index. */
function smallestText(tikz: string): number {
  const texts = [...tikz.matchAll(TEXT_NODE), ...tikz.matchAll(SLIDE_TEXT)];
  return 10 * Math.min(...texts.map((it) => Number(it[1])));
}

test.each(Object.values(COMMANDS).flat())(
  '%s has text of at least 7 pt, in pictures that fit a page',
  async (line) => {
    const { pictures, smallest, stderr } = await measured(line);
    expect(smallest).toBeGreaterThanOrEqual(7);
    expect(smallest).toBeLessThan(10);
    expect(Math.max(...pictures.map((it) => it.width))).toBeLessThanOrEqual(345.1);
    expect(Math.max(...pictures.map((it) => it.height))).toBeLessThanOrEqual(550.1);
    const height = pictures.reduce((sum, it) => sum + it.height, 0);
    expect(stderr.includes('continues over')).toBe(height > 598.1);
    expect(stderr.includes('outside a figure')).toBe(height > 525.1);
    expect(pictures.length > 1).toBe(height > 550.1);
  },
);

test.each(Object.values(COMMANDS).flat())(
  '%s has no slide with an unlabelled drawing, and shows each text in 8 pt',
  async (line) => {
    const { stdout } = await outputOf(`${line} --format beamer`);
    for (const show of stdout.split('\\else % 16:9')) {
      expect(smallestText(show)).toBeGreaterThanOrEqual(8);
      expect(smallestText(show)).toBeLessThan(12);
      const slides = show.split('\\only<').slice(1);
      expect(slides.findIndex((it) => DRAWING.test(it) && !LABEL.test(it))).toBe(-1);
    }
  },
);

const { outline: _lists, ...WITH_DIAGRAMS } = COMMANDS;

test.each([...Object.values(WITH_DIAGRAMS).flat(), 'draw -n 4 -f 2 --detour --blank-witnesses'])(
  '%s has no overlay with only words',
  async (line) => {
    const { stdout } = await outputOf(`${line} --format beamer`);
    const pictures = stdout.split('\\resizebox{\\linewidth}').slice(1);
    expect(pictures).not.toHaveLength(0);
    expect(pictures.findIndex((picture) => !DIAGRAM_PART.test(picture))).toBe(-1);
  },
);

test.each([
  [4, 2],
  [5, 2],
  [5, 3],
  [7, 1],
])(
  'the argument for n=%i and f=%i fits an A4 article’s page, or one slide per row',
  async (n, f) => {
    const { pictures, smallest } = await measured(`draw -n ${n} -f ${f}`);
    expect(smallest).toBeGreaterThanOrEqual(7);
    expect(pictures.reduce((sum, it) => sum + it.height, 0)).toBeLessThanOrEqual(598);
    const { stdout } = await outputOf(`draw -n ${n} -f ${f} --format beamer`);
    for (const show of stdout.split('\\else % 16:9')) {
      const slides = show.split('\\only<');
      const first = slides.findIndex((it) => ROW_HEADING.test(it));
      const last = slides.findLastIndex((it) => ROW_HEADING.test(it));
      expect(slides.slice(first, last + 1)).toHaveLength(2 * f);
    }
  },
);

test('the figure for any f leaves room for a caption on an article’s page', async () => {
  const { pictures, stderr } = await measured('draw -f any');
  expect(pictures).toHaveLength(1);
  expect(stderr).toBe('');
});

test.each([
  ['-n 4 -f 2', 1],
  ['-n 4 -f 2 --no-caption', 1],
  ['-n 7 -f 1', 1],
  ['-n 3 -f 1 --levels', 1],
  ['-n 4 -f 2 --detour', 1],
  ["'0000 ~ 0000 p0@1-p3 ~ 0000 p0@1-p2,p3' -f 2", 1],
  ['-n 3 -f 1', 0],
  ['-n 4 -f 2 --no-text', 0],
  ['-n 4 -f 2 --blank-witnesses', 0],
  ['-n 4 -f 2 --detour --blank-witnesses', 0],
])('the slides for %s state full information %i times', async (options, times) => {
  const { stdout } = await outputOf(`draw ${options} --format beamer`);
  const [narrow] = stdout.split('\\else % 16:9');
  expect(narrow!.split('information')).toHaveLength(times + 1);
});

test.each([3, 4, 5])('a counterexample with %i processes is one slide', async (n) => {
  const { stdout } = await outputOf(`refute floodset -n ${n} -f 1 -r 1 --format beamer`);
  expect(new Set(stdout.match(/only<\d+/g))).toEqual(new Set(['only<1']));
});

test.each(['alpha^0 alpha_1^0 -n 4', '-n 4 -f 2 --link 20'])(
  'the pair %s is side by side',
  async (pair) => {
    const [picture] = (await measured(`draw ${pair} --no-legend --no-caption`)).pictures;
    expect(picture!.width).toBeGreaterThan(1.5 * picture!.height);
  },
);

test('a note gives the size of text that is too small, and a width that is enough', async () => {
  const { smallest, stderr } = await measured('graph -n 3 -f 1 --width 4cm');
  const [, size, width] = /has ([\d.]+) pt; it needs --width (\d+pt)/.exec(stderr)!;
  expect(Math.abs(Number(size) - smallest)).toBeLessThan(0.11);
  const wider = await measured(`graph -n 3 -f 1 --width ${width}`);
  expect(wider.smallest).toBeGreaterThanOrEqual(7);
  expect(wider.stderr).toBe('');
});

test.each([
  ['draw -n 3 -f 1 --scale 0.5', 'has 3.5 pt, because of --scale 0.5'],
  [`draw ${'0'.repeat(60)}`, 'too tall for a page'],
])('%s cannot be legible on a page, and says so', async (line, words) => {
  expect((await measured(line)).stderr).toContain(words);
});

test('an SVG has no sign that Arial lacks, because some programs have no other font', async () => {
  const { stdout } = await sameview("draw 000 '000 p0@1-p1' 111 --format svg");
  const texts = stdout.match(/<text.*<\/text>/g)!.join('');
  expect(texts).toContain('~');
  expect(texts).not.toMatch(/[∼≁]/);
});
