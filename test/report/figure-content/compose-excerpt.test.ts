import fc from 'fast-check';
import { expect, test } from 'vitest';
import { layOutPicture } from '../../../src/draw/layout/lay-out-picture.js';
import type { Diagram } from '../../../src/draw/model/diagram.js';
import { type PictureCell, single } from '../../../src/draw/model/picture.js';
import { fitFigure } from '../../../src/draw/output/fit.js';
import { UNIT } from '../../../src/draw/render/tikz.js';
import type { ChainTable, TableCell } from '../../../src/draw/table/table.js';
import { layOutChain } from '../../../src/draw/table/table-figure.js';
import { tableText } from '../../../src/draw/table/table-text.js';
import { wrapRows } from '../../../src/draw/table/wrap-rows.js';
import { similarity } from '../../../src/kernel/chain/similarity.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { unfold } from '../../../src/model/events/unfold.js';
import { chainAnimation } from '../../../src/report/figure-content/chain-animation.js';
import { composeExcerpt } from '../../../src/report/figure-content/compose-excerpt.js';
import { chainTable } from '../../../src/report/figure-content/table/chain-table.js';
import type { TableOptions } from '../../../src/report/figure-content/table/planned-row.js';
import type { Excerpt } from '../../../src/similarity/chain/excerpt.js';
import { excerpt as excerptOf } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { DEFAULT_NAMES } from '../../../src/support/text/names.js';
import { runToEnd } from '../../../src/support/work.js';
import { sameview } from '../../app/cli/sameview.js';
import { anExecution } from '../../arbitraries.js';
import { placed } from '../../draw/placed.js';
import { draws, premise, slowLaw, slowTest } from '../../law.js';
import { isDelivered, isUp } from '../../oracle/views.js';

/** A part of a student's proof, which takes the senders and their receivers in any order. */
const excerpts = fc.integer({ min: 3, max: 5 }).chain((n) => {
  const all = [...Array(n).keys()];
  const order = fc.shuffledSubarray(all, { minLength: n });
  const row = fc.record({
    sender: fc.nat(n - 1),
    lose: order,
    restore: order,
    flips: fc.boolean(),
    isSlow: fc.boolean(),
  });
  return fc
    .tuple(fc.array(row, { minLength: 1, maxLength: 3 }), fc.nat(2))
    .map(([rows, skipped]): Excerpt => {
      const executions: Execution[] = [{ inputs: all.map(() => 0), crashes: [] }];
      for (const { sender, lose, restore, flips, isSlow } of rows) {
        const before = executions.at(-1)!.inputs;
        const after = flips ? before.with(sender, 1 - before[sender]!) : before;
        const crashing = (inputs: readonly number[], receivers: number[]) =>
          all.slice(0, isSlow ? n : -1).map((k) => ({
            inputs,
            crashes: [
              {
                process: sender,
                round: 1,
                reaches: receivers.filter((it) => it !== sender).slice(0, k),
              },
            ],
          }));
        executions.push(...crashing(before, lose).reverse(), ...crashing(after, restore), {
          inputs: after,
          crashes: [],
        });
      }
      const steps = executions.map((execution, i) => ({
        execution,
        index: BigInt(i),
        witness: undefined,
        name: undefined,
      }));
      return { model: { n, f: 1, rounds: 1 }, steps: steps.slice(skipped) };
    });
});

const tableOf = (excerpt: Excerpt, options: TableOptions = {}) =>
  runToEnd(composeExcerpt(excerpt, 'strip', options));

/** All that an execution of one round consists of. */
function factsOf(execution: Execution) {
  const all = [...execution.inputs.keys()];
  return all.map((p) => ({
    input: String(execution.inputs[p]),
    misses: isUp(execution, p, 1)
      ? all.filter((q) => q !== p && !isDelivered(execution, q, p, 1))
      : 'crashed',
  }));
}

/** Reads a diagram in which every message that is not drawn arrives. */
function readDiagram({ rows, arrows }: Diagram) {
  return rows.map(({ value, crash }, p) => ({
    input: value,
    misses: crash
      ? 'crashed'
      : arrows
          .filter((it) => it.to.row === p && it.fate === 'lost')
          .map((it) => it.from.row)
          .sort(),
  }));
}

slowLaw([excerpts])('a table’s diagrams, labels and note determine every execution', (excerpt) => {
  const { rows, notes } = tableOf(excerpt);
  const cells = rows.flatMap((row, i) => row.cells.slice(i === 0 ? 0 : 1));
  expect(cells.map((it) => readDiagram(it.diagram))).toEqual(
    excerpt.steps.map((it) => factsOf(it.execution)),
  );
  expect(notes.join()).toContain('no others are lost');
  for (const { label, cells } of rows) {
    const sender = Number(/p(\d)/.exec(label?.shown ?? notes.join())![1]);
    for (const { diagram } of cells)
      expect(diagram.arrows.map((it) => it.from.row)).toEqual(
        Array(excerpt.model.n - 1).fill(sender),
      );
  }
});

