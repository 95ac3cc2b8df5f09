import fc from 'fast-check';
import { expect } from 'vitest';
import { Geometry } from '../../../../src/draw/layout/diagram/geometry.js';
import { METRICS } from '../../../../src/draw/layout/diagram/metrics.js';
import type { Figure } from '../../../../src/draw/layout/figure.js';
import type { Arrow, Diagram } from '../../../../src/draw/model/diagram.js';
import type { ChainTable, ProofTable, TableCell } from '../../../../src/draw/table/table.js';
import { layOutChain, layOutProof } from '../../../../src/draw/table/table-figure.js';
import { tableText } from '../../../../src/draw/table/table-text.js';
import type { Execution, Model } from '../../../../src/kernel/index.js';
import { formatExecution } from '../../../../src/model/notation/notation.js';
import { textbookExecution } from '../../../../src/model/notation/textbook-name.js';
import { ProofLevel } from '../../../../src/proof/levels/level.js';
import { planOf } from '../../../../src/proof/plan/plan.js';
import { composeExcerpt } from '../../../../src/report/figure-content/compose-excerpt.js';
import { asClaimed } from '../../../../src/report/figure-content/shown-links.js';
import { argumentPicture } from '../../../../src/report/figure-content/table/argument-picture.js';
import { chainTable } from '../../../../src/report/figure-content/table/chain-table.js';
import { failingIn } from '../../../../src/report/figure-content/table/drawn-senders.js';
import { levelsPicture } from '../../../../src/report/figure-content/table/levels-picture.js';
import type {
  PlannedRow,
  TableOptions,
} from '../../../../src/report/figure-content/table/planned-row.js';
import type { ProofTableOptions } from '../../../../src/report/figure-content/table/proof-table.js';
import { tableRow } from '../../../../src/report/figure-content/table/table-row.js';
import { type Excerpt, excerpt } from '../../../../src/similarity/chain/excerpt.js';
import { STRATEGIES } from '../../../../src/similarity/generate/strategy.js';
import { runToEnd } from '../../../../src/support/work.js';
import { anExecution, randomWalks, smallVariant } from '../../../arbitraries.js';
import { placed } from '../../../draw/placed.js';
import { draws, largest, law, premise, slowLaw, slowTest } from '../../../law.js';
import { isCorrect, isDelivered, isUp, nestedView } from '../../../oracle/views.js';

/* A figure's signs, names, counts and arrows are claims, which the naive oracle checks here. */

const models = smallVariant.filter(({ n, rounds }) => n > 1 && n < 6 && rounds < 4);

/** Chains with any failures, right or wrong. */
const chains = randomWalks(models)
  .filter(({ model, steps }) => steps.length > 0 && steps.every((it) => it.witness !== model.n))
  .map(
    ({ model, steps }): Excerpt => ({
      model,
      steps: steps.map((it, i) => ({ ...it, index: BigInt(i), name: undefined })),
    }),
  );

const range = (length: number) => [...Array(length).keys()];

function witnessesOf({ n, rounds }: Model, a: Execution, b: Execution) {
  return range(n).filter(
    (p) =>
      isCorrect(a, p) && isCorrect(b, p) && nestedView(a, p, rounds) === nestedView(b, p, rounds),
  );
}

/** For each round and running process, whom it hears from. */
function deliveries(
  { n, rounds }: Model,
  isRunning: (p: number, round: number) => boolean,
  arrives: (from: number, to: number, round: number) => boolean,
) {
  return range(rounds).map((k) =>
    range(n).map(
      (to) => isRunning(to, k + 1) && range(n).filter((p) => p !== to && arrives(p, to, k + 1)),
    ),
  );
}

/** Reads a cell by its crosses and the figure's notes, which must cover every undrawn message. */
function readCell(model: Model, { rows, arrows, marks }: Diagram, notes: readonly string[]) {
  const isRunning = (p: number, round: number) =>
    !marks.some(({ kind, at }) => kind === 'crash' && at.row === p && at.column < round);
  return deliveries(model, isRunning, (from, to, round) => {
    const arrow = arrows.find(
      (it) => it.from.row === from && it.to.row === to && it.to.column === round - 1,
    );
    if (arrow || !isRunning(from, round - 1)) return arrow?.fate === 'received';
    if (isRunning(from, round)) expect(notes.join()).toMatch(/arrive|no others are lost/);
    else expect(rows[from]?.crashesAtStart).toBe(true);
    return isRunning(from, round);
  });
}

