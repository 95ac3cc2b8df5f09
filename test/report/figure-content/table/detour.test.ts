import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Block } from '../../../../src/draw/layout/figure.js';
import type { Spot } from '../../../../src/draw/model/grid.js';
import { detourSlides, layOutDetour } from '../../../../src/draw/table/detour-figure.js';
import type { Execution, Model } from '../../../../src/kernel/index.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import {
  detourFrames,
  detourTable,
} from '../../../../src/report/figure-content/table/detour-table.js';
import type { TableOptions } from '../../../../src/report/figure-content/table/planned-row.js';
import { excerpt } from '../../../../src/similarity/chain/excerpt.js';
import { crashChain } from '../../../../src/similarity/generate/crash-chain.js';
import { firstDetour, firstDetourMessage } from '../../../../src/similarity/generate/detour.js';
import { runToEnd } from '../../../../src/support/work.js';
import { placed } from '../../../draw/placed.js';
import { draws, law } from '../../../law.js';
import { isCorrect, isDelivered, isUp, Names, viewsOf } from '../../../oracle/views.js';

const models = fc
  .record({ rounds: fc.integer({ min: 2, max: 5 }), spareF: fc.nat(1), spareN: fc.nat(4) })
  .map(({ rounds, spareF, spareN }) => ({ n: rounds + 2 + spareN, f: rounds + spareF, rounds }));

const SMALLEST = { n: 4, f: 2, rounds: 2 };
const SLIDE = { width: 409, height: 273 };

const range = (length: number) => [...Array(length).keys()];

function framesOf(model: Model) {
  return detourFrames(firstDetour(model));
}

function tableOf(model: Model, options: TableOptions = {}) {
  return runToEnd(detourTable(framesOf(model), firstDetourMessage(model), options));
}

function witnessesOf({ n, rounds }: Model, a: Execution, b: Execution) {
  const names = new Names();
  const [first, second] = [a, b].map((execution) => viewsOf(execution, rounds, names)[rounds]);
  return range(n).filter((p) => isCorrect(a, p) && isCorrect(b, p) && first?.[p] === second?.[p]);
}

/** The messages to running processes that arrive in only one of two executions. */
function changedMessages({ n, rounds }: Model, a: Execution, b: Execution) {
  const slots = range(rounds).flatMap((k) =>
    range(n).flatMap((sender) => range(n).map((receiver) => ({ sender, receiver, round: k + 1 }))),
  );
  return slots.filter(
    ({ sender, receiver, round }) =>
      sender !== receiver &&
      [a, b].every((execution) => isUp(execution, receiver, round)) &&
      isDelivered(a, sender, receiver, round) !== isDelivered(b, sender, receiver, round),
  );
}

function textsOf({ items }: Block) {
  return placed(items).flatMap((item) =>
    item.kind === 'text'
      ? { text: item.text, x: item.origin.x + item.at.x, y: item.origin.y + item.at.y }
      : [],
  );
}

law([models], { numRuns: draws(200) })(
  'every sign and caption of a detour is true, according to the naive views',
  (model) => {
    const { sender, receiver, round } = firstDetourMessage(model);
    const executions = framesOf(model).steps.map(({ execution }) => execution);
    const cells = tableOf(model).rows.flatMap((row) => row.cells);
    const at = (position: number) => executions.at(position) as Execution;
    const half = executions.length / 2;

    for (const [i, { relation }] of cells.entries()) {
      if (relation?.kind === 'similar') {
        expect(witnessesOf(model, at(i - 1), at(i))).toContain(relation.witness);
      } else {
        expect(relation?.kind).toBe(i === 0 ? undefined : 'connected');
      }
    }
    expect(witnessesOf(model, at(0), at(-1))).toEqual([]);

    expect(round).toBe(model.rounds - 1);
    expect(changedMessages(model, at(0), at(-1))).toEqual([{ sender, receiver, round }]);
    expect(changedMessages(model, at(half - 1), at(half))).toEqual([{ sender, receiver, round }]);
    const silence = { process: receiver, round: model.rounds, reaches: [] };
    expect(at(half - 1).crashes).toContainEqual(silence);
    expect([at(0), at(-1)].map((end) => isCorrect(end, receiver))).toEqual([true, true]);
  },
);

law([models], { numRuns: draws(50) })('the first detour is part of the textbook chain', (model) => {
  const { steps } = firstDetour(model);
  const from = steps[0]?.index ?? 0n;
  const inChain = excerpt(crashChain(model), from, from + BigInt(steps.length - 1)).steps;
  const linesOf = (all: typeof steps) =>
    all.map(({ execution, witness }, i) => [formatExecution(execution), i > 0 && witness]);
  expect(linesOf(steps)).toEqual(linesOf(inChain));
});

