import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { separation } from '../../../src/similarity/connect/critical-round.js';
import { whySeparate } from '../../../src/similarity/connect/explain.js';
import { pairs } from '../../arbitraries.js';
import { draws, law, premise } from '../../law.js';
import { x } from '../../notation.js';
import { isDelivered, isUp, Names, viewsOf } from '../../oracle/views.js';

function reasonFor(model: Model, a: Execution, b: Execution): readonly string[] | undefined {
  const reason = separation(model, a, b);
  return reason && whySeparate(reason, model, { ends: ['A', 'B'], first: 0 });
}

test.each([
  ['0000 p1@1', '0000', 'that p1 crashed by round 1, which is false'],
  [
    '0000 p1@1',
    '0000 p1@1-',
    "that p1's round-1 message did not reach every survivor, which is false",
  ],
  ['0000 p0@1:p1 p3@2-', '0000 p0@1:p2', "p1's view after round 1, which is different"],
])('%s and %s are separate because all survivors know %s', (a, b, fact) => {
  expect(reasonFor({ n: 4, f: 2, rounds: 3 }, x(a), x(b))?.[1]).toBe(
    `All survivors then know ${fact} in B`,
  );
});

const aModel = fc
  .integer({ min: 2, max: 6 })
  .chain((n) =>
    fc.record({ n: fc.constant(n), f: fc.nat(n - 2), rounds: fc.integer({ min: 1, max: 4 }) }),
  );

law([pairs(aModel)], { numRuns: draws(8000) })(
  'every reason is true of the executions as they were written',
  ({ model, a, b }) => {
    const sentences = reasonFor(model, a, b);
    if (!premise(sentences !== undefined)) return;
    const [shortage = '', knowledge = ''] = sentences!;
    const [own, other] = knowledge.endsWith('in B') ? [a, b] : [b, a];
    expect(shortage).toMatch(own === a ? /\bA\b/ : /\bB\b/);
    const { round } = separation(model, a, b)!;
    expect(isShortageTrue(shortage, model, own), shortage).toBe(true);
    // The survivors know a fact about a round if nothing is hidden in the next one.
    expect(hidesNothing(own, round + 1)).toBe(true);
    expect(isFactTrue(knowledge, own, other), knowledge).toBe(true);
  },
);

function isShortageTrue(sentence: string, { f, rounds }: Model, own: Execution): boolean {
  const open = /more rounds than crashes, and no crash hides anything in round (\d)/.exec(sentence);
  if (open) return rounds > f && hidesNothing(own, Number(open[1]));
  const [, used = f, round] = /up (?:(\d) of the \d crashes|the last crash) by round (\d)/.exec(
    sentence,
  )!;
  const left = Number(/last (\d) rounds$/.exec(sentence)?.[1] ?? 1);
  const crashed = own.crashes.filter((it) => it.round <= Number(round)).length;
  return crashed === Number(used) && f - crashed < left && Number(round) <= rounds - left;
}

function isFactTrue(sentence: string, own: Execution, other: Execution): boolean {
  const p = Number(/p(\d)/.exec(sentence)![1]);
  const round = Number(/round[ -](\d)/.exec(sentence)?.[1] ?? 0);
  if (sentence.includes('crashed by')) return !isUp(own, p, round) && isUp(other, p, round);
  if (sentence.includes('survived')) return isUp(own, p, round) && !isUp(other, p, round);
  if (sentence.includes('did not reach'))
    return !reachesSurvivors(own, p, round) && reachesSurvivors(other, p, round);
  const names = new Names();
  const [mine, theirs] = [own, other].map((it) => viewsOf(it, round, names)[round]![p]);
  return mine !== undefined && theirs !== undefined && mine !== theirs;
}

function hidesNothing(execution: Execution, round: number): boolean {
  return execution.inputs.every(
    (_, p) => !isUp(execution, p, round - 1) || reachesSurvivors(execution, p, round),
  );
}

function reachesSurvivors(execution: Execution, p: number, round: number): boolean {
  return execution.inputs.every(
    (_, q) => q === p || !isUp(execution, q, round) || isDelivered(execution, p, q, round),
  );
}
