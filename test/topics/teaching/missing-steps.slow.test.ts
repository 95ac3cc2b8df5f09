import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { generate } from '../../../src/index.js';
import { forcedValue } from '../../../src/kernel/chain/problem.js';
import type { Execution, Model } from '../../../src/kernel/index.js';
import { lossAt } from '../../../src/model/failures/delivery.js';
import { isSame } from '../../../src/model/notation/same-execution.js';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { constructedChain } from '../../../src/similarity/generate/construction.js';
import { runToEnd } from '../../../src/support/work.js';
import { partialCredit } from '../../../src/topics/teaching/grading/partial-credit.js';
import { draws, law, sampled } from '../../law.js';
import { everyExecution } from '../../oracle/enumerate.js';
import { isCorrect, nestedView } from '../../oracle/views.js';

type Walk = readonly Execution[];

const sized = (n: number, f: number, rest: Partial<Model> = {}): Model => ({
  n,
  f,
  rounds: f,
  ...rest,
});

const proofOf = (model: Model) =>
  [...stepsFrom(constructedChain(model)!)].map((it) => it.execution);

const viewsIn = (it: Execution, { rounds }: Model) =>
  it.inputs.flatMap((_, p) => (isCorrect(it, p) ? `${p} ${nestedView(it, p, rounds)}` : []));

/** Marks an answer in pieces. Its `score` is its share, or the proposed one. */
function credit(model: Model, pieces: readonly Walk[], ends: object = { claim: 'bound' }) {
  const steps = pieces.flatMap((piece) => {
    const views = piece.map((it) => viewsIn(it, model));
    return piece.map((execution, i) => ({
      execution,
      startsPiece: i === 0,
      isLinked: views[i]!.some((it) => views[i - 1]?.includes(it)),
    }));
  });
  const part = { kind: 'chain' as const, name: 'a', points: 1, requirements: { model, ...ends } };
  const findings = { first: 0, completingEdit: undefined, lacksOnlyWitnesses: false };
  const { share, proposedShare } = runToEnd(partialCredit(steps, model, part, findings));
  const score = (share ?? proposedShare)!;
  expect(score).toBeGreaterThanOrEqual(0);
  expect(score).toBeLessThan(1);
  return { score, isOpen: share === undefined };
}

/** Returns the number of prefixes that stay open. */
function expectFairPrefixes(model: Model, proof: Walk, ends?: object) {
  const marks = proof.slice(1).map((_, i) => credit(model, [proof.slice(0, i + 1)], ends));
  for (const [i, { score, isOpen }] of marks.entries())
    if (!isOpen) expect(Math.abs(score - i / marks.length), `${i} links`).toBeLessThan(0.1501);
  return marks.filter((it) => it.isOpen).length;
}

/** Random walks along valid links, which only visit the allowed executions. */
function walksIn(model: Model, allowed: Walk) {
  const byView = new Map<string, Execution[]>();
  for (const it of allowed)
    for (const view of viewsIn(it, model)) byView.set(view, [...(byView.get(view) ?? []), it]);
  return (start: Execution, choices: readonly number[]) => {
    const walk = [start];
    for (const choice of choices) {
      const next = viewsIn(walk.at(-1)!, model).flatMap((it) => byView.get(it)!);
      walk.push(next[choice % next.length]!);
    }
    return walk;
  };
}

const choices = fc.array(fc.nat(), { minLength: 1, maxLength: 6 });
const RUNS = { numRuns: draws(300) };