test.each([
  [undefined, [0, 1, 2, 8]],
  [1, [0, 1, 2, 8]],
  [5, [0, 1, 5, 8]],
])('with the highlight %s, the frames of a large detour show %j', (highlight, processes) => {
  const model = { n: 9, f: 2, rounds: 2 };
  const cells = tableOf(model, { highlight, messages: 'all' }).rows.flatMap((row) => row.cells);
  expect(cells).toHaveLength(4);

  for (const [i, { execution }] of framesOf(model).steps.entries()) {
    const { rows = [], arrows = [], marks = [] } = cells[i]?.diagram ?? {};
    const processAt = ({ row }: Spot) => rows[row]?.process ?? Number.NaN;
    const named = rows.filter(({ name }) => !name?.startsWith('…'));
    expect(named.map(({ name }) => name)).toEqual(processes.map((process) => `p${process}`));

    const crosses = marks.filter(({ kind }) => kind === 'crash');
    expect(crosses.map(({ at }) => [processAt(at), at.column + 1])).toEqual(
      execution.crashes.map(({ process, round }) => [process, round]),
    );
    for (const { from, to, fate } of arrows.filter((arrow) => arrow.fate !== 'unseen')) {
      const arrives = isDelivered(execution, processAt(from), processAt(to), from.column + 1);
      expect(fate).toBe(arrives ? 'received' : 'lost');
    }
    const changed = arrows.filter((arrow) => arrow.changed && arrow.from.column === 0);
    expect(changed.map(({ from, to }) => [processAt(from), processAt(to)])).toEqual(
      i === 2 ? [[0, 8]] : [],
    );
  }
});

test.each([
  [{ n: 4, f: 2, rounds: 2 }, 'Goal: A ≈ F (n=4, f=2)'],
  [{ n: 7, f: 3, rounds: 2 }, 'Goal: A ≈ D (n=7, f=3)'],
])('every overlay for %j states the goal', (model, goal) => {
  for (const slide of detourSlides(tableOf(model), SLIDE, true)) {
    expect(textsOf(slide).map(({ text }) => text)).toContain(goal);
  }
});

test('the goal leaves room for the legend', () => {
  const texts = detourSlides(tableOf(SMALLEST), SLIDE, true).flatMap(textsOf);
  expect(texts.map(({ text }) => text)).toContain('crash');
});

test('the description says the claim once', () => {
  expect(tableOf(SMALLEST).description.match(/takes a second crash/g)).toHaveLength(1);
});

test('a stretch of the chain that is no detour is never drawn as one', () => {
  expect(() => detourFrames(excerpt(crashChain(SMALLEST), 0n, 1n))).toThrow('without a witness');
});

test.each([
  [4, 'ABC', 'FED', 0],
  [5, 'ABCD', 'HGFE', 0],
  [6, 'AB', 'DC', 2],
])('with n=%i, the top row is %s and the bottom row is %s', (n, top, bottom, gaps) => {
  const texts = textsOf(layOutDetour(tableOf({ ...SMALLEST, n }), {}));
  const letters = texts.filter(({ text }) => /^[A-Z]$/.test(text));
  const inReadingOrder = letters.toSorted((a, b) => a.y - b.y || a.x - b.x);
  expect(inReadingOrder.map(({ text }) => text).join('')).toBe(top + bottom);
  expect(texts.filter(({ text }) => text === '≈')).toHaveLength(gaps);

  const [first, second] = inReadingOrder;
  const noLink = texts.find(({ text }) => text === '≁');
  expect(noLink?.x).toBeGreaterThan(first?.x ?? Number.NaN);
  expect(noLink?.x).toBeLessThan(second?.x ?? Number.NaN);
  expect(noLink?.y).toBeGreaterThan(first?.y ?? Number.NaN);
  expect(noLink?.y).toBeLessThan(inReadingOrder.at(-1)?.y ?? Number.NaN);
});

test.each([4, 5, 6, 7, 20])('with n=%i, each overlay adds one link, and nothing moves', (n) => {
  const slides = detourSlides(tableOf({ ...SMALLEST, n }), SLIDE, true);
  const links = slides.map((slide) => textsOf(slide).filter(({ text }) => /^[∼≈]$/.test(text)));
  expect(links.map(({ length }) => length)).toEqual(
    range(framesOf({ ...SMALLEST, n }).steps.length),
  );

  for (const [i, slide] of slides.entries()) {
    expect(textsOf(slides[i + 1] ?? slide)).toEqual(expect.arrayContaining(textsOf(slide)));
    expect(slide.width).toBeLessThanOrEqual(SLIDE.width + 1);
    expect(slide.height).toBeLessThanOrEqual(SLIDE.height + 1);
  }
});
