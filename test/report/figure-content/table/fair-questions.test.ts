import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type ChainTable,
  openingOf,
  type ProofTable,
  type TableCell,
  withTableCaption,
} from '../../../../src/draw/table/table.js';
import { rowsFor } from '../../../../src/draw/table/wrap-rows.js';
import { similarity } from '../../../../src/kernel/chain/similarity.js';
import type { Execution, Model } from '../../../../src/kernel/index.js';
import { ProofLevel } from '../../../../src/proof/levels/level.js';
import { planOf } from '../../../../src/proof/plan/plan.js';
import { composeExcerpt } from '../../../../src/report/figure-content/compose-excerpt.js';
import { argumentPicture } from '../../../../src/report/figure-content/table/argument-picture.js';
import { levelsPicture } from '../../../../src/report/figure-content/table/levels-picture.js';
import type { TableOptions } from '../../../../src/report/figure-content/table/planned-row.js';
import { length } from '../../../../src/similarity/chain/derivation.js';
import { type Excerpt, excerpt } from '../../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { itemAt } from '../../../../src/support/collections/item-at.js';
import { runToEnd } from '../../../../src/support/work.js';
import { answerRow } from '../../../../src/topics/teaching/exercises/paper-answers.js';
import { questionSteps } from '../../../../src/topics/teaching/exercises/step-tables.js';
import { en } from '../../../../src/topics/teaching/texts/en.js';
import { sameview } from '../../../app/cli/sameview.js';
import { randomWalks, smallVariant } from '../../../arbitraries.js';
import { sharedFolder, writerIn } from '../../../folder.js';
import { draws, premise, slowLaw } from '../../../law.js';
import { x } from '../../../notation.js';
import { everyExecution } from '../../../oracle/enumerate.js';

/* The rules that hold for every figure with blanks. */

type AnyTable = ChainTable | ProofTable;

/** A question that can be drawn with further options, such as those for its key. */
interface Question {
  readonly model: Model;
  readonly draw: (options?: TableOptions) => AnyTable;
}

const ONE_CRASH = { n: 3, f: 1, rounds: 1 };
const TWO_CRASHES = { n: 4, f: 2, rounds: 2 };

const strips = (...models: readonly Model[]): fc.Arbitrary<Excerpt> =>
  fc
    .tuple(fc.constantFrom(...models), fc.nat(), fc.integer({ min: 1, max: 30 }))
    .map(([model, offset, links]) => {
      const chain = textbook(model);
      const last = Number(length(chain.derivation));
      const from = offset % last;
      return excerpt(chain, BigInt(from), BigInt(Math.min(last, from + links)));
    });

/** Chains with any kind of failure, right or wrong. */
const walks = randomWalks(smallVariant.filter(({ n, rounds }) => n > 1 && n < 6 && rounds < 4))
  .filter(({ steps }) => steps.length > 1)
  .map(({ model, steps }): Excerpt => {
    const numbered = steps.map(({ execution }, i) => ({ execution, index: BigInt(i) }));
    return { model, steps: numbered.map((it) => ({ ...it, witness: undefined, name: undefined })) };
  });

function indicesAt({ steps }: Excerpt, picks: readonly number[]): ReadonlySet<bigint> | undefined {
  const indices = picks.map((pick) => itemAt(steps, pick % steps.length).index);
  return indices.length > 0 ? new Set(indices) : undefined;
}

const blanks = fc
  .record({
    picks: fc.array(fc.nat(40), { maxLength: 4 }),
    blankWitnesses: fc.boolean(),
    isForReading: fc.boolean(),
  })
  .filter(({ picks, blankWitnesses }) => blankWitnesses || picks.length > 0);

const chainQuestions = fc
  .tuple(fc.oneof(strips(ONE_CRASH, TWO_CRASHES), walks), blanks)
  .map(([chain, { picks, ...asked }]): Question => {
    const blankIndices = indicesAt(chain, picks);
    const draw = (options?: TableOptions) =>
      runToEnd(composeExcerpt(chain, 'strip', { ...asked, blankIndices, ...options }));
    return { model: chain.model, draw };
  });

const PROOFS = [TWO_CRASHES, { n: 5, f: 3, rounds: 3 }].map((model) => {
  const whole = new ProofLevel(textbook(model));
  return { model, whole, plan: runToEnd(planOf(whole)) };
});

const proofQuestions = fc
  .tuple(fc.constantFrom(...PROOFS), fc.boolean(), blanks)
  .map(([{ model, whole, plan }, isPlan, { picks, ...rest }]): Question => {
    const chooseBlanks = (drawn: Excerpt) => indicesAt(drawn, picks) ?? new Set<bigint>();
    const asked = { ...rest, ...(picks.length > 0 && { chooseBlanks }) };
    const draw = (options?: TableOptions) =>
      isPlan && plan
        ? argumentPicture(plan, { ...asked, ...options })
        : levelsPicture(whole.deepest, { ...asked, ...options });
    return { model, draw };
  });