function namesIn(model: Model): ReadonlyMap<string, string> {
  const all = range(model.n).flatMap((i) =>
    range(model.n).flatMap((j) => (['α', 'β'] as const).map((letter) => ({ letter, i, j }))),
  );
  return new Map(
    all.map((it) => [
      formatExecution(textbookExecution(it, model)),
      it.j === 0 ? `α^${it.i + Number(it.letter === 'β')}` : `${it.letter}_${it.j}^${it.i}`,
    ]),
  );
}

function expectTrueSign(
  { relation, band, same = [], differ = [] }: TableCell,
  witnesses: readonly number[],
) {
  expect(witnesses).toEqual(expect.arrayContaining([...same]));
  expect(differ.filter((it) => witnesses.includes(it))).toEqual([]);
  if (relation?.kind === 'similar') expect(witnesses).toContain(relation.witness);
  if (relation?.kind === 'different')
    expect(witnesses.filter((it) => it === (relation.witness ?? it))).toEqual([]);
  expect(band).toBe(relation?.kind === 'similar' ? relation.witness : undefined);
}

/** The messages that a cell draws, such as `p0→p3@1`. */
function drawnIn({ diagram }: TableCell, test: (arrow: Arrow) => unknown = () => true) {
  return diagram.arrows
    .filter((it) => it.fate !== 'unseen' && test(it))
    .map(({ from, to }) => `p${from.row}→p${to.row}@${from.column + 1}`);
}

/** Every cell must be an execution of the chain, so a ≈ is true if that chain is valid. */
function expectTrueCells({ rows, notes }: ChainTable | ProofTable, { model, steps }: Excerpt) {
  const executions = new Map(steps.map((it) => [formatExecution(it.execution), it.execution]));
  const names = namesIn(model);
  for (const { cells } of rows)
    for (const [i, cell] of cells.entries()) {
      const execution = executions.get(cell.notation)!;
      expect(cell.diagram.rows.map((it) => Number(it.value))).toEqual(execution.inputs);
      expect(readCell(model, cell.diagram, notes)).toEqual(
        deliveries(
          model,
          (...at) => isUp(execution, ...at),
          (...at) => isDelivered(execution, ...at),
        ),
      );
      // A question may use letters instead of the textbook's names.
      if (!/^[A-Z]+$/.test(cell.name ?? ''))
        expect(cell.name?.match(/[αβ].*/)?.[0]).toBe(names.get(cell.notation));
      if (cell.relation)
        expectTrueSign(
          cell,
          witnessesOf(model, executions.get(cells[i - 1]!.notation)!, execution),
        );
    }
}

/** Each band covers two frames, on the line of the process that the sign above it names. */
function expectBandsOnWitnesses({ items }: Figure) {
  const all = placed(items).flatMap((it) =>
    it.kind === 'line' ? [] : { ...it, x: it.origin.x + it.at.x, y: it.origin.y + it.at.y },
  );
  const texts = all.filter((it) => it.kind === 'text');
  const boxes = all.filter((it) => it.kind === 'box');
  const bands = boxes.filter((it) => it.role === 'witness');
  const signs = texts.filter((_, i) => texts[i - 1]?.text === '∼');
  expect(bands).toHaveLength(signs.length);
  for (const [i, band] of bands.entries()) {
    const name = texts.find((it) => it.role === 'process' && Math.abs(it.y - band.y) < 0.1);
    expect(name?.text.slice(0, 2)).toBe(signs[i]!.text);
    expect(Math.abs(signs[i]!.x - band.x)).toBeLessThan(5);
    const covered = boxes.filter(
      (it) =>
        it.role === 'edge' &&
        Math.abs(it.y - band.y) < it.height / 2 &&
        Math.abs(it.x - band.x) < band.width / 2,
    );
    expect(covered).toHaveLength(2);
  }
}

const tableOf = (chain: Excerpt, options = {}) => runToEnd(chainTable(chain, options));

/** A whole chain, a list, one link or one execution. */
const subjects = fc
  .tuple(chains, fc.constantFrom('strip', 'list', 'link', 'single'))
  .map(([whole, kind]) => {
    const steps = whole.steps.slice(
      0,
      { single: 1, link: 2, strip: Infinity, list: Infinity }[kind],
    );
    const arrangement = kind === 'list' || (kind === 'link' && steps.length < 2) ? 'strip' : kind;
    return { chain: { ...whole, steps, isList: kind === 'list' }, arrangement } as const;
  });

