import { expect, test } from 'vitest';
import { ChainPart } from '../../src/explorer/chain-part.js';
import { newsOf } from '../../src/explorer/lesson/step-words.js';
import { purposeOf, recursionAt } from '../../src/explorer/purpose.js';
import { at } from '../../src/lower-bound/chain/chain.js';
import { textbook } from '../../src/lower-bound/chain/textbook.js';
import { compare } from '../../src/lower-bound/link/comparison.js';

const lemmas = new ChainPart(textbook({ n: 4, f: 2, rounds: 2 }).derivation);

test.each([
  [4n, 'p3 is falling silent: in link 6 it will miss p0, and must not tell everybody.'],
  [6n, 'p0 is falling silent: in link 19 it will propose 1, and must not tell everybody.'],
  [7n, 'p3 may speak again: the change of link 6 is done.'],
  [19n, undefined],
])('the purpose of link %d is: %s', (link, words) => {
  expect(purposeOf(lemmas, link, 'link')).toBe(words);
});

test('with three rounds, what a purpose announces happens in the link that it names', () => {
  const chain = textbook({ n: 5, f: 3, rounds: 3 });
  const events = { miss: 'misses', hear: 'now hears', propose: 'now proposes' };
  const announced = Array.from({ length: 361 }, (_, i) =>
    /^(p\d) .* link (\d+) it will (\w+) (\w+)/.exec(
      purposeOf(new ChainPart(chain.derivation), BigInt(i + 1), 'link') ?? '',
    ),
  ).filter((it) => it !== null);
  expect(announced).toHaveLength(180);
  for (const [, process, link, verb, object] of announced) {
    const [before, after] = [1n, 0n].map((back) => at(chain, BigInt(link!) - back).execution);
    expect(newsOf(compare(chain.model, before!, after!))).toContain(
      `${process} ${events[verb as keyof typeof events]} ${object}`,
    );
  }
});

test('the recursion names each process once, from the outside in', () => {
  expect(recursionAt(lemmas, 1n)).toEqual(['silence p0']);
  expect(recursionAt(lemmas, 4n)).toEqual(['silence p0', 'silence p3']);
  expect(recursionAt(lemmas, 7n)).toEqual(['silence p0', 'restore p3']);
});