const questions = fc.oneof({ weight: 3, arbitrary: chainQuestions }, proofQuestions);
const RUNS = { numRuns: draws(800) };

const cellsOf = ({ rows }: Pick<AnyTable, 'rows'>) => rows.flatMap((row) => row.cells);
const isGiven = ({ summary }: TableCell) => summary !== undefined;
const inputsOf = ({ diagram }: TableCell) => diagram.rows.map(({ value }) => value).join('');
const frameOf = ({ name, diagram }: TableCell) => ({ name, ...diagram, decision: undefined });

/** The table itself, and its version for slides. */
function versionsOf(table: AnyTable): readonly AnyTable[] {
  return table.kind === 'chain-table' && table.scenes ? [table, table.scenes()] : [table];
}

function expectGivenFramesIn(key: AnyTable, question: AnyTable): void {
  const solved = cellsOf(key);
  for (const [i, cell] of cellsOf(question).entries()) {
    if (isGiven(cell)) {
      expect(frameOf(itemAt(solved, i))).toEqual(frameOf(cell));
    }
  }
}

slowLaw([questions], RUNS)('a given frame is the same in a question and its key', ({ draw }) => {
  const keys = versionsOf(draw({ solution: true }));
  for (const [i, question] of versionsOf(draw()).entries()) {
    // These rows of a key belong to the argument.
    const key = itemAt(keys, i);
    const isAdded = (label = '') => /^(The plan|The contradiction|The same step)/.test(label);
    const rows = key.rows.filter(({ label }) => !isAdded(label?.shown));
    expectGivenFramesIn({ ...key, rows }, question);
  }
});

slowLaw([strips(ONE_CRASH, TWO_CRASHES), fc.array(fc.nat(5), { maxLength: 2 })], {
  numRuns: draws(200),
})('a given frame is the same on a worksheet and in its key', ({ model, steps }, blank) => {
  const chain = steps.slice(0, 6);
  const picture = questionSteps(model, chain, { links: 'asked', blank });
  expectGivenFramesIn(picture(true), picture(false));

  const drawn = blank.filter((position) => position < chain.length);
  const [question, key] = [false, true].map(
    (isSolved) =>
      answerRow({ model, texts: en }, chain, { drawn }, { isSolved, names: {} }).picture,
  );
  expectGivenFramesIn(key as ChainTable, question as ChainTable);
});

slowLaw([questions], RUNS)('a question has neither the argument nor its conclusion', ({ draw }) => {
  for (const table of versionsOf(draw())) {
    const words = [table.description, ...openingOf(table)].join(' ');
    expect(words).not.toMatch(/suppose|contradict|decides? (\d|the same)|notices|enough|needs/i);
    expect(cellsOf(table).filter(({ diagram }) => diagram.decision)).toEqual([]);
  }
});

slowLaw([questions, fc.constantFrom(undefined, 'Complete it.')], RUNS)(
  'a question defines the names that it uses, and keeps its sizes under a caption',
  ({ model, draw }, caption) => {
    const question = caption ? withTableCaption(draw({ caption }), caption) : draw();
    for (const table of versionsOf(question)) {
      const titles = cellsOf(table).map(({ name }) => name);
      const opening = openingOf(table).join(' ');

      expect(titles.join()).not.toContain('γ');
      expect(opening.includes('In α^i')).toBe(/[αβ]/.test(titles.join()));
      expect(opening).toContain(caption ? `n=${model.n}, f=${model.f}` : `${model.n} processes`);
    }
  },
);

slowLaw([questions], RUNS)('"none" is offered if a box is between given frames', ({ draw }) => {
  const { rows, task = '' } = draw();
  const hasSuchBox = rows.some(({ cells }) =>
    cells.some((cell, i) => {
      const isBox = cell.relation?.kind === 'asked' && !cell.relation.isSignBlank;
      return isBox && isGiven(cell) && isGiven(itemAt(cells, i - 1));
    }),
  );
  expect(task.includes('“none”')).toBe(hasSuchBox);
});

function areSimilar(model: Model, first: Execution, second: Execution): boolean {
  const link = similarity(model, first, second);
  return link.kind === 'compared' && link.witnesses.length > 0;
}

const SMALL_EXECUTIONS = everyExecution(ONE_CRASH);