const highlights = fc.option(fc.nat(1), { nil: undefined, freq: 2 });

slowLaw([subjects, highlights, fc.integer({ min: 400, max: 900 })], { numRuns: draws(2000) })(
  'every arrow, name, sign and band in any figure of executions, and on its slides, is true',
  ({ chain, arrangement }, highlight, width) => {
    const table = runToEnd(composeExcerpt(chain, arrangement, { highlight }));
    expectTrueCells(table, chain);
    expectTrueCells(table.scenes?.() ?? table, chain);
    const distinct = table.rows.flatMap((row, i) => row.cells.slice(i === 0 ? 0 : 1));
    expect(distinct.map((it) => it.notation)).toEqual(
      chain.steps.map((it) => formatExecution(it.execution)),
    );
    const figure = layOutChain(table, { width, legend: false });
    expect(figure.width).toBeLessThan(width + 0.01);
    if (chain.steps.length > 1) expectBandsOnWitnesses(figure);
    expect(tableText(table, { ascii: true })).toMatch(/^(?:(?!.*<U\+)[ -~]{0,80}\n)+$/);
  },
);

law([subjects, fc.integer({ min: 400, max: 900 })], { numRuns: draws(300) })(
  'a lost message ends at its receiver, unless an arrowhead is there, and lies along no other',
  ({ chain, arrangement }, width) => {
    const { rows } = runToEnd(composeExcerpt(chain, arrangement, {}));
    for (const { diagram } of rows.flatMap((row) => row.cells)) {
      const geometry = new Geometry(diagram, { ...METRICS.compact, roundMin: width / 10 });
      const heads = diagram.arrows
        .filter((arrow) => arrow.fate === 'received' && !arrow.hidden)
        .map((arrow) => geometry.point(arrow.to));
      for (const lost of diagram.arrows.filter((arrow) => arrow.fate === 'lost')) {
        const end = geometry.point(lost.to);
        const isTaken = heads.some(({ x, y }) => x === end.x && y === end.y);
        // Before the line between two rounds, the bar leaves a small gap.
        const gap = lost.to.column < diagram.columns.length - 1 ? 0.8 * METRICS.compact.cross : 0;
        expect(isTaken || geometry.tip(lost).x === end.x - gap).toBe(true);

        // Extended to the end of the round, the lines that leave one sender are well apart.
        const run = end.x - geometry.x(lost.from);
        const aimOf = (arrow: Arrow) => {
          const tail = geometry.tail(arrow);
          const tip = geometry.tip(arrow);
          return ((tip.y - tail.y) * run) / (tip.x - tail.x) / geometry.rowHeight;
        };
        const siblings = diagram.arrows.filter(
          (it) => it !== lost && it.from.row === lost.from.row && it.to.column === lost.to.column,
        );
        for (const sibling of siblings.filter((it) => !it.hidden)) {
          expect(Math.abs(aimOf(sibling) - aimOf(lost))).toBeGreaterThan(0.4);
        }
      }
    }
  },
);

/** The messages that a sentence names, read from its words alone. */
function namedIn(words = '') {
  const to = String.raw`(?<to>(?:p\d(?:, | and |–)?)+)`;
  const forms = [
    String.raw`(?<to>p\d) receives (?<from>p\d)'s round-(?<round>\d)`,
    String.raw`(?<from>p\d)’s round-(?<round>\d) messages? to ${to}`,
    String.raw`(?<from>p\d) (?:tells|(?:no longer )?omits to send to) ${to}\D*(?<round>\d)`,
  ];
  return forms
    .flatMap((it) => [...words.matchAll(new RegExp(it, 'g'))])
    .flatMap(({ groups }) =>
      groups!['to']!.match(/p\d/g)!.map((p) => `${groups!['from']}→${p}@${groups!['round']}`),
    );
}

/** The messages that a process which runs in both executions receives in only one. */
function changedBetween({ n, rounds }: Model, a: Execution, b: Execution) {
  const all = range(n * n * rounds).map(
    (i) => [i % n, Math.floor(i / n) % n, 1 + Math.floor(i / n / n)] as const,
  );
  return all
    .filter(([from, to, round]) => from !== to && isUp(a, to, round) && isUp(b, to, round))
    .filter((it) => isDelivered(a, ...it) !== isDelivered(b, ...it))
    .map(([from, to, round]) => ({
      name: `p${from}→p${to}@${round}`,
      isSent: isUp(b, from, round - 1),
    }));
}