slowLaw([excerpts, fc.integer({ min: 40, max: 160 })], { numRuns: draws(200) })(
  'the text of a table determines every execution at any width',
  (excerpt, width) => {
    const table = tableOf(excerpt);
    const lines = tableText(table, { width }).split('\n');
    expect(lines.filter((it) => it.length > width)).toEqual([]);
    const byProcess = excerpt.steps[0]!.execution.inputs.map((_, p) =>
      lines
        .filter((it) => new RegExp(`^ *p${p} +│`).test(it))
        .flatMap((it, i) => it.match(/(?<=[│╡])\d.{4}/g)!.slice(i === 0 ? 0 : 1)),
    );
    const read = byProcess[0]!.map((_, i) => {
      const cell = byProcess.map((it) => it[i]!);
      const sender = cell.findIndex((it) => /●|X/.test(it));
      return cell.map((it) => ({
        input: it[0],
        misses: it.includes('X') ? 'crashed' : it.includes('ø') ? [sender] : [],
      }));
    });
    expect(read).toEqual(excerpt.steps.map((it) => factsOf(it.execution)));
  },
);

const MODEL = { n: 4, f: 2, rounds: 1 };
const anyExcerpt = (executions: readonly Execution[], witness?: number): Excerpt => ({
  model: MODEL,
  steps: executions.map((execution, i) => ({
    execution,
    index: BigInt(i),
    witness,
    name: undefined,
  })),
});

slowLaw([excerpts, fc.integer({ min: 2, max: 12 })])(
  'at any width, each link is in one line, and the nearest heading above it is true',
  (excerpt, capacity) => {
    const lines = wrapRows(tableOf(excerpt).rows, capacity).flatMap((it) => it.lines);
    expect(lines.flatMap((it) => it.cells.slice(1))).toHaveLength(excerpt.steps.length - 1);
    const lostIn = ({ diagram }: PictureCell) =>
      diagram.arrows.filter((it) => it.fate === 'lost').length;
    const wordsFor = (before: PictureCell, after: PictureCell) =>
      after.diagram.rows.some((it, p) => it.value !== before.diagram.rows[p]!.value)
        ? /new input/
        : [/restore/, /crashes|correct|same/, /lost|lose/][1 + lostIn(after) - lostIn(before)]!;
    for (const [k, { column, cells }] of lines.entries()) {
      expect(column + cells.length).toBeLessThanOrEqual(capacity);
      expect([cells[0]!.relation, cells[0]!.band]).toEqual([undefined, undefined]);
      const { headings } = lines.slice(0, k + 1).findLast((it) => it.headings.length > 0)!;
      for (const [i, cell] of cells.slice(1).entries()) {
        const heading = headings.find((it) => it.from <= column + i && column + i < it.to);
        expect(heading?.shown).toMatch(wordsFor(cells[i]!, cell));
      }
    }
  },
);

slowLaw([excerpts, fc.array(fc.nat(), { minLength: 1 }), fc.integer({ min: 250, max: 900 })], {
  numRuns: draws(200),
})('blanks move nothing, and no words say what a blank execution is', (excerpt, picks, width) => {
  const blankIndices = new Set(picks.map((it) => excerpt.steps[it % excerpt.steps.length]!.index));
  const blanks = { blankIndices, blankWitnesses: true };
  const question = runToEnd(chainTable(excerpt, blanks));
  const key = runToEnd(chainTable(excerpt, { ...blanks, solution: true, decisions: false }));
  // Only the question states the setting.
  const framesOf = (table: ChainTable) =>
    placed(layOutChain({ ...table, lead: [] }, { width }).items).filter((it) => it.role === 'edge');
  expect(framesOf(question)).toEqual(framesOf(key));
  expect(question.rows.flatMap((row) => row.cells.filter((it) => it.step?.shown))).toEqual([]);
  const isBlank = ({ summary }: TableCell) => summary === undefined;
  for (const [i, { cells, label }] of question.rows.entries()) {
    if (i > 0) expect(isBlank(cells[0]!)).toBe(isBlank(question.rows[i - 1]!.cells.at(-1)!));
    if (cells.every((it) => isBlank(it) || it.diagram.rows.every((row) => !row.crash)))
      expect(cells.flatMap((it) => it.diagram.arrows)).toEqual([]);
    if (cells.some(isBlank)) expect(label?.shown ?? '').not.toContain('input');
    expect(
      cells.filter(
        (it) => (isBlank(it) && it.outcome?.shown.includes('decides')) || it.band !== undefined,
      ),
    ).toEqual([]);
  }
});

