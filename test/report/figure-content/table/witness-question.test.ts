import fc from 'fast-check';
import { expect, test } from 'vitest';
import { rowsOf } from '../../../../src/draw/layout/pages.js';
import type { ChainTable } from '../../../../src/draw/table/table.js';
import { layOutChain } from '../../../../src/draw/table/table-figure.js';
import { similarity } from '../../../../src/kernel/chain/similarity.js';
import { composeExcerpt } from '../../../../src/report/figure-content/compose-excerpt.js';
import type { TableOptions } from '../../../../src/report/figure-content/table/planned-row.js';
import { length } from '../../../../src/similarity/chain/derivation.js';
import { type Excerpt, excerpt } from '../../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../../src/support/work.js';
import { sameview } from '../../../app/cli/sameview.js';
import { placed } from '../../../draw/placed.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { draws, slowLaw, slowTest } from '../../../law.js';

const MODELS = [3, 4, 5, 6].map((n) => ({ n, f: 1 })).concat({ n: 4, f: 2 }, { n: 5, f: 3 });
const PIXELS_PER_MM = 96 / 25.4;

const strips = fc
  .tuple(fc.constantFrom(...MODELS), fc.nat(), fc.integer({ min: 2, max: 30 }))
  .map(([model, offset, links]) => {
    const chain = textbook(model);
    const last = Number(length(chain.derivation));
    const from = offset % (last - 1);
    return excerpt(chain, BigInt(from), BigInt(Math.min(last, from + links)));
  });
const widths = fc.constantFrom(undefined, 460, 295, 640);

/** In the narrowest column, two executions of three rounds are not side by side. */
const sideBySide = fc
  .tuple(strips, widths)
  .filter(([strip, width]) => strip.model.rounds < 3 || width !== 295);

const tableOf = (strip: Excerpt, options: TableOptions) =>
  runToEnd(composeExcerpt(strip, 'strip', options));
const itemsOf = (table: ChainTable, width: number | undefined) =>
  placed(layOutChain(table, { width, legend: false }).items).flatMap((item) => {
    if (item.kind !== 'box' && item.kind !== 'text') {
      return [];
    }
    return { ...item, at: { x: item.origin.x + item.at.x, y: item.origin.y + item.at.y } };
  });

function framesIn(items: ReturnType<typeof itemsOf>) {
  return items.filter((item) => item.kind === 'box').filter(({ role }) => role === 'edge');
}

/** The disc around an input has the same role as a box, but is round. */
function boxesIn(items: ReturnType<typeof itemsOf>) {
  const boxes = items.filter((item) => item.kind === 'box');
  return boxes.filter(
    ({ role, corner }) => (role === 'value' || role === 'answer') && corner === 1,
  );
}

slowLaw([strips], { numRuns: draws(200) })(
  'a question for witnesses has the rows and senders of the chain without marks',
  (strip) => {
    const contentOf = (table: ChainTable) =>
      table.rows.map((row) => row.cells.map(({ diagram }) => ({ ...diagram, decision: 0 })));

    const question = tableOf(strip, { blankWitnesses: true });
    expect(contentOf(question)).toEqual(contentOf(tableOf(strip, { marks: false })));
  },
);

slowLaw([sideBySide], { numRuns: draws(200) })(
  'each link has one box of at least 10 by 7 mm, below its ∼ and between its executions',
  ([strip, width]) => {
    const items = itemsOf(tableOf(strip, { blankWitnesses: true }), width);
    const frames = framesIn(items);
    const middles = frames.flatMap(({ at }, i) => {
      const next = frames[i + 1]?.at;
      return next?.y === at.y ? (at.x + next.x) / 2 : [];
    });

    const signs = items.filter((item) => item.kind === 'text' && item.text === '∼');
    const boxes = boxesIn(items);
    expect(boxes).toHaveLength(strip.steps.length - 1);
    for (const [i, box] of boxes.entries()) {
      expect(box.at.x).toBeCloseTo(middles[i]!);
      expect(signs[i]!.at.x).toBeCloseTo(box.at.x);
      expect(box.at.y - box.height / 2 - signs[i]!.at.y).toSatisfy((gap) => gap > 0 && gap < 30);
      expect(box.width).toBeGreaterThanOrEqual(10 * PIXELS_PER_MM);
      expect(box.height).toBeGreaterThanOrEqual(7 * PIXELS_PER_MM);
    }
  },
);