slowLaw([subjects], { numRuns: draws(3000) })(
  'a figure draws every message that its words name, and marks those that a link changes',
  ({ chain, arrangement }) => {
    const table = runToEnd(composeExcerpt(chain, arrangement, {}));
    const executions = new Map(
      chain.steps.map((it) => [formatExecution(it.execution), it.execution]),
    );
    const links = [...table.rows, ...(table.scenes?.().rows ?? [])]
      .flatMap(({ cells, remark }) =>
        cells.slice(1).map((after, i) => ({ before: cells[i]!, after, remark })),
      )
      .filter(({ after }) => after.relation && after.relation.kind !== 'connected');
    const wrong = links.find((it) => it.after.relation!.kind === 'different');
    for (const link of links) {
      const { before, after, remark } = link;
      const [a, b] = [before, after].map((it) => executions.get(it.notation)!);
      const changed = changedBetween(chain.model, a!, b!);
      // A sender that has crashed earlier has no arrows, so only the first cell shows its message.
      const shown = [
        ...drawnIn(after, (it) => it.changed || it.tells),
        ...drawnIn(before).filter((it) => !drawnIn(after).includes(it)),
      ];
      expect(shown).toEqual(
        expect.arrayContaining([
          ...namedIn(remark?.shown),
          ...namedIn(link === wrong ? table.lead.join() : ''),
        ]),
      );
      for (const { name, isSent } of changed)
        expect(isSent ? drawnIn(after, (it) => it.changed) : drawnIn(before)).toContain(name);
    }
  },
);

slowLaw(
  [
    subjects,
    fc.nat(1),
    fc.constantFrom<TableOptions>(
      { marks: false },
      { blankWitnesses: true },
      { blankIndices: new Set([1n]) },
    ),
  ],
  { numRuns: draws(2000) },
)(
  'a question has the same arrows whether its links hold or not, and they determine its executions',
  ({ chain, arrangement }, witness, options) => {
    const allValid = chain.steps.map((it) => ({ ...it, witness, isClaimed: true }));
    const [asked, other] = [chain.steps, allValid].map((steps) =>
      runToEnd(composeExcerpt({ ...chain, steps }, arrangement, options)),
    );
    const arrowsOf = ({ rows }: ChainTable) =>
      rows.map((row) => row.cells.map((it) => it.diagram.arrows));
    expect(arrowsOf(asked!)).toEqual(arrowsOf(other!));
    const cells = asked!.rows.flatMap((row) => row.cells.filter((it) => it.summary));
    const given = cells.map((it) => ({ ...it, relation: undefined }));
    // A question states the rules for its undrawn messages above the cells.
    const notes = [...asked!.lead, ...asked!.notes];
    expectTrueCells({ ...asked!, notes, rows: [{ ...asked!.rows[0]!, cells: given }] }, chain);
  },
);

slowTest('the execution that two rows share brings no arrows from one row into the other', () => {
  const { all } = proofOf({ n: 4, f: 2, rounds: 2 });
  const steps = all.steps.slice(0, 9);
  const executions = new Map(steps.map((it) => [formatExecution(it.execution), it.execution]));
  const { rows } = tableOf({ ...all, steps });
  expect(rows.length).toBeGreaterThan(1);
  for (const { cells } of rows) {
    for (const [i, after] of cells.slice(1).entries()) {
      const pair = [cells[i]!, after];
      const isUnchanged = ({ from, to }: Arrow) =>
        pair.every(({ notation }) => {
          const execution = executions.get(notation)!;
          const round = to.column + 1;
          return isUp(execution, to.row, round) && isDelivered(execution, from.row, to.row, round);
        });
      expect(drawnIn(after, isUnchanged)).toEqual(drawnIn(cells[i]!, isUnchanged));
    }
  }
});

