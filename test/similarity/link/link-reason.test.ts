import { describe, expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { type Informed, linkReason } from '../../../src/similarity/link/link-reason.js';
import { changeSentences } from '../../../src/similarity/link/reason-sentences.js';
import { type Pair, pairs, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { allProcesses, firstDifferences } from '../../oracle/similar.js';
import { isDelivered, isOmitted, isUp } from '../../oracle/views.js';

describe('the explanation of a link agrees with the views', () => {
  law([pairs(smallVariant)], { numRuns: draws(500) })(
    'each process that sees a difference is listed once, with the round and how it learns of it',
    ({ model, a, b }) => {
      const { informed, news } = linkReason(compare(model, a, b));
      const since = new Map([
        ...informed.map((it) => [it.process, it.since] as const),
        ...news.map((it) => [it.to, it.round] as const),
      ]);
      expect(since.size).toBe(informed.length + news.length);
      const parted = firstDifferences(model, a, b);
      expect(allProcesses(model).map((p) => since.get(p))).toEqual(parted);
      const tells = (from: number, to: number, round: number): boolean =>
        (parted[from] ?? round) < round &&
        [a, b].every((execution) => isDelivered(execution, from, to, round));
      expect(news.every(({ from, to, round }) => tells(from, to, round))).toBe(true);
      for (const { process: p, since: round } of informed)
        expect(allProcesses(model).filter((q) => tells(q, p, round))).toEqual([]);
    },
  );

  law([pairs(smallVariant)], {
    numRuns: draws(2000),
    examples: [[{ model: { n: 3, f: 1, rounds: 1 }, a: x('000 p0@1-p1'), b: x('000 p1@1-p0') }]],
  })('a crash is said to keep no message from anyone only if that is so', ({ model, a, b }) => {
    const sentences = changeSentences(linkReason(compare(model, a, b)), {}).join(' ');
    for (const [, p, before] of sentences.matchAll(/p(\d+) (no longer )?fails[^.]* no message/g)) {
      const execution = before ? a : b;
      const { round = 0, reaches } = execution.crashes.find((it) => `${it.process}` === p) ?? {};
      const running = allProcesses(model).filter((to) => isUp(execution, to, round));
      expect(running.filter((to) => reaches?.includes(to) === false)).toEqual([]);
    }
  });

  law([pairs(smallVariant)], { numRuns: 500 })(
    'a process described as silent is heard by no process, for the stated reason',
    (pair) => {
      const { informed } = linkReason(compare(pair.model, pair.a, pair.b));
      for (const it of informed) if (it.silence !== undefined) expectSilence(it, pair);
    },
  );

  law([pairs(smallVariant)], { numRuns: draws(500) })(
    'the messages that change are those that a process receives in only one execution',
    ({ model, a, b }) => {
      const { changes } = linkReason(compare(model, a, b));
      const named = changes.flatMap((it) => ('messages' in it ? it.messages : []));
      const received = (it: Execution) => messagesOf(model, it);
      const changed = received(a)
        .concat(received(b))
        .filter(({ from, to, round }) => {
          const [one, other] = [a, b].map((it) => isDelivered(it, from, to, round));
          return one !== other && isUp(a, to, round) && isUp(b, to, round);
        });
      expect(new Set(named.map(keyOf))).toEqual(new Set(changed.map(keyOf)));
      expect(named.length).toBe(changed.length);
    },
  );
});

test('no cause is given for a process’s silence if it both omits to send and crashes', () => {
  const model = { n: 2, f: 1, rounds: 2, failures: 'send-omission' } as const;
  const a: Execution = {
    inputs: [0, 0],
    crashes: [{ process: 0, round: 1, reaches: [1] }],
    omissions: [{ process: 0, round: 1, kind: 'send', peers: [1] }],
  };
  const { informed } = linkReason(compare(model, a, { ...a, inputs: [1, 0] }));
  expect(informed).toEqual([{ process: 0, since: 0, silence: undefined }]);
});

const keyOf = (message: object): string => JSON.stringify(message);

function messagesOf(model: Model, execution: Execution) {
  return allProcesses(model).flatMap((from) =>
    allProcesses(model).flatMap((to) =>
      roundsAfter(0, model).flatMap((round) =>
        isDelivered(execution, from, to, round) ? [{ from, to, round }] : [],
      ),
    ),
  );
}

function roundsAfter(round: number, { rounds }: Model): number[] {
  return Array.from({ length: rounds - round }, (_, i) => round + i + 1);
}

function expectSilence({ process: p, since, silence }: Informed, { model, a, b }: Pair): void {
  for (const execution of [a, b]) {
    const rounds = roundsAfter(since, model);
    const receivers = (round: number): number[] =>
      allProcesses(model).filter((q) => q !== p && isUp(execution, q, round));
    const missed = rounds.flatMap((round) => receivers(round).map((q) => ({ q, round })));
    expect(missed.filter(({ q, round }) => isDelivered(execution, p, q, round))).toEqual([]);
    expect(rounds.length === 0).toBe(silence === 'end');
    if (silence === 'crash') expect(isUp(execution, p, since + 1)).toBe(false);
    if (silence === 'omission')
      expect(missed.every(({ q, round }) => isOmitted(execution, p, q, round))).toBe(true);
    if (silence !== 'end') expect(missed.length === 0).toBe(silence === 'unheard');
  }
}
