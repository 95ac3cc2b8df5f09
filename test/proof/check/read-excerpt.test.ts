import fc from 'fast-check';
import { expect, test } from 'vitest';
import { readExcerpt } from '../../../src/proof/check/read-excerpt.js';
import { brokenLink } from '../../../src/report/figure-content/chain-links.js';
import { law } from '../../law.js';
import { x } from '../../notation.js';
import { found, type RejectionCase, testRejections } from '../../refusals.js';

const HEAD = 'sameview/chain 1\nn=3 f=1 rounds=1\n';
const LINES = ['000', '~p1 000 p0@1-p2', '~p1 000 p0@1', '~ 000 p0@1-p2'];
const FILE = `${HEAD}${LINES.join('\n')}\n`;

const read = (text: string, from: bigint, to?: bigint, most = 9) =>
  readExcerpt([Buffer.from(text)], { from, to, limit: most });

const ROWS: readonly RejectionCase<string>[] = [
  ['no model', 'sameview/chain 1\n', 'format.syntax', '1:17'],
  ['no execution', `${HEAD}\n`, 'chain.empty', '2:17'],
  ['a process that is not there', `${HEAD}000 p3@1\n`, 'execution.process-range', '3:5'],
  ['an execution that is none', `${HEAD}000\n~p1 x\n`, 'format.syntax', '4:5'],
];

testRejections('an excerpt is rejected for', ROWS, async (text) => {
  const result = await read(text, 0n);
  return result.kind === 'invalid' ? found(result.diagnostic) : undefined;
});

test('an excerpt has the executions of its range, with their numbers and witnesses', async () => {
  expect(await read(FILE, 1n, 2n)).toMatchObject({
    kind: 'excerpt',
    excerpt: {
      model: { n: 3, f: 1, rounds: 1 },
      steps: [
        { index: 1n, execution: x('000 p0@1-p2'), witness: 1, name: undefined },
        { index: 2n, execution: x('000 p0@1'), witness: 1, name: undefined },
      ],
    },
  });
});

test('an excerpt without an end index extends to the last execution', async () => {
  const result = await read(FILE, 2n);
  if (result.kind !== 'excerpt') throw new Error(result.kind);
  expect(result.excerpt.steps.map(({ index }) => index)).toEqual([2n, 3n]);
});

test('an error after the end of the excerpt does not prevent it', async () => {
  expect((await read(`${FILE}nonsense\n`, 1n, 3n)).kind).toBe('excerpt');
  expect((await read(`${FILE}nonsense\n`, 1n)).kind).toBe('invalid');
  expect((await read(`${FILE}nonsense\n`, 1n, 9n, 2)).kind).toBe('too-long');
  expect((await read(`${FILE}nonsense\n`, 1n, undefined, 2)).kind).toBe('too-long');
});

test('reading an excerpt returns "too-long" if it exceeds the limit on executions', async () => {
  expect((await read(FILE, 1n, 3n, 3)).kind).toBe('excerpt');
  expect((await read(FILE, 1n, undefined, 3)).kind).toBe('excerpt');
  expect((await read(FILE, 1n, 3n, 2)).kind).toBe('too-long');
  expect((await read(FILE, 1n, undefined, 2)).kind).toBe('too-long');
});

test('a range past the end of the chain reports the index of the last execution', async () => {
  const model = { n: 3, f: 1, rounds: 1 };
  expect(await read(FILE, 0n, 4n)).toEqual({
    kind: 'beyond-end',
    model,
    labels: [],
    last: 3n,
    missing: 4n,
  });
  expect(await read(FILE, 7n, 8n)).toEqual({
    kind: 'beyond-end',
    model,
    labels: [],
    last: 3n,
    missing: 8n,
  });
});

/** A chain that goes back and forth between two executions, with a wrong witness in one link. */
function backAndForth(links: number, invalidLink?: number): string {
  const lines = Array.from({ length: links }, (_, i) => {
    const witness = i + 1 === invalidLink ? 'p2' : 'p1';
    return `~${witness} 000${i % 2 === 0 ? ' p0@1-p2' : ''}\n`;
  });
  return `${HEAD}000\n${lines.join('')}`;
}

test('a chain that is too long names its first invalid link within the limit', async () => {
  expect(await read(backAndForth(20, 4), 0n)).toEqual({
    kind: 'too-long',
    limit: 9,
    invalidLink: 4,
  });
  expect(await read(backAndForth(20, 15), 0n)).toMatchObject({ invalidLink: undefined });
});

law([
  fc.integer({ min: 1, max: 30 }),
  fc.integer({ min: 1, max: 45 }),
  fc.integer({ min: 1, max: 9 }),
])(
  'reading for the ends keeps few executions, but always the first invalid link',
  async (links, invalidLink, limit) => {
    const text = Buffer.from(backAndForth(links, invalidLink));
    const request = { from: 0n, to: undefined, limit, needsOnlyEnds: true };
    const result = await readExcerpt([text], request);
    if (result.kind !== 'excerpt') throw new Error(result.kind);

    const { excerpt } = result;
    expect(excerpt.steps.length).toBeLessThanOrEqual(limit + 2);
    if (invalidLink <= links) {
      expect(brokenLink(excerpt)).toBe(BigInt(invalidLink));
    } else {
      expect(brokenLink(excerpt)).toBeUndefined();
      expect(excerpt.steps.at(-1)?.index).toBe(BigInt(links));
    }
  },
);
