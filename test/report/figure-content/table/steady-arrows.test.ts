import fc from 'fast-check';
import { expect } from 'vitest';
import type { ChainTable, TableCell, TableRow } from '../../../../src/draw/table/table.js';
import { rowsFor } from '../../../../src/draw/table/wrap-rows.js';
import type { Execution, Model } from '../../../../src/kernel/index.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { ProofLevel } from '../../../../src/proof/levels/level.js';
import { composeExcerpt } from '../../../../src/report/figure-content/compose-excerpt.js';
import type { TableOptions } from '../../../../src/report/figure-content/table/planned-row.js';
import { type Excerpt, excerpt } from '../../../../src/similarity/chain/excerpt.js';
import { STRATEGIES } from '../../../../src/similarity/generate/strategy.js';
import { itemAt } from '../../../../src/support/collections/item-at.js';
import { runToEnd } from '../../../../src/support/work.js';
import { stepCells } from '../../../../src/topics/teaching/exercises/step-tables.js';
import { anExecution, randomWalks, smallVariant } from '../../../arbitraries.js';
import { draws, law, premise, slowLaw, slowTest } from '../../../law.js';
import { isDelivered, isUp } from '../../../oracle/views.js';

/* Within a row, an arrow appears or disappears only because the execution changes. */

type Chain = ReturnType<typeof STRATEGIES.textbook>;

function stripOf(chain: Chain, start: number, links: number): Excerpt {
  const length = Number(new ProofLevel(chain).links);
  const from = start % length;
  return excerpt(chain, BigInt(from), BigInt(Math.min(length, from + links)));
}