describe.each([
  sized(3, 1),
  sized(4, 1),
  sized(4, 2),
  sized(4, 1, { problem: { validity: 'sender' } }),
  sized(4, 2, { problem: { validity: 'sender' } }),
  sized(4, 1, { problem: { validity: 'commit' } }),
  sized(4, 1, { problem: { validity: 'proposed' } }),
  sized(3, 1, { failures: 'send-omission' }),
  sized(3, 1, { failures: 'general-omission' }),
])('%j', (model) => {
  const validity = model.problem?.validity;
  const cut = (walk: Walk) =>
    walk.slice(0, walk.findIndex((it) => forcedValue(model, it) === 1) + 1);
  const proof = cut(proofOf(model));
  const all = everyExecution(model);
  const walk = walksIn(model, all);
  const place = fc.nat(proof.length - 2);
  const piece = fc.oneof(
    fc.tuple(place, place).map(([i, size]) => proof.slice(i, i + size + 2)),
    fc.tuple(place, choices).map(([i, turns]) => walk(proof[i]!, turns)),
  );
  const answers = fc.array(piece, { minLength: 1, maxLength: 4 });

  test('a prefix of the textbook’s proof is within 15 points of its share, or open', () => {
    const open = expectFairPrefixes(model, proof);
    expect(open).toBe(validity === 'commit' ? 5 : 0);
  });

  law([answers], RUNS)('order and direction do not matter', (pieces) => {
    const turned = pieces.map((it, i) => (i % 2 ? it : it.toReversed())).reverse();
    expect(credit(model, turned)).toEqual(credit(model, pieces));
  });

  law([answers, piece], RUNS)('added links never cost points', (pieces, added) => {
    expect(credit(model, [...pieces, added]).score).toBeGreaterThanOrEqual(
      credit(model, pieces).score,
    );
  });

  const isIdle = (it: Execution) =>
    `${it.inputs}` === `${proof[0]!.inputs}` &&
    it.crashes.filter(({ round }) => round === 1).length < 2;
  const wander = walksIn(model, all.filter(isIdle));
  const changed = proof.findIndex((it) => !isIdle(it));

  law([place, place, choices], RUNS)(
    'a detour among inputs that the answer leaves behind earns nothing',
    (more, start, turns) => {
      const prefix = proof.slice(0, changed + 1 + more);
      const detour = wander(proof[start % changed]!, turns);
      expect(credit(model, [prefix, detour]).score).toBe(credit(model, [prefix]).score);
    },
  );

  test('a list of executions earns at most 15%, or stays open', () => {
    const listed = all.filter((it) => it.crashes.length < 2).slice(0, 400);
    const shuffled = fc.sample(fc.shuffledSubarray(listed, { minLength: 30, maxLength: 90 }), 5);
    for (const list of [listed, ...shuffled]) {
      const { score, isOpen } = credit(model, [[proof[0]!, ...list, proof.at(-1)!]]);
      expect(isOpen || score <= 0.15).toBe(true);
    }
  });

  test('a proof with one missing or mistyped line keeps 70%, or stays open', () => {
    const short = [...generate({ n: model.n, f: model.f, strategy: 'short' })].map(
      (it) => it.execution,
    );
    for (const chain of [proof, cut(short)])
      for (let i = 1; i < chain.length - 1; i++) {
        const inputs = chain[i]!.inputs.map((it, p) => (p === i % model.n ? 1 - it : it));
        for (const slip of [chain.toSpliced(i, 1), chain.with(i, { ...chain[i]!, inputs })]) {
          const { score, isOpen } = credit(model, [slip]);
          expect(isOpen || score >= 0.7, `line ${i} earns ${score}`).toBe(true);
        }
      }
  });

  if (validity === undefined && model.f === 1 && model.failures !== 'general-omission')
    law([answers], RUNS)('the missing steps are those of the naive shortest path', (pieces) => {
      const ends = [proof[0]!, proof.at(-1)!] as const;
      const missing = Math.max(1, naiveMissing(pieces, ...ends));
      expect(credit(model, pieces).score).toBeCloseTo(1 - missing / naiveSteps(...ends));
    });
});

function naiveSteps(a: Execution, b: Execution) {
  let steps = 0;
  for (const from of a.inputs.keys()) {
    const heard = [...a.inputs.keys()]
      .filter((to) => to !== from)
      .map((to) => [a, b].filter((it) => !lossAt(it, { from, to, round: 1 })).length);
    steps +=
      a.inputs[from] === b.inputs[from]
        ? heard.filter((it) => it === 1).length
        : heard.reduce((x, y) => x + y, 1);
  }
  return steps || Number(!isSame(a, b, 1));
}

/** Tries the pieces in every order. */
function naiveMissing(pieces: readonly Walk[], start: Execution, end: Execution) {
  const gap = (one: Walk, other: Walk) =>
    Math.min(...one.flatMap((a) => other.map((b) => naiveSteps(a, b))));
  const from = (here: Walk, left: readonly Walk[]): number =>
    Math.min(
      gap(here, [end]),
      ...left.map((it, i) => gap(here, it) + from(it, left.toSpliced(i, 1))),
    );
  return from([start], pieces);
}

test.each([sized(4, 1), sized(4, 2)])('prefixes are fair between any two ends for %j', (model) => {
  const proof = proofOf(model).slice(0, 45);
  const isMilestone = (it: Execution) => it.crashes.length < 2;
  const places = [...proof.keys()].filter((i) => isMilestone(proof[i]!));
  for (const from of sampled(places))
    for (const to of places.filter(
      (it) =>
        it > from &&
        proof.slice(from, it).every((other) => !isSame(other, proof[it]!, model.rounds)),
    ))
      expectFairPrefixes(model, proof.slice(from, to + 1), { from: proof[from], to: proof[to] });
});

test('a lemma about the last round is measured there, and one across rounds stays open', () => {
  const model = sized(4, 2);
  const proof = proofOf(model);
  const lemma = (links: number) => ({ from: proof[0], to: proof[links] });
  expect(credit(model, [proof.slice(0, 3)], lemma(3))).toEqual({ score: 2 / 3, isOpen: false });
  expect(credit(model, [proof.slice(0, 6)], lemma(18))).toEqual({ score: 0, isOpen: true });
});

test.each(['from', 'to'])('a proof of the bound with only "%s" fixed gets its share', (side) => {
  const model = sized(4, 1);
  const proof = proofOf(model);
  for (const end of [proof[0], proof.at(-1)])
    expect(expectFairPrefixes(model, proof, { claim: 'bound', [side]: end })).toBe(0);
});