slowLaw([excerpts, fc.array(fc.nat(), { minLength: 1 }), fc.integer({ min: 345, max: 900 })], {
  numRuns: draws(200),
})(
  'a question has each blank once and no marks, and its solution has the same frames',
  (whole, picks, width) => {
    const excerpt = { ...whole, steps: whole.steps.slice(0, 16) };
    const { model, steps } = excerpt;
    const blankIndices = new Set(picks.map((it) => steps[it % steps.length]!.index));
    const question = tableOf(excerpt, { blankIndices, blankWitnesses: true });
    const solution = tableOf(excerpt, { blankIndices, blankWitnesses: true, solution: true });
    // A key starts one line lower, and shades its answers.
    const framesOf = (table: ChainTable) => {
      const frames = placed(layOutChain(table, { width }).items).filter(
        (item) => item.kind === 'box' && item.corner === 3 && /edge|decide|answer/.test(item.role),
      );
      return frames.map(({ role, origin: { x, y } }) => ({
        isBlank: role !== 'edge',
        x,
        y: Math.round(y - frames[0]!.origin.y),
      }));
    };

    const frames = framesOf(question);
    expect(frames).toEqual(framesOf(solution));
    expect(frames.filter(({ isBlank }) => isBlank)).toHaveLength(blankIndices.size);
    for (const { diagram, band, step, isAnswer } of question.rows.flatMap((row) => row.cells)) {
      expect([band, step]).toEqual([undefined, undefined]);
      expect(diagram.arrows.filter((arrow) => isAnswer || arrow.changed)).toEqual([]);
    }

    const linked = solution.rows.flatMap((row) => row.cells.slice(1));
    for (const [i, { relation }] of linked.entries()) {
      const link = similarity(model, steps[i]!.execution, steps[i + 1]!.execution);
      const witnesses = link.kind === 'invalid' ? [] : link.standings.filter((it) => it.witness);
      const names = witnesses.map(({ process }) => `p${process}`).join(', ') || 'none';
      const reference = solution.question?.longAnswers.find(
        (note) => note.replace(/^\(\d+\) /, '') === names,
      );
      expect(relation).toEqual({ kind: 'asked', answer: reference?.split(' ')[0] ?? names });
    }
  },
);

slowTest(
  'a solution has the text of its question above it, and any other rule below it',
  async () => {
    const question = "draw '000 p1@1-p2' 000 '000 p0@1-p2' --blank-executions 0 --format svg";
    const textOf = async (line: string) =>
      (await sameview(`${line} --width 1500`)).stdout.replace(/<[^>]*>/g, '');

    expect(await textOf(question)).not.toContain('this solution');
    expect(await textOf(`${question} --solution`)).toMatch(
      /shows p0’s messages.*this solution, each frame.*messages between running/s,
    );
  },
);

slowTest('blank witnesses do not show where a wrong chain breaks', async () => {
  const { stdout } = await sameview(
    "draw '000 ~ 000 p1@1-p0 ~p2 010 p1@1-p0' -n 3 -f 1 --blank-witnesses",
  );
  expect(stdout).toContain('~p_');
  expect(stdout).not.toMatch(/decides|≁|invalid/);
});

slowLaw([anExecution(MODEL), anExecution(MODEL), fc.option(fc.nat(3), { nil: undefined })])(
  'every caption of an invalid link has its cause, and not the argument for a valid one',
  (a, b, witness) => {
    const compared = similarity(MODEL, a, b);
    if (
      !premise(
        compared.kind === 'compared' && !compared.witnesses.some((it) => it === (witness ?? it)),
      )
    )
      return;
    const excerpt = anyExcerpt([a, b], witness);
    const isFaulty = [a, b].some((it) => it.crashes.some(({ process }) => process === witness));
    for (const caption of [
      tableOf(excerpt).lead.join(),
      runToEnd(composeExcerpt(excerpt, 'link', {})).rows[0]!.remark!.shown,
      chainAnimation(excerpt, {}).scenes[0]!.row.remark!.shown,
    ]) {
      expect(caption).toMatch(
        isFaulty
          ? /because a witness must be correct/
          : /because .*(receives|input changes|no process is correct)/,
      );
      expect(caption).not.toMatch(/Only .* it, but/);
    }
  },
);

