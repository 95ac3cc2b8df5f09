import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Arrow, Diagram } from '../../../src/draw/model/diagram.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { at, type Chain, stepsFrom } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { STRATEGIES } from '../../../src/similarity/generate/strategy.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';
import {
  changeSentences,
  propagationSentences,
} from '../../../src/similarity/link/reason-sentences.js';
import { draws, law } from '../../law.js';
import { pageDiagrams } from '../any-diagram.js';

/** What a picture marks, such as `input p0`, `message p0→p3@2`, `fault p1`. */
function marked(diagram: Diagram): readonly string[] {
  const nameOf = (row: number): string => `p${diagram.rows[row]!.process}`;
  return [
    ...diagram.rows.flatMap(({ process, changed, omits }) => [
      ...(changed ? [`input p${process}`] : []),
      ...(omits?.changed ? [`fault p${process}`] : []),
      ...(omits?.hides ? [`hidden by p${process}`] : []),
    ]),
    ...diagram.arrows.flatMap((arrow) => [
      ...(arrow.changed ? [`message ${messageName(arrow, diagram)}`] : []),
      ...(arrow.tells ? [`news ${messageName(arrow, diagram)}`] : []),
    ]),
    ...diagram.marks.flatMap(({ at: { row }, changed, hides }) => [
      ...(changed ? [`fault ${nameOf(row)}`] : []),
      ...(hides ? [`hidden by ${nameOf(row)}`] : []),
    ]),
  ];
}

function messageName({ from, to }: Arrow, { rows, columns }: Diagram): string {
  const column = columns[from.column];
  const round = column?.kind === 'round' ? column.round : undefined;
  return `p${rows[from.row]!.process}→p${rows[to.row]!.process}@${round}`;
}

/** What a sentence names, read from its words alone. */
function namedIn(sentence: string, diagrams: readonly Diagram[]): readonly string[] {
  const names = '((?:p\\d+(?:–p\\d+)?(?:, | and )?)+)';
  const read = (pattern: string) =>
    new RegExp(`^${pattern.replaceAll('P', names).replaceAll('R', '(\\d+)')}`).exec(sentence);
  const [, owner] = read('P has input') ?? [];
  if (owner !== undefined) return [`input ${owner.trim()}`];
  // Messages to a crashed process are not drawn, which is why the caption names them.
  if (/ sent, but p\d+ has crashed\.$/.test(sentence)) return [];
  const [, sender, round, receivers] = read('P’s round-R messages? to P') ?? [];
  if (receivers !== undefined)
    return processesIn(receivers).map((p) => `message ${sender}→${p}@${round}`);
  const omission = read('P ?(?:omits|no longer omits) to (send to|receive from) P ?in round R');
  if (omission !== null) {
    const [, process = '', verb, peers = '', when] = omission;
    return processesIn(peers).map((p) =>
      verb === 'send to'
        ? `message ${process.trim()}→${p}@${when}`
        : `message ${p}→${process.trim()}@${when}`,
    );
  }
  const [, failing] = read('P ?(?:fails|no longer fails)') ?? [];
  if (failing !== undefined) return [`fault ${failing.trim()}`];
  const [, crashing] = read('P ?(?:crashes|is silent|no longer crashes)') ?? [];
  if (crashing !== undefined)
    return [`fault ${crashing.trim()}`, ...changedBy(crashing.trim(), diagrams)];
  const [, teller, listeners, told] = read('P ?tells P ?about it in round R') ?? [];
  if (listeners !== undefined)
    return processesIn(listeners).map((p) => `news ${teller?.trim()}→${p}@${told}`);
  const [, silent] = read('(?:Only )?P ?(?:knows?|notices?) it, but no process hears') ?? [];
  return silent === undefined ? [] : processesIn(silent).map((p) => `hidden by ${p}`);
}

/** `p0`, `p2–p4 and p6` as a list. */
function processesIn(words: string): readonly string[] {
  return [...words.matchAll(/p(\d+)(?:–p(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => `p${Number(first) + i}`),
  );
}

/** A process that crashes otherwise: its messages that arrive in only one of the pictures. */
function changedBy(process: string, [first, second]: readonly Diagram[]): readonly string[] {
  const [one, two] = [first!, second!].map((diagram) => {
    const own = diagram.arrows.filter(
      ({ from }) => `p${diagram.rows[from.row]!.process}` === process,
    );
    return (fates: readonly string[]) =>
      own.filter(({ fate }) => fates.includes(fate)).map((it) => messageName(it, diagram));
  });
  const onlyIn = (a: typeof one, b: typeof one): readonly string[] =>
    a!(['received']).filter((it) => !b!(['received', 'unseen']).includes(it));
  return [...onlyIn(one, two), ...onlyIn(two, one)].map((it) => `message ${it}`);
}

/** Of many processes and rounds not all are drawn. */
function isWithin(mark: string, { rows, columns }: Diagram): boolean {
  const processes = rows.flatMap((row) => (row.name === undefined ? [`p${row.process}`] : []));
  const [, round] = /@(\d+)$/.exec(mark) ?? [];
  return (
    (mark.match(/p\d+/g) ?? []).every((p) => processes.includes(p)) &&
    (round === undefined || columns.some((it) => it.kind === 'round' && `${it.round}` === round))
  );
}

function expectNamedIsMarked(model: Model, before: Execution, after: Execution): void {
  const diagrams = pageDiagrams({ model, a: before, b: after });
  const reason = linkReason(compare(model, before, after));
  const sentences = [...changeSentences(reason, {}), ...propagationSentences(reason, {})];
  const named = sentences.flatMap((it) => namedIn(it, diagrams));
  expect(new Set(diagrams.flatMap(marked)), sentences.join(' ')).toEqual(
    new Set(named.filter((it) => isWithin(it, diagrams[0]))),
  );
}

const SMALL = [
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
] as const;
const KINDS = ['crash', 'one-per-round', 'send-omission', 'general-omission'] as const;

describe('a link’s diagram highlights exactly what its description mentions', () => {
  test.each(
    SMALL.flatMap((model) =>
      KINDS.flatMap((failures) =>
        (['textbook', 'short'] as const)
          .filter((strategy) => strategy === 'textbook' || failures !== 'one-per-round')
          .map((strategy) => ({ ...model, failures, strategy })),
      ),
    ),
  )('n=$n f=$f rounds=$rounds $failures, $strategy', ({ strategy, ...model }) => {
    const executions = [...stepsFrom(STRATEGIES[strategy](model))].map((it) => it.execution);
    for (const [i, execution] of [...executions.slice(1).entries()])
      expectNamedIsMarked(model, executions[i]!, execution);
  });

  const larger = fc.record({
    n: fc.integer({ min: 5, max: 14 }),
    f: fc.integer({ min: 1, max: 4 }),
    strategy: fc.constantFrom('textbook', 'short'),
    place: fc.maxSafeNat(),
  });
  law([larger], { numRuns: draws(1000) })(
    'for random links of longer chains',
    ({ n, f, strategy, place }) => {
      const model = { n, f: Math.min(f, n - 2), rounds: Math.min(f, n - 2) };
      const chain: Chain = STRATEGIES[strategy as 'textbook'](model);
      const link = (BigInt(place) % length(chain.derivation)) + 1n;
      expectNamedIsMarked(model, at(chain, link - 1n).execution, at(chain, link).execution);
    },
  );
});
