import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { defaultZoom, viewportOf } from '../../../src/draw/model/viewport.js';
import {
  endText,
  hidingText,
  leakOf,
  spreadDiagram,
  spreadText,
  withAnotherRound,
} from '../../../src/explorer/views/spread.js';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { pairs, smallVariant } from '../../arbitraries.js';
import { draws, law, premise, slowLaw, slowTest } from '../../law.js';
import { x } from '../../notation.js';
import { firstDifferences, witnessesOf } from '../../oracle/similar.js';
import { isUp, nestedView } from '../../oracle/views.js';

describe('the way a link’s change propagates from process to process', () => {
  law([pairs(smallVariant), fc.nat(4)], { numRuns: draws(100) })(
    'is drawn by marking exactly the messages and timelines whose process has a different view',
    ({ model, a, b }, asked) => {
      const round = asked % (model.rounds + 1);
      const comparison = compare(model, a, b);
      const viewport = viewportOf(comparison, defaultZoom(model));
      const { arrows, rows } = spreadDiagram(comparison, round, viewport);
      expect(arrows.every(({ from }) => from.column < round)).toBe(true);
      const sent = arrows
        .filter(({ fate }) => fate === 'received')
        .map(({ from, tells }) => ({ process: from.row, round: from.column, isMarked: tells }));
      const lines = rows.map(({ process, notices }) => ({ process, round, isMarked: !!notices }));
      for (const it of [...sent, ...lines])
        if (isUp(a, it.process, it.round) && isUp(b, it.process, it.round))
          expect(it.isMarked).toBe(
            nestedView(a, it.process, it.round) !== nestedView(b, it.process, it.round),
          );
    },
  );

  slowLaw([pairs(smallVariant), fc.nat(4)])(
    'is described as finished only if no other process notices the difference later',
    ({ model, a, b }, asked) => {
      const round = asked % (model.rounds + 1);
      const words = spreadText(compare(model, a, b), round, {});
      const later = firstDifferences(model, a, b).filter((it) => (it ?? 0) > round);
      if (premise(words.includes('no other process finds out'))) expect(later).toEqual([]);
    },
  );

  test('is described as hidden only if some correct process keeps the same view', () => {
    const model = { n: 4, f: 1, rounds: 2 };
    const link = compare(model, x('0000'), x('0000 p0@2-p3'));
    expect(hidingText(link, {})).toBe('In this link, the change stays hidden from p1');
    expect(endText(link, {})).toBe('After the last round, p1 still has the same view in both.');
    const leaking = compare(model, x('0000'), x('0000 p0@1-p3'));
    expect(hidingText(leaking, {})).toBe('The change does not stay hidden');
    expect(endText(leaking, {})).toBe(
      'The two do not form a link, because no process is correct in both and has the same view.',
    );
    expect(leakOf(leaking)).toBeUndefined();
  });

  test('is described in words: which processes notice it, how, and which are silent', () => {
    const model = { n: 4, f: 2, rounds: 2 };
    const hidden = compare(model, x('0000 p0@2 p3@2'), x('0000 p0@1-p3 p3@2'));
    expect(spreadText(hidden, 0, {})).toBe(
      'At the start, no process can distinguish the executions.',
    );
    expect(spreadText(hidden, 1, {})).toBe(
      "After round 1, p3 can distinguish the executions. p3 receives p0's round-1 message " +
        'only in the first execution. p3 is silent afterwards, so no other process finds out.',
    );
    const leaking = compare(model, x('0000 p0@2'), x('0000 p0@1-p3'));
    expect(spreadText(leaking, 2, {})).toBe(
      'After round 2, p1–p3 can distinguish the executions. ' +
        "p1 and p2 learn it from p3's round-2 message.",
    );
  });

  test('names the message that the diagram marks, and not one that a crashed process omits', () => {
    const longer = compare({ n: 3, f: 1, rounds: 2 }, x('000'), x('000 p0@1-p2'));
    expect(spreadText(longer, 2, {})).toContain("p1 learns it from p2's round-2 message.");
  });
});

describe('the page’s example of how a link could lose its witnesses', () => {
  slowTest.each([
    { n: 3, f: 1, rounds: 1 },
    { n: 4, f: 2, rounds: 2 },
    { n: 5, f: 2, rounds: 2 },
  ])('lets every correct process notice the change, for every link in the model %o', (model) => {
    for (const [a, b] of linksOf(model)) {
      const leak = leakOf(compare(model, a, b))!;
      const { model: changed, first, second } = leak.comparison;
      expect(witnessesOf(changed, first.execution, second.execution)).toEqual([]);
    }
  });

  test('adds a round if only the last round changes, or else lets a silenced process send', () => {
    const model = { n: 4, f: 2, rounds: 2 };
    for (const [a, b] of linksOf(model)) {
      const [before, after] = [a, b].map(({ inputs, crashes }) =>
        JSON.stringify([inputs, crashes.filter(({ round }) => round < model.rounds)]),
      );
      // A crash that reaches no process in the last round is a change of that round alone, too.
      const isLast = before === after;
      expect(leakOf(compare(model, a, b))!.kind).toBe(isLast ? 'longer' : 'unhidden');
      const isTorn = witnessesOf(withAnotherRound(model), a, b).length === 0;
      expect(isTorn).toBe(isLast);
    }
  });
});

function linksOf(model: {
  readonly n: number;
  readonly f: number;
  readonly rounds: number;
}): readonly (readonly [Execution, Execution])[] {
  const executions = [...stepsFrom(textbook(model))].map(({ execution }) => execution);
  return executions.slice(1).map((execution, i) => [executions[i]!, execution]);
}