test.each([3, 4, 5, 6, 7])('with n=%i, no arrow passes through the bar of a lost message', (n) => {
  const run = unfold(
    { inputs: Array(n).fill(0), crashes: [{ process: 1, round: 1, reaches: [] }] },
    1,
  );
  for (const size of ['compact', 'full'] as const) {
    const lines = placed(layOutPicture(single({ run }), { size, legend: false }).items).filter(
      (it) => it.kind === 'line',
    );
    const bars = lines.filter((it) => it.role === 'stop');
    expect(bars).toHaveLength(n - 1);
    for (const bar of bars)
      for (const { from, to } of lines.filter((it) => it.head)) {
        const y = from.y + ((to.y - from.y) * (bar.from.x - from.x)) / (to.x - from.x);
        expect(Math.max(bar.from.y - y, y - bar.to.y)).toBeGreaterThan(0.5);
      }
  }
});

test.each([
  [3, 0.6],
  [4, 0.75],
])(
  'the proof for n=%i takes at most %f of an A4 article’s page, with 7-point text',
  async (n, share) => {
    const chain = textbook({ n, f: 1 });
    const table = tableOf(excerptOf(chain, 0n, BigInt(n * (2 * n - 1))));
    const room = { width: 345 / UNIT, height: 598 / UNIT, scale: 1 };
    const { figure, scale, textSize, rows } = fitFigure(
      (width) => layOutChain(table, { width }),
      room,
    );
    expect(rows).toHaveLength(n);
    expect(figure.height * scale).toBeLessThanOrEqual(share * room.height);
    expect(textSize).toBeGreaterThanOrEqual(7);
  },
);

slowTest('the smallest proof takes at most 32 lines of 80 columns', async () => {
  expect((await sameview('draw -n 3 -f 1')).stdout).toMatch(/^(.{0,80}\n){20,32}$/);
});

test('a caption goes on after its supposition', async () => {
  expect((await sameview('draw α^i -n 3')).stdout).toMatch(/Suppose that.*\nValidity then/s);
});

test('the limit on messages applies after the senders have been chosen', () => {
  const excerpt = excerptOf(textbook({ n: 40, f: 1 }), 0n, 2n);
  const { rows, notes } = tableOf(excerpt);
  for (const { diagram } of rows[0]!.cells) expect(diagram.arrows).toHaveLength(39);
  expect(notes.join()).not.toContain('not shown');
});

slowLaw([anExecution(MODEL), anExecution(MODEL)])(
  'the messages that are chosen next to a blank do not depend on the blank',
  (shown, blank) => {
    const arrowsNextTo = (other: Execution) => {
      const options = { blankIndices: new Set([0n, 2n]), messages: 'silenced' } as const;
      return tableOf(anyExcerpt([other, shown, other]), options).rows[0]!.cells[1]!.diagram.arrows;
    };
    expect(arrowsNextTo(blank)).toEqual(arrowsNextTo(shown));
  },
);

slowLaw([fc.integer({ min: 3, max: 14 }), fc.integer({ min: 40, max: 100 })], {
  numRuns: draws(200),
})('a table with all messages keeps to its width', (n, width) => {
  const table = tableOf(excerptOf(textbook({ n, f: 1 }), 0n, 3n), { messages: 'all' });
  const lines = tableText(table, { width }).split('\n');
  expect(lines.filter((it) => it.length > width)).toEqual([]);
  expect(layOutChain(table, { width: 6 * width }).width).toBeLessThan(6 * width + 0.01);
});

test('a band ends where its witness decides, because the views may differ afterwards', () => {
  const excerpt = excerptOf(textbook({ n: 3, f: 1 }), 0n, 2n);
  const problem = { validity: 'weak', deadline: [0, 1] } as const;
  const steps = excerpt.steps.map((it) => ({ ...it, witness: 2 }));
  const { cells } = tableOf({ steps, model: { ...excerpt.model, problem } }).rows[0]!;
  expect(cells.map((it) => [it.relation?.kind, it.band, it.bandUntil])).toEqual([
    [undefined, undefined, undefined],
    ['similar', 2, 0],
    ['similar', 2, undefined],
  ]);
});

test('all lines of a table start at the same place, whatever the inputs are called', () => {
  const names = { ...DEFAULT_NAMES, values: ['no', 'certainly'] };
  const options = { names, blankIndices: new Set([0n]) };
  const table = tableOf(excerptOf(textbook({ n: 3, f: 1 }), 0n, 5n), options);
  const starts = placed(layOutChain(table, { legend: false }).items).flatMap((it) =>
    it.kind === 'line' && it.role === 'process' ? it.from.x : [],
  );
  expect(new Set(starts).size).toBe(1);
});
