import { expect, test } from 'vitest';
import { purposeOf } from '../../../src/explorer/lesson/purpose.js';
import { describeSpread } from '../../../src/explorer/lesson/step-sentences.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { at } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { compare } from '../../../src/similarity/link/comparison.js';
import { slowTest } from '../../law.js';

const lemmas = new ProofLevel(textbook({ n: 4, f: 2, rounds: 2 }));

test.each([
  [4n, 'p3 is being silenced to hide that it misses p0’s message in link 6.'],
  [6n, 'p0 is being silenced to hide that it gets input 1 in link 19.'],
  [7n, 'p3 can send again, because it was silenced only to hide link 6.'],
  [19n, undefined],
])('the page explains why link %d is needed: "%s"', (link, words) => {
  expect(purposeOf(lemmas.link(link), {})).toBe(words);
});

slowTest(
  'if the page announces a change at a later link ("p1 misses p0"), that link makes it',
  () => {
    const chain = textbook({ n: 5, f: 3, rounds: 3 });
    const events = { misses: 'misses', regains: 'now receives', 'gets input': 'now has input' };
    const announced = Array.from({ length: 361 }, (_, i) =>
      /^(p\d) .* that it (gets input|\w+) (\w+).* link (\d+)/.exec(
        purposeOf(new ProofLevel(chain).link(BigInt(i + 1)), {}) ?? '',
      ),
    ).filter((it) => it !== null);
    expect(announced).toHaveLength(180);
    for (const [, process, verb, object, link] of announced) {
      const [before, after] = [1n, 0n].map((back) => at(chain, BigInt(link!) - back).execution);
      expect(describeSpread(compare(chain.model, before!, after!))).toContain(
        `${process} ${events[verb as keyof typeof events]} ${object}`,
      );
    }
  },
);