const CHAINS = [
  { n: 3, f: 1, rounds: 1 },
  { n: 5, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
  { n: 5, f: 2, rounds: 2 },
  { n: 5, f: 3, rounds: 3 },
].flatMap((model) => [STRATEGIES.textbook(model), STRATEGIES.short(model)]);

const strips = (minLinks: number): fc.Arbitrary<Excerpt> =>
  fc
    .tuple(fc.constantFrom(...CHAINS), fc.nat(), fc.integer({ min: minLinks, max: 24 }))
    .map(([chain, start, links]) => stripOf(chain, start, links));

function chainOf(model: Model, executions: readonly Execution[]): Excerpt {
  const steps = executions.map((execution, i) => ({
    execution,
    witness: undefined,
    index: BigInt(i),
    name: undefined,
  }));
  return { model, steps };
}

/** Valid chains that go back and forth, as no generated one does. */
const detours = fc
  .tuple(strips(4), fc.array(fc.constantFrom(1, 1, -1), { minLength: 1, maxLength: 24 }))
  .map(([{ model, steps }, moves]) => {
    let position = 0;
    const visited = [0, ...moves].map((move) => {
      position += steps[position + move] ? move : -move;
      return itemAt(steps, position).execution;
    });
    return chainOf(model, visited);
  });

/** Chains with any kind of failure, right or wrong. */
const walks = randomWalks(smallVariant.filter(({ n, rounds }) => n > 1 && n < 6 && rounds < 4))
  .filter(({ steps }) => steps.length > 1)
  .map(({ model, steps }) =>
    chainOf(
      model,
      steps.map(({ execution }) => execution),
    ),
  );

const chains = fc.oneof(strips(1), detours, walks);
const capacities = fc.integer({ min: 2, max: 8 });
const blanks = fc.array(fc.nat(24), { maxLength: 3 });

function blankIndicesOf({ steps }: Excerpt, positions: readonly number[]): ReadonlySet<bigint> {
  return new Set(positions.map((position) => itemAt(steps, position % steps.length).index));
}

function tableOf(chain: Excerpt, options: TableOptions = {}): ChainTable {
  return runToEnd(composeExcerpt(chain, 'strip', options));
}

function messagesIn({ n, rounds }: Model): readonly (readonly [number, number, number])[] {
  const all = Array.from(
    { length: n * n * rounds },
    (_, i) => [i % n, Math.floor(i / n) % n, 1 + Math.floor(i / n / n)] as const,
  );
  return all.filter(([from, to]) => from !== to);
}

/** Checks every two neighbouring cells that are not blank. A key's answers may draw more. */
function expectSteadyArrows(cells: readonly TableCell[], { model, steps }: Excerpt): void {
  const executions = new Map(steps.map(({ execution }) => [formatExecution(execution), execution]));
  for (const [i, cell] of cells.slice(1).entries()) {
    const pair = [itemAt(cells, i), cell];
    const [first, second] = pair.map(({ notation }) => executions.get(notation));
    if (first === undefined || second === undefined || pair[0]?.isAnswer !== cell.isAnswer) {
      continue;
    }

    const receivable = messagesIn(model).filter(
      ([, to, round]) => isUp(first, to, round) && isUp(second, to, round),
    );
    for (const [from, to, round] of receivable) {
      const arrows = pair.map(({ diagram }) =>
        diagram.arrows.find(
          (it) => it.from.row === from && it.to.row === to && it.to.column === round - 1,
        ),
      );
      const isDrawn = arrows.map((arrow) => arrow !== undefined);
      const isSent = [first, second].map((execution) => isUp(execution, from, round - 1));
      const place = `p${from}→p${to}@${round} in ${pair.map((it) => it.notation).join(' and ')}`;

      // The highlighted arrow that explains a wrong link belongs to that link alone.
      const isExplanation = arrows.some((arrow) => arrow?.tells);
      if (isDelivered(first, from, to, round) !== isDelivered(second, from, to, round)) {
        expect(isDrawn, place).toEqual(isSent);
      } else if (isSent.every(Boolean) && !isExplanation) {
        expect(isDrawn[1], place).toBe(isDrawn[0]);
      }
    }
  }
}

slowLaw([chains, capacities], { numRuns: draws(1500) })(
  'neighbouring cells draw every message that changes, and otherwise the same ones',
  (chain, capacity) => {
    for (const { cells } of rowsFor(tableOf(chain), capacity)) {
      expectSteadyArrows(cells, chain);
    }
  },
);

slowLaw([chains, capacities, blanks, fc.boolean()], { numRuns: draws(1000) })(
  'the arrows are just as steady in a question and in its solution',
  (chain, capacity, positions, solution) => {
    const blankIndices = blankIndicesOf(chain, positions);
    const table = tableOf(chain, { blankIndices, blankWitnesses: true, solution });
    for (const { cells } of rowsFor(table, capacity)) {
      expectSteadyArrows(cells, chain);
    }
  },
);

law([chains, fc.constantFrom('asked', 'claimed', 'judged', 'none'), fc.array(fc.nat(8))], {
  numRuns: draws(500),
})('the arrows are just as steady on a worksheet', (chain, links, blank) => {
  expectSteadyArrows(stepCells(chain.model, chain.steps, { links, blank }), chain);
});

function hasOneSenderPerRound({ cells }: TableRow): boolean {
  return cells.every(({ diagram }) => diagram.hasOneSender);
}

slowTest.each([
  { n: 5, start: 0 },
  { n: 4, start: 16 },
])('a new row starts for the next sender, with n=$n from step $start', ({ n, start }) => {
  const chain = STRATEGIES.textbook({ n, f: 2, rounds: 2 });
  for (let links = 7; links < 20; links++) {
    const strip = stripOf(chain, start, links);
    const table = tableOf(strip);
    for (const row of [...table.rows, ...rowsFor(table, 3)]) {
      expectSteadyArrows(row.cells, strip);
      expect(hasOneSenderPerRound(row)).toBe(true);
    }
  }
});

const longStrips = strips(16).filter(({ model, steps }) => model.rounds > 1 && steps.length > 16);

slowLaw(
  [
    longStrips.chain((strip) => fc.tuple(fc.constant(strip), anExecution(strip.model))),
    fc.nat(16),
    capacities,
  ],
  { numRuns: draws(300) },
)(
  'the rows of a long question do not depend on its blank, and its solution has the same rows',
  ([chain, other], position, capacity) => {
    const blank = itemAt(chain.steps, position);
    const blankIndices = new Set([blank.index]);
    const lengthsOf = (shown: Excerpt, solution: boolean): readonly number[] =>
      rowsFor(tableOf(shown, { blankIndices, solution }), capacity).map((row) => row.cells.length);
    const replaced = {
      ...chain,
      steps: chain.steps.with(position, { ...blank, execution: other }),
    };

    premise(formatExecution(other) !== formatExecution(blank.execution));
    expect(lengthsOf(replaced, false)).toEqual(lengthsOf(chain, false));
    expect(lengthsOf(chain, true)).toEqual(lengthsOf(chain, false));
  },
);