slowLaw([strips, widths], { numRuns: draws(200) })(
  'the key has the layout of its question, and each box names the witnesses of its own link',
  (strip, width) => {
    const { model, steps } = strip;
    const key = tableOf(strip, { blankWitnesses: true, solution: true });
    const items = itemsOf(key, width);
    const asked = itemsOf(tableOf(strip, { blankWitnesses: true }), width);
    const placesIn = (all: typeof items) =>
      [...framesIn(all), ...boxesIn(all)].flatMap(({ at, width, height }) => {
        return [at.x, at.y - framesIn(all)[0]!.at.y, width, height];
      });
    expect(placesIn(items)).toEqual(placesIn(asked).map((it) => expect.closeTo(it)));

    const texts = items.filter((item) => item.kind === 'text');
    const answers = boxesIn(items).map(({ at, height }) => {
      const inside = texts.filter(
        (it) => it.at.x === at.x && Math.abs(it.at.y - at.y) < height / 2,
      );
      const text = inside.map((it) => it.text).join(' ');
      const note = key.question?.longAnswers.find((it) => it.startsWith(`${text} `));
      return note?.slice(text.length + 1) ?? text;
    });
    const witnesses = steps.slice(1).map(({ execution }, i) => {
      const link = similarity(model, steps[i]!.execution, execution);
      return link.kind === 'compared' && link.witnesses.map((process) => `p${process}`).join(', ');
    });
    expect(answers).toEqual(witnesses);
  },
);

slowLaw([sideBySide, fc.array(fc.nat(), { minLength: 1, maxLength: 12 })], { numRuns: draws(200) })(
  'each box is between two frames, and each blank is drawn once, even if a row must end at one',
  ([strip, width], picks) => {
    const { steps } = strip;
    const blankIndices = new Set(picks.map((pick) => steps[pick % steps.length]!.index));
    const items = itemsOf(tableOf(strip, { blankIndices, blankWitnesses: true }), width);
    expect(items.filter(({ role }) => role === 'decide')).toHaveLength(blankIndices.size);

    const boxes = boxesIn(items);
    expect(boxes).toHaveLength(steps.length - 1);
    const frames = items.filter(
      (item) => item.kind === 'box' && ['edge', 'decide', 'lost'].includes(item.role),
    );
    for (const [i, { at, width }] of boxes.entries()) {
      const above = frames.filter((frame) => frame.at.y < at.y);
      const line = above.filter((frame) => frame.at.y === above.at(-1)?.at.y);
      expect(line[0]?.at.x).toBeLessThan(at.x);
      expect(line.at(-1)?.at.x).toBeGreaterThan(at.x);

      const previous = boxes[i - 1]?.at;
      const edge = previous?.y === at.y ? previous.x + width / 2 + 2 : 0;
      expect(at.x - width / 2).toBeGreaterThan(edge);
    }
  },
);

test('if only one execution fits a line, each box is between the frames above and below it', () => {
  const strip = excerpt(textbook({ n: 5, f: 3, rounds: 3 }), 0n, 8n);
  const table = tableOf(strip, { blankIndices: new Set([1n]), blankWitnesses: true });
  const items = itemsOf(table, 295);
  const boxes = items.filter((item) => item.kind === 'box').filter(({ width }) => width > 30);

  const downwards = boxes.toSorted((a, b) => a.at.y - b.at.y);
  const roles = downwards.map(({ role }) => role).join(' ');
  expect(table.rows.length).toBeGreaterThan(1);
  expect(roles).toBe(`edge value decide${' value edge'.repeat(7)}`);
  for (const box of boxes) {
    expect(box.width).toBeGreaterThanOrEqual(10 * PIXELS_PER_MM);
    expect(box.height).toBeGreaterThanOrEqual(7 * PIXELS_PER_MM);
  }
});

const write = writerIn(sharedFolder());

/** The text of a figure, without its description for screen readers. */
async function wordsOf(line: string) {
  const { stdout } = await sameview(`draw ${line}`);
  const drawn = stdout.replace(/<title.*<\/defs>/s, '').replace(/<[^>]*>/g, '');
  return drawn.replace(/\s+/g, ' ').trim();
}

test('a question in text starts with the task, and explains its diagrams last', async () => {
  const words = await wordsOf('-n 3 -f 1 --blank-witnesses --format text');
  expect(words).toMatch(/^In the.*correct in both executions.*“none”\. A system of 3 processes/);
  expect(words).toMatch(/ lost .*crash .*Each diagram shows[^:]*$/);
});

test.each([
  '-n 3 -f 1 --blank-witnesses',
  '-n 4 -f 2 --strip 3..9 --blank-executions 4 --blank-witnesses',
  '-n 4 -f 1 --blank-executions 7,9 --blank-witnesses',
])('draw %s has the order of an exam question, and prints no decision', async (line) => {
  const words = await wordsOf(`${line} --format svg`);
  const order = [
    '^A system',
    'A witness',
    '“none”',
    'arrive, but are not drawn',
    'Each row starts',
  ];
  expect(words).toMatch(new RegExp([...order, ' lost '].join('.*')));
  expect(words).not.toMatch(/decides|previous row|others are lost/);
  expect(await wordsOf(`${line} --format svg --solution`)).toMatch(/^Solution\./);
});

