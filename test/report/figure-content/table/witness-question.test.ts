import fc from 'fast-check';
import { expect, test } from 'vitest';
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
import { draws, law } from '../../../law.js';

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
  return boxes.filter(({ role, corner }) => role === 'value' && corner === 1);
}

law([strips, widths], { numRuns: draws(200) })(
  'a question for witnesses has the rows, headings and senders of the chain without marks',
  (strip, width) => {
    const contentOf = (table: ChainTable) => ({
      labels: table.rows.map((row) => row.label?.shown),
      diagrams: table.rows.map((row) => row.cells.map((cell) => cell.diagram)),
      columns: framesIn(itemsOf(table, width)).map((frame) => frame.at.x),
    });

    const question = tableOf(strip, { blankWitnesses: true });
    expect(contentOf(question)).toEqual(contentOf(tableOf(strip, { marks: false })));
  },
);

law([strips, widths], { numRuns: draws(200) })(
  'each link has one box of at least 10 by 7 mm, which is centred between its executions',
  (strip, width) => {
    const items = itemsOf(tableOf(strip, { blankWitnesses: true }), width);
    const frames = framesIn(items);
    const middles = frames.flatMap(({ at }, i) => {
      const next = frames[i + 1]?.at;
      return next?.y === at.y ? (at.x + next.x) / 2 : [];
    });

    const boxes = boxesIn(items);
    expect(boxes).toHaveLength(strip.steps.length - 1);
    for (const [i, box] of boxes.entries()) {
      expect(box.at.x).toBeCloseTo(middles[i]!);
      expect(box.width).toBeGreaterThanOrEqual(10 * PIXELS_PER_MM);
      expect(box.height).toBeGreaterThanOrEqual(7 * PIXELS_PER_MM);
    }
  },
);

law([strips, widths], { numRuns: draws(200) })(
  'the key has the layout of its question, and each box names the witnesses of its own link',
  (strip, width) => {
    const { model, steps } = strip;
    const key = tableOf(strip, { blankWitnesses: true, solution: true });
    const items = itemsOf(key, width);
    const asked = itemsOf(tableOf(strip, { blankWitnesses: true }), width);
    expect([framesIn(items), boxesIn(items)]).toEqual([framesIn(asked), boxesIn(asked)]);

    const answers = boxesIn(items).map(({ at }) => {
      const texts = items.filter((item) => item.kind === 'text');
      const { text } = texts.find((item) => item.at.x === at.x && item.at.y === at.y)!;
      return key.notes.find((note) => note.startsWith(`${text} `))?.slice(text.length + 1) ?? text;
    });
    const witnesses = steps.slice(1).map(({ execution }, i) => {
      const link = similarity(model, steps[i]!.execution, execution);
      return link.kind === 'compared' && link.witnesses.map((process) => `p${process}`).join(', ');
    });
    expect(answers).toEqual(witnesses);
  },
);

const write = writerIn(sharedFolder());

/** The text of a figure, without its description for screen readers. */
async function wordsOf(line: string) {
  const { stdout } = await sameview(`draw ${line}`);
  const drawn = stdout.replace(/<title.*<\/defs>/s, '').replace(/<[^>]*>/g, '');
  return drawn.replace(/\s+/g, ' ').trim();
}

test.each([
  '-n 3 -f 1 --blank-witnesses --format svg',
  '-n 3 -f 1 --blank-witnesses --format text',
  '-n 4 -f 2 --strip 3..6 --blank-executions 4 --blank-witnesses --format svg',
])('draw %s starts with the task, and explains its diagrams after the legend', async (line) => {
  const words = await wordsOf(line);
  expect(words).toMatch(/^In (each|the).*correct in both executions.*“none”\. Suppose/);
  expect(words).toMatch(/ lost .*crash .*(Undrawn messages|Each diagram shows)[^:]*$/);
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

test('a question on a part of a chain says so above its cells', async () => {
  const words = await wordsOf('-n 4 -f 2 --strip 2..11 --blank-witnesses --format svg');
  expect(words).toMatch(/part of a longer chain.*decides 0.*Beyond this task.*can look different/);
});

test('a name that is defined by cases gets only the case of its blank', async () => {
  const cases = ['A_j := 000 p0@1:p1..p_j for j ≤ 1', 'A_j := 100 p0@1 for 2 ≤ j ≤ 2'];
  const lines = ['sameview/chain 1', 'n=3 f=1', ...cases, '000', '~ A_1', '~ 000 p0@1', ''];
  const words = await wordsOf(`'${write('cases.chain', lines.join('\n'))}' --blank-executions 1`);
  expect(words.match(/Let .*?\.(?= )/g)).toEqual(['Let A_1 = 000 p0@1-p2.']);
});