slowLaw([chains], { numRuns: draws(500) })(
  'without marks, any chain looks like a valid one',
  (chain) => {
    const table = tableOf(asClaimed(chain), { marks: false });
    const cells = table.rows.flatMap((it) => it.cells.slice(1));
    for (const [i, { relation, band, differ, step, diagram }] of cells.entries()) {
      expect(relation).toMatchObject({
        kind: 'similar',
        witness: chain.steps[i + 1]!.witness ?? expect.any(Number),
      });
      expect(band ?? differ ?? step).toBeUndefined();
      if (cells[i - 1]?.diagram.decision) expect(diagram.decision?.reason).toBe('link');
    }
    const pictures = [table, table.scenes?.() ?? table];
    expect(pictures.map((it) => it.title + it.description + it.caption).join()).not.toMatch(
      /≁|invalid|not a|distinguish|notices? it/,
    );
  },
);

function proofOf(model: Model, strategy: 'textbook' | 'short' = 'textbook') {
  const chain = STRATEGIES[strategy](model);
  const whole = new ProofLevel(chain);
  return { whole, all: excerpt(chain, 0n, whole.links) };
}

const mostCrashes = ({ steps }: Excerpt, from: number, to: number) =>
  steps.slice(from, to + 1).reduce((most, it) => Math.max(most, it.execution.crashes.length), 0);

slowTest.each([
  [4, 2, 2],
  [7, 1, 1],
  [7, 2, 2],
  [5, 3, 3],
  [4, 3, 2],
  ...largest([6, 4, 4], [10, 2, 2]),
] as const)('every claim in the argument for n=%i, f=%i and %i rounds is true', (n, f, rounds) => {
  const { whole, all } = proofOf({ n, f, rounds });
  const table = argumentPicture(runToEnd(planOf(whole))!, {});
  expectTrueCells(table, all);
  for (const cell of table.rows.flatMap((it) => it.cells))
    if (cell.step?.shown.match(/^(restore|undo)/))
      expect(drawnIn(cell, (it) => it.changed && it.fate === 'received')).not.toEqual([]);
  for (const width of [300, 460])
    expectBandsOnWitnesses(layOutProof(table, { width, legend: false }));
  const order = all.steps.map((it) => formatExecution(it.execution));
  const counted = table.rows.flatMap(({ label, cost, cells }) => {
    const claimed = /(\d) crash/.exec(`${label?.shown} ${cost?.shown}`)?.[1];
    const from = order.indexOf(cells[0]!.notation);
    return claimed
      ? [[Number(claimed), mostCrashes(all, from, order.indexOf(cells.at(-1)!.notation, from))]]
      : [];
  });
  expect(counted.length).toBeGreaterThan(rounds);
  for (const [claimed, actual] of counted) expect(claimed).toBe(actual);
  const limit = n < f + 2 ? `there are only ${n}` : `only ${f} (is|are) allowed`;
  expect(table.description).toMatch(new RegExp(`Contradiction.*but ${limit}`));
  expect(tableText(table, { ascii: true })).not.toContain('<U+');
});

const PROOFS = [
  proofOf({ n: 5, f: 3, rounds: 3 }),
  proofOf({ n: 4, f: 3, rounds: 2 }),
  proofOf({ n: 5, f: 3, rounds: 3 }, 'short'),
];

slowLaw([fc.nat(2), fc.nat(), fc.boolean()], { numRuns: draws(200) })(
  'every claim in the levels down to any link is true, and a count includes its ≈',
  (choice, number, usesFormula) => {
    const { whole, all } = PROOFS[choice]!;
    const link = whole.link(1n + (BigInt(number) % whole.links));
    const table = levelsPicture(link, { isTextbook: usesFormula && choice < 2 });
    expectTrueCells(table, all);
    expectBandsOnWitnesses(layOutProof(table, { legend: false }));
    expect(table.rows.map((it) => Number(/^uses (\d) crash/.exec(it.cost!.shown)![1]))).toEqual(
      link.path.slice(0, -1).map((it) => mostCrashes(all, Number(it.from), Number(it.to))),
    );
  },
);

/** All that a renderer may show. The solutions only reserve room. */
const shownIn = (value: unknown) =>
  JSON.stringify(value, (key, it) => (key === 'solution' ? undefined : it));