test('prose has 10 points, and the task and the answers are bold', async () => {
  const line = 'draw -n 3 -f 1 --blank-witnesses --solution --format tikz';
  const { stdout } = await sameview(line);
  expect(stdout).toMatch(/scale=1(\.001)?\] at \S+ \{A system/);
  expect(stdout).toMatch(/scale=1(\.001)?\] at \S+ \{\\textbf\{In each box/);
  expect(stdout).toContain('{{\\boldmath\\textbf{$p_{1}$}}}');
});

test('a list of witnesses that does not fit its box is bold and shaded too', () => {
  const strip = excerpt(textbook({ n: 7, f: 1 }), 0n, 4n);
  const items = itemsOf(tableOf(strip, { blankWitnesses: true, solution: true }), 295);
  const lines = items.filter((item) => item.kind === 'text' && /p\d, p\d/.test(item.text));
  const shade = items.filter((item) => item.kind === 'box').at(-1)!;

  expect(lines.length).toBeGreaterThan(1);
  expect(shade.role).toBe('answer');
  for (const { role, at } of lines) {
    expect(role).toBe('answer');
    expect(Math.abs(at.y - shade.at.y)).toBeLessThan(shade.height / 2);
  }
});

slowTest("a page can end between a large key's lists, and TeX can place each part", () => {
  const articleHeight = 733;
  const maxTexDimension = 16_383;
  const strip = excerpt(textbook({ n: 30, f: 1 }), 0n, 30n);
  const key = tableOf(strip, { blankWitnesses: true, solution: true });
  const rows = rowsOf(layOutChain(key, { width: 460, legend: false }));

  const offsets = rows.flatMap(({ items }) =>
    items.flatMap((item) => (item.kind === 'group' ? Math.abs(item.at.y) : [])),
  );
  expect(Math.max(...offsets)).toBeLessThan(maxTexDimension);
  expect(rows.at(-1)!.height).toBeLessThan(articleHeight);
});

test("a caption takes the place of a question's task", async () => {
  const words = await wordsOf("-n 3 -f 1 --blank-witnesses --caption 'Zeugen?' --format svg");
  expect(words).toMatch(/^n=3, f=1\. In α.* Zeugen\? Each frame/);
  expect(words.match(/Zeugen/g)).toHaveLength(1);
});

test('headings are left out only if they would take another page', async () => {
  const question = async (n: number) =>
    (await sameview(`draw -n ${n} -f 1 --blank-witnesses --format tikz`)).stdout;
  expect((await question(3)).match(/input changes/g)).toHaveLength(3);
  expect(await question(4)).not.toContain('input changes');
});

test('the question for a wrong chain has the words of that for a right one', async () => {
  const { stdout: right } = await sameview('generate -n 3 -f 1');
  const wrong = right.replace(/^~.*# α_1\^1\n/m, '');
  const proseOf = async (name: string, text: string) => {
    const words = await wordsOf(`'${write(name, text)}' --blank-witnesses --format svg`);
    return /^.*? lost /.exec(words)?.[0];
  };
  expect(wrong).not.toBe(right);
  expect(await proseOf('wrong.chain', wrong)).toEqual(await proseOf('right.chain', right));
  expect(await proseOf('wrong.chain', wrong)).toContain('“none”');
});

slowTest("a plan's key lists every witness of each link", async () => {
  const words = await wordsOf('-n 4 -f 2 --blank-witnesses --solution --format svg');
  expect(words).toMatch(/^Solution\..*from left to right: p1 and p2; p1 and p3; p2 and p3\./);
});

test('with uniform agreement, the task admits a witness that fails in one execution', async () => {
  const question = '-n 4 -f 2 --problem uniform-consensus --strip 0..3 --blank-witnesses';
  expect(await wordsOf(question)).toContain('correct in at least one execution');
});

test.each(['svg', 'text'])('a question in %s defines the title of a blank', async (format) => {
  const question = (line: string) => wordsOf(`${line} --format ${format}`);
  expect(await question('-n 4 -f 1 --strip 0..7 --blank-executions 5')).toContain('is the same');
  expect(await question('-n 4 -f 2 --strip 0..7 --blank-executions 5')).not.toContain('inputs are');

  const definitions = ['B := 000', 'C := 111', 'A_j := B p0@1:p1..p_j'];
  const chain = ['000', '~ A_1', '~ 000 p0@1'];
  const lines = ['sameview/chain 1', 'n=3 f=1', ...definitions, ...chain, ''];
  const words = await question(`'${write('own.chain', lines.join('\n'))}' --blank-executions 1`);
  expect(words).toMatch(/Let B = 000\. Let A_?j = B p_?0@1:p_?1\.\.p_?j\. The notation/);
});

test('a name that is defined by cases gets only the case of its blank', async () => {
  const cases = ['A_j := 000 p0@1:p1..p_j for j ≤ 1', 'A_j := 100 p0@1 for 2 ≤ j ≤ 2'];
  const lines = ['sameview/chain 1', 'n=3 f=1', ...cases, '000', '~ A_1', '~ 000 p0@1', ''];
  const words = await wordsOf(`'${write('cases.chain', lines.join('\n'))}' --blank-executions 1`);
  expect(words.match(/Let .*?\.(?= )/g)).toEqual(['Let A_1 = 000 p0@1-p2.']);
});