slowLaw([fc.nat(), fc.nat(), fc.nat()], { numRuns: draws(400) })(
  'without a task, a blank shows its inputs only if all right answers share them',
  (...picks) => {
    const executions: Execution[] = [];
    for (const pick of picks) {
      const before = executions.at(-1);
      const next = SMALL_EXECUTIONS.filter((it) => !before || areSimilar(ONE_CRASH, before, it));
      executions.push(itemAt(next, pick % next.length));
    }
    const steps = executions.map((execution, i) => ({
      execution,
      index: BigInt(i),
      witness: undefined,
      name: `mine${i}`,
      isLabel: true,
    }));
    const options = { blankIndices: new Set([1n]), caption: 'Complete it.' };
    const table = runToEnd(composeExcerpt({ model: ONE_CRASH, steps }, 'strip', options));
    const shown = inputsOf(itemAt(cellsOf(table), 1));
    premise(shown !== '');

    const ends = executions.toSpliced(1, 1);
    const answers = SMALL_EXECUTIONS.filter((answer) =>
      ends.every((end) => areSimilar(ONE_CRASH, end, answer)),
    );
    expect(answers.filter(({ inputs }) => !inputs.join('').startsWith(shown))).toEqual([]);
  },
);

test.each([
  { model: TWO_CRASHES, from: 3, to: 8, caption: undefined, inputs: '0000 0000 0000 0000' },
  { model: TWO_CRASHES, from: 3, to: 8, caption: 'Complete it.', inputs: '0000 ? ? 0000' },
  { model: TWO_CRASHES, from: 16, to: 21, caption: undefined, inputs: '? ? 1000 ?' },
  { model: ONE_CRASH, from: 0, to: 5, caption: undefined, inputs: '000 000 100 100' },
])('the blanks from $from to $to show the inputs $inputs', ({ model, from, to, ...expected }) => {
  const chain = excerpt(textbook(model), BigInt(from), BigInt(to));
  const options = { blankIndices: indicesAt(chain, [1, 2, 3, 4]), caption: expected.caption };
  const { rows } = runToEnd(composeExcerpt(chain, 'strip', options));

  const blankCells = rows.flatMap(({ cells }) => cells.slice(1)).filter((it) => !isGiven(it));
  expect(blankCells.map((cell) => inputsOf(cell) || '?').join(' ')).toBe(expected.inputs);
});

test('each line of a question draws only the senders that matter in it', () => {
  const chain = excerpt(textbook(TWO_CRASHES), 0n, 7n);
  const options = { blankIndices: new Set([4n]), blankWitnesses: true };
  const [first] = rowsFor(runToEnd(composeExcerpt(chain, 'strip', options)), 3);

  const arrows = first?.cells.flatMap(({ diagram }) => diagram.arrows) ?? [];
  const senders = arrows.map(({ from }) => `p${from.row}@${from.column + 1}`);
  expect(new Set(senders)).toEqual(new Set(['p0@2']));
});

test("letters skip the author's names, which are defined even for a given frame", async () => {
  const lines = ['sameview/chain 1', 'n=3 f=1', 'A := 000', 'A', '~ 000 p0@1-p1', '~ 000 p0@1', ''];
  const file = writerIn(sharedFolder())('own.chain', lines.join('\n'));
  const { stdout } = await sameview(`draw '${file}' --blank-witnesses`);

  expect(stdout).toContain('Let A = 000.');
  expect(stdout).toMatch(/A +~p_ +B +~p_ +C$/m);
});

test.each(['svg', 'tikz', 'text', 'beamer', 'mermaid'])(
  'the question about a plan keeps its sizes under a caption in %s',
  async (format) => {
    const line = `draw -n 4 -f 2 --blank-witnesses --caption Zeugen --format ${format}`;
    expect((await sameview(line)).stdout).toMatch(/n.{0,12}=.{0,12}4.{0,12}, .{0,12}f/);
  },
);

test('a copied neighbour is ruled out if the next execution is also blank', () => {
  // No link of this chain can be skipped, so a copy never fits between two given executions.
  const chain = ['000', '000 p0@1-p2', '100 p0@1-p2', '100'];
  const steps = chain.map((text, i) => ({
    execution: x(text),
    index: BigInt(i),
    witness: undefined,
    name: `mine${i}`,
    isLabel: true,
  }));
  const rulesOutCopies = (...indices: readonly bigint[]): boolean => {
    const options = { blankIndices: new Set(indices) };
    const { task = '' } = runToEnd(composeExcerpt({ model: ONE_CRASH, steps }, 'strip', options));
    return task.includes('A copy of a neighbouring execution does not count');
  };
  expect(rulesOutCopies(1n)).toBe(false);
  expect(rulesOutCopies(2n)).toBe(false);
  expect(rulesOutCopies(1n, 2n)).toBe(true);
});
