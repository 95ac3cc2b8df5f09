import { describe, expect, test } from 'vitest';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { linkReason } from '../../../src/similarity/link/link-reason.js';
import {
  changeSentences,
  propagationSentences,
} from '../../../src/similarity/link/reason-sentences.js';
import { x } from '../../notation.js';

const words = (first: string, second: string, rounds = 3) =>
  changeSentences(linkReason(compare({ n: 4, f: 4, rounds }, x(first), x(second))), {}).join(' ');

describe('the sentence that describes the change between two executions', () => {
  test.each([
    ['0000', '1000', 'p0 has input 1 instead of 0.'],
    ['0000', '0000 p0@3-p3', 'p0’s round-3 message to p3 is lost.'],
    ['0000 p0@3', '0000 p0@3:p1', 'p0’s round-3 message to p1 gets through again.'],
    ['0000 p1@3', '0000 p1@2-p0', 'p1’s round-2 message to p0 is lost.'],
    ['0000 p1@3 p0@1', '0000 p1@2-p0,p2 p0@1', 'p1’s round-2 message to p2 is lost.'],
    ['0000', '0000 p0@1', 'p0 is silent from round 1 onwards.'],
    ['0000 p0@1:p1,p2', '0000', 'p0 no longer crashes.'],
    [
      '0000 p2@1:p0,p1',
      '0000 p2@3:p3',
      'p2 crashes in round 3, reaching p3; previously it crashes in round 1, reaching p0 and p1.',
    ],
    ['0110', '0110', 'These are two names for the same execution.'],
  ])('with crashes, from %s to %s, is "%s"', (first, second, expected) => {
    expect(words(first, second)).toBe(expected);
  });

  const general = { n: 4, f: 4, rounds: 3, failures: 'general-omission', values: 3 } as const;
  test.each([
    ['0000', '0000 p0!1-p3', 'p0 omits to send to p3 in round 1.'],
    [
      '0000 p0!1-p3',
      '0000 p0!1:p1 p0!2-p2',
      'p0 omits to send to p2 in round 1. p0 omits to send to p2 in round 2.',
    ],
    ['0000 p3?2', '0000 p3?2-p0', 'p3 no longer omits to receive from p1 and p2 in round 2.'],
    [
      '0000 p0!1-p3',
      '0000 p3?1-p0',
      'p0 no longer fails, but the messages that it lost are still not received. p3 fails, but ' +
        'the messages that it loses were not received before either.',
    ],
    ['0000', '0000 p0!1-', 'p0 fails, but this keeps no message from a running process.'],
    [
      '0000 p0?1-',
      '0000',
      'p0 no longer fails, but its failure kept no message from a running process.',
    ],
    [
      '0000',
      '2000 p0@3-p1 p0!1-p2',
      'p0 has input 2 instead of 0. p0 omits to send to p2 in round 1. p0’s round-3 message ' +
        'to p1 is lost.',
    ],
  ])('with omissions, from %s to %s, is "%s"', (first, second, expected) => {
    expect(changeSentences(linkReason(compare(general, x(first), x(second))), {}).join(' ')).toBe(
      expected,
    );
  });

  test('a long list of changes is truncated and says how many more there are', () => {
    const omissions = ['p0', 'p1', 'p2'].flatMap((p) =>
      [1, 2, 3].flatMap((round) => [`${p}!${round}`, `${p}?${round}`]),
    );
    const many = x(`0000 ${omissions.join(' ')}`);
    const sentences = changeSentences(linkReason(compare(general, x('0000'), many)), {});
    expect([sentences.length, sentences[0], sentences.at(-1)]).toEqual([
      13,
      'p0 omits to send to p1–p3 in round 1.',
      'And 6 more changes.',
    ]);
  });

  test.each(['crash', 'one-per-round'] as const)(
    'no link of the textbook’s chain with %s changes more than one message or one input',
    (failures) => {
      const chain = textbook({ n: 4, f: 2, rounds: 2, failures });
      const executions = [...stepsFrom(chain)].map(({ execution }) => execution);
      for (const [i, execution] of executions.slice(1).entries()) {
        const sentences = changeSentences(
          linkReason(compare(chain.model, executions[i]!, execution)),
          {},
        );
        expect(sentences).toEqual([expect.stringMatching(ONE_CHANGE)]);
      }
    },
  );
});

const ONE_CHANGE =
  /^((No|The).*|.*crashed|p\d(’s round-\d message to p\d (is lost|gets .*)| has input .*))\.$/;

describe('the sentence that says which processes notice a change, and why others do not', () => {
  test.each([
    ['0000', '0000 p0@3-p3', 'Only p3 notices it, but no round is left to pass it on.'],
    [
      '0000 p3@3 p0@3',
      '0000 p3@3 p0@2-p3',
      'Only p3 notices it, but no process hears p3 afterwards: it crashes in round 3.',
    ],
    ['0000 p0@1', '1000 p0@1', 'Only p0 knows it, but no process hears p0: it crashes in round 1.'],
    ['0000', '1000', 'p0 tells p1–p3 about it in round 1.'],
    ['0000', '0000', ''],
    ['0000', '0000 p0@2-p3', 'p3 notices it in round 2. p3 tells p1 and p2 about it in round 3.'],
    ['0000', '0000 p0@1', 'p1–p3 notice it in round 1.'],
  ])('for the link from %s to %s, is "%s"', (first, second, expected) => {
    const comparison = compare({ n: 4, f: 4, rounds: 3 }, x(first), x(second));
    expect(propagationSentences(linkReason(comparison), {}).join(' ')).toBe(expected);
  });
});
