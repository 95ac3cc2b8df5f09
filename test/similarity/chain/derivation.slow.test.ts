import { describe, expect, test } from 'vitest';
import type { Crash, Value } from '../../../src/kernel/model/execution.js';
import { type Chain, stepsFrom, Walk } from '../../../src/similarity/chain/chain.js';
import {
  type Change,
  children,
  type Derivation,
  effect,
  type Link,
  length,
  linksOf,
  partsOf,
  type Reversal,
  reverse,
  title,
} from '../../../src/similarity/chain/derivation.js';
import { STRATEGIES } from '../../../src/similarity/generate/strategy.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { x } from '../../notation.js';
import { provable, sizes } from './sizes.js';

/** What a derivation works on: the inputs, and each process's crash. */
interface State {
  readonly inputs: readonly Value[];
  readonly crashes: readonly (Crash | undefined)[];
}

const trees = [
  ...provable(6).map((model) => ({ ...model, strategy: 'textbook' as const })),
  ...sizes(5).map((model) => ({ ...model, strategy: 'short' as const })),
];

describe.each(trees)(
  'in the $strategy derivation tree for $n processes, $f failures and $rounds rounds',
  ({ strategy, ...model }) => {
    const { derivation } = STRATEGIES[strategy](model);
    const start: State = {
      inputs: new Array<Value>(model.n).fill(0),
      crashes: new Array<undefined>(model.n).fill(undefined),
    };

    test(
      'every lemma makes exactly the changes that it declares, and every change starts from ' +
        'the state that it expects',
      () => {
        const faults: string[] = [];
        walked(derivation, start, faults);
        expect(faults).toEqual([]);
      },
    );

    test('every lemma’s length is the sum of the lengths of its parts', () => {
      const wrong = nodes(derivation).filter(
        (node) =>
          length(node) !== sum(children(node).map(length)) + (node.kind === 'link' ? 1n : 0n),
      );
      expect(wrong).toEqual([]);
    });

    test('each part’s length is known without constructing the part', () => {
      const wrong = nodes(derivation).filter((node) =>
        children(node).some((part, i) => linksOf(partsOf(node), i) !== length(part)),
      );
      expect(wrong).toEqual([]);
    });

    test('a lemma’s until(i) equals the net effect of its first i parts', () => {
      const wrong = nodes(derivation).flatMap((node) => {
        if (node.kind !== 'lemma' || node.until === undefined) return [];
        const parts = children(node);
        const starts = parts.map((_, i) => parts.slice(0, i).flatMap(effect));
        return starts.filter(
          (changes, i) => JSON.stringify(net(changes)) !== JSON.stringify(net(node.until!(i))),
        );
      });
      expect(wrong).toEqual([]);
    });

    test('reversing a derivation twice gives the original', () => {
      for (const node of nodes(derivation))
        if (JSON.stringify(reverse(reverse(node)), inFull) !== JSON.stringify(node, inFull))
          throw node;
    });
  },
);

/** Walks a part link by link, and holds what it did against what it says. */
function walked(derivation: Derivation, state: State, faults: string[]): State {
  const end = children(derivation).reduce((before, part) => walked(part, before, faults), state);
  const said = effect(derivation).reduce(
    (before, change) => applied(before, change, faults),
    state,
  );
  if (derivation.kind !== 'link' && JSON.stringify(end) !== JSON.stringify(said))
    faults.push(`the effect of ${title(derivation)}`);
  return said;
}

function applied({ inputs, crashes }: State, change: Change, faults: string[]): State {
  if (change.kind === 'omissions') throw new Error('no process omits in these trees');
  const { process } = change;
  if (change.kind === 'input') {
    if (inputs[process] !== change.from || change.from === change.to)
      faults.push(`p${process} proposes no ${change.from}`);
    return { inputs: inputs.with(process, change.to), crashes };
  }
  if (JSON.stringify(crashes[process]) !== JSON.stringify(change.from))
    faults.push(`p${process} does not crash as in ${JSON.stringify(change)}`);
  return { inputs, crashes: crashes.with(process, change.to) };
}

/** What some changes come to, process by process, save what they undo themselves. */
function net(changes: readonly Change[]): string[] {
  const ends = new Map<string, { readonly first: Change; readonly last: Change }>();
  for (const last of changes) {
    const key = last.kind === 'omissions' ? last.kind : `${last.kind} ${last.process}`;
    ends.set(key, { first: ends.get(key)?.first ?? last, last });
  }
  return [...ends]
    .filter(([, { first, last }]) => JSON.stringify(first.from) !== JSON.stringify(last.to))
    .map(([key, { last }]) => `${key} ${JSON.stringify(last.to)}`)
    .sort();
}

function nodes(derivation: Derivation): Derivation[] {
  return [derivation, ...children(derivation).flatMap(nodes)];
}

function sum(numbers: readonly bigint[]): bigint {
  return numbers.reduce((total, number) => total + number, 0n);
}

function inFull(_: string, value: unknown): unknown {
  return typeof value === 'bigint' ? String(value) : value;
}

