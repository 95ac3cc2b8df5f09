import fc from 'fast-check';
import { expect } from 'vitest';
import { readExcerpt } from '../../../src/proof/check/read-excerpt.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { type Excerpt, excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { draws, law } from '../../law.js';
import { written } from '../../proof/read/reading.js';

const CHAIN = textbook({ n: 4, f: 2, rounds: 2 });
const LAST = Number(length(CHAIN.derivation));
const WHOLE = excerpt(CHAIN, 0n, BigInt(LAST));

const range = fc
  .tuple(fc.nat(LAST), fc.nat(LAST))
  .map(([a, b]) => [Math.min(a, b), Math.max(a, b)] as const);

/** Without the names, and without the witness of the first: no link leads to it. */
const stepsOf = ({ steps }: Excerpt) =>
  steps.map(({ index, execution, witness }, i) => [index, execution, i === 0 ? 0 : witness]);

law([range], { numRuns: draws(100) })(
  'an excerpt equals the same slice of the whole chain',
  ([from, to]) => {
    const { steps } = excerpt(CHAIN, BigInt(from), BigInt(to));
    const part = { ...WHOLE, steps: WHOLE.steps.slice(from, to + 1) };
    expect(stepsOf({ ...WHOLE, steps })).toEqual(stepsOf(part));
    expect(steps.map(({ name }) => name)).toEqual(part.steps.map(({ name }) => name));
  },
);

const FILE = written('chain', WHOLE);

law([range], { numRuns: draws(100) })(
  'a range of a chain is identical whether read or generated',
  async ([from, to]) => {
    const read = await readExcerpt([FILE], { from: BigInt(from), to: BigInt(to), limit: 1000 });
    if (read.kind !== 'excerpt') throw new Error(read.kind);
    expect(stepsOf(read.excerpt)).toEqual(stepsOf(excerpt(CHAIN, BigInt(from), BigInt(to))));
  },
);