slowLaw(
  [
    chains.chain((it) =>
      fc.tuple(fc.constant(it), anExecution(it.model), fc.nat(it.steps.length - 1)),
    ),
    fc.option(fc.nat(1), { nil: undefined }),
  ],
  { numRuns: draws(1000) },
)(
  'nothing in a row depends on its blank execution or its blank witnesses',
  ([{ model, steps }, other, blank], highlight) => {
    const rowWith = (hidden: Execution, witness: number) => {
      const secret = formatExecution(hidden);
      const planned: PlannedRow = {
        role: 'step',
        ...{ label: secret, cost: secret, explanation: secret, remark: secret },
        steps: steps.map((it, i) => ({
          ...it,
          words: secret,
          relation: i === 0 ? undefined : { kind: witness ? 'similar' : 'different', witness },
          ...(i === blank && { execution: hidden, outcome: secret }),
        })),
      };
      const blankIndices = new Set([BigInt(blank)]);
      return shownIn(tableRow(planned, model, { blankIndices, blankWitnesses: true, highlight }));
    };
    expect(rowWith(other, 1)).toBe(rowWith(steps[blank]!.execution, 0));
  },
);

slowLaw([fc.boolean(), fc.nat()], { numRuns: draws(200) })(
  'no repeated cell, sentence or description of a proof reveals a blank',
  (isLevels, choice) => {
    const { whole } = PROOFS[0]!;
    const draw = (options: ProofTableOptions) =>
      isLevels
        ? levelsPicture(whole.deepest, options)
        : argumentPicture(runToEnd(planOf(whole))!, options);
    let hidden = '';
    const chooseBlanks = ({ steps }: Excerpt) => {
      const { execution, index } = steps[choice % steps.length]!;
      hidden = formatExecution(execution);
      return new Set([index]);
    };
    const question = draw({ chooseBlanks, blankWitnesses: true });
    const asked = question.rows.flatMap((it) => it.cells);
    for (const [i, { notation, summary }] of draw({})
      .rows.filter(({ cells }) => cells.every((it) => it.relation?.kind !== 'different'))
      .flatMap((it) => it.cells)
      .entries()) {
      expect(asked[i]!.summary === undefined).toBe(notation === hidden);
      expect(question.description.includes(`${summary}.`)).toBe(notation !== hidden);
    }
    expect(question.description.replace(/in which .*?\./g, '')).not.toMatch(/\bp\d/);
    expect(tableText(question, {})).not.toMatch(/~p\d|═/);
  },
);

slowLaw([fc.nat(2), fc.nat(), fc.nat()], { numRuns: draws(400) })(
  'a level with a blank draws no messages of a process that crashes only in that blank',
  (choice, number, position) => {
    const { whole } = PROOFS[choice]!;
    const link = whole.link(1n + (BigInt(number) % whole.links));
    const chooseBlanks = ({ steps }: Excerpt) => new Set([steps[position % steps.length]!.index]);
    const crashing = ({ diagram }: Pick<TableCell, 'diagram'>) =>
      diagram.marks.filter((it) => it.kind === 'crash').map((it) => it.at.row);
    for (const { cells } of levelsPicture(link, { chooseBlanks }).rows) {
      const known = cells.flatMap(crashing);
      const secret = cells.flatMap((it) => crashing(it.solution!));
      premise(secret.some((it) => !known.includes(it)));
      const senders = cells.flatMap((it) => it.diagram.arrows.map((arrow) => arrow.from.row));
      expect(senders.filter((it) => !known.includes(it))).toEqual([]);
    }
  },
);

slowLaw(
  [
    chains.chain((it) =>
      fc.tuple(fc.constant(it), anExecution(it.model), fc.nat(it.steps.length - 1)),
    ),
    fc.nat(),
    fc.constantFrom<PlannedRow['role']>('segment', 'step', 'close-up'),
  ],
  { numRuns: draws(1000) },
)(
  'a blank reaches a row neither through the rows next to it nor through inherited senders',
  ([{ model, steps }, other, blank], position, role) => {
    const failing = steps.flatMap((it, i) => (i === blank ? [] : failingIn(it.execution)));
    const start = position % steps.length;
    const rowWith = (hidden: Execution) => {
      const all = steps.map((it, i) => (i === blank ? { ...it, execution: hidden } : it));
      const secret = failingIn(hidden).filter(
        ({ from, round }) => !failing.some((it) => it.from === from && it.round === round),
      );
      const planned: PlannedRow = {
        role,
        steps: all.slice(start, start + 3),
        senders: secret,
      };
      return shownIn(tableRow(planned, model, { blankIndices: new Set([BigInt(blank)]) }));
    };
    expect(rowWith(other)).toBe(rowWith(steps[blank]!.execution));
  },
);