test.each(provable(5))(
  'with $n processes and $rounds rounds, the reversal walks the same executions ' +
    'backwards, with the same witnesses',
  (model) => {
    const chain = textbook(model);
    const steps = [...stepsFrom(chain)];
    const back = [...stepsFrom(backwards(chain))].reverse();
    expect(back.map(({ execution }) => execution)).toEqual(steps.map(({ execution }) => execution));
    expect(back.map(({ witness }) => witness)).toEqual([
      ...steps.slice(1).map(({ witness }) => witness),
      undefined,
    ]);
  },
);

test('the title of a link that changes omissions names the lost and restored messages', () => {
  const [from, to] = [x('0000 p0!1-p3'), x('0000 p0!1-p2 p3?2-p1,p2')].map(
    ({ omissions = [] }) => omissions,
  );
  const link: Link = {
    kind: 'link',
    changes: [{ kind: 'omissions', from: from!, to: to! }],
    witness: 1,
  };
  expect(title(link)).toBe(
    'lose p0→p2 in round 1, lose p1→p3 in round 2, lose p2→p3 in round 2, restore ' +
      'p0→p3 in round 1',
  );
  expect(title(reverse(link))).toBe(
    'lose p0→p3 in round 1, restore p0→p2 in round 1, restore p1→p3 in round 2, ' +
      'restore p2→p3 in round 2',
  );
  const [blamed, other] = [x('0000 p0!1-p3'), x('0000 p3?1-p0')].map(
    ({ omissions = [] }) => omissions,
  );
  expect(title({ ...link, changes: [{ kind: 'omissions', from: blamed!, to: other! }] })).toBe(
    'others omit',
  );
});

test('a reversed chain supports random access to every execution', () => {
  const chain = textbook({ n: 4, f: 2, rounds: 2 });
  const back = backwards(chain);
  for (let i = 0n; i <= 148n; i++)
    expect(new Walk(back, i).current.execution).toEqual(
      new Walk(chain, 148n - i).current.execution,
    );
});

/** The chain from its end to its start. */
function backwards(chain: Chain): Chain {
  const start = new Walk(chain, length(chain.derivation)).current.execution;
  return { ...chain, start, derivation: reverse(chain.derivation) as Reversal };
}

test('reversing a lemma undoes its changes in reverse order', () => {
  const all: Crash = { process: 0, round: 1, reaches: [1, 2] };
  const less: Crash = { process: 0, round: 1, reaches: [1] };
  const crash: Change = {
    kind: 'crash',
    process: 0,
    receiver: undefined,
    from: undefined,
    to: all,
  };
  const remove: Change = { kind: 'crash', process: 0, receiver: 2, from: all, to: less };
  const parts = [crash, remove].map(
    (change): Derivation => ({ kind: 'link', changes: [change], witness: 1 }),
  );
  const lemma: Derivation = {
    kind: 'lemma',
    title: 'two changes',
    length: 2n,
    effect: [crash, remove],
    parts: () => parts,
  };
  const faults: string[] = [];
  walked(reverse(lemma), { inputs: [0, 0, 0], crashes: [less, undefined, undefined] }, faults);
  expect(faults).toEqual([]);
});

test('a change to a crash names the receiver whose message is removed or restored', () => {
  for (const node of nodes(textbook({ n: 5, f: 3, rounds: 3 }).derivation)) {
    const change = node.kind === 'link' ? node.changes[0] : undefined;
    if (change?.kind !== 'crash') continue;
    const { process, receiver, from, to } = change;
    const round = Math.min(from?.round ?? 99, to?.round ?? 99);
    const [before, after] = [reachedIn(from, round), reachedIn(to, round)];
    const lost = [0, 1, 2, 3, 4].filter((q) => q !== process && before(q) !== after(q));
    expect(lost).toContain(receiver);
  }
});

/** Whom a process with this crash reaches in a round; one that has not crashed yet reaches all. */
function reachedIn(crash: Crash | undefined, round: number): (q: number) => boolean {
  return (q) =>
    crash === undefined ||
    round < crash.round ||
    (round === crash.round && crash.reaches.includes(q));
}

test('a derivation’s title is its lemma’s name, or the change that its only link makes', () => {
  const [turn] = children(textbook({ n: 4, f: 2, rounds: 2 }).derivation);
  const [silence, flip, undo] = children(turn!);
  expect([turn, silence, flip, undo].map((it) => title(it!))).toEqual([
    'α^0 to α^1',
    'silence p0 from round 1',
    'p0 proposes 1',
    'restore p0 from round 1',
  ]);
  expect(title(reverse(flip!))).toBe('p0 proposes 0');
  const [last, without] = children(silence!);
  expect([title(last!), title(without!)]).toEqual([
    'silence p0 from round 2',
    'lose p0→p3 in round 1',
  ]);
  expect(children(last!).map(title)).toEqual([
    'lose p0→p3 in round 2',
    'lose p0→p2 in round 2',
    'lose p0→p1 in round 2',
  ]);
  expect(children(reverse(last!)).map(title)).toEqual([
    'restore p0→p1 in round 2',
    'restore p0→p2 in round 2',
    'restore p0→p3 in round 2',
  ]);
  expect(children(without!).map(title)).toEqual([
    'silence p3 from round 2',
    'lose p0→p3 in round 1',
    'restore p3 from round 2',
  ]);
  expect(children(reverse(without!)).map(title)).toEqual([
    'silence p3 from round 2',
    'restore p0→p3 in round 1',
    'restore p3 from round 2',
  ]);
});
