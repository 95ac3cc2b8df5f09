import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Execution } from '../../../src/kernel/model/execution.js';
import { formatExecution } from '../../../src/model/notation/notation.js';
import { textbookNameOf } from '../../../src/model/notation/textbook-name.js';
import { readExcerpt } from '../../../src/proof/check/read-excerpt.js';
import { TextWriter } from '../../../src/proof/write/text-writer.js';
import type { Chain } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { type ChainHeading, heading } from '../../../src/similarity/chain/heading.js';
import { short } from '../../../src/similarity/generate/short/short.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { sameview } from '../../app/cli/sameview.js';
import { anyVariant, randomWalks } from '../../arbitraries.js';
import { draws, law, slowLaw } from '../../law.js';
import { x } from '../../notation.js';
import { inOrder, written } from '../read/reading.js';

function linesOf(executions: readonly Execution[]): string[] {
  const steps = executions.map((execution) => ({ execution, witness: undefined }));
  const text = written('chain', { model: { n: 3, f: 1, rounds: 1 }, steps }).toString();
  return text.replaceAll('~ ', '').split('\n').slice(3, -1);
}

law([randomWalks(anyVariant), fc.boolean()], { numRuns: draws(400) })(
  'the text writer formats executions exactly like formatExecution',
  ({ steps }, isSorted) => {
    const executions = steps.map(({ execution }) => (isSorted ? inOrder(execution) : execution));
    expect(linesOf(executions)).toEqual(executions.map((it) => formatExecution(it)));
  },
);

const anyPeers = fc.array(fc.integer({ min: -1, max: 130 }), { maxLength: 140, size: 'max' });

law([fc.integer({ min: 1, max: 130 }), fc.nat(130), anyPeers], { numRuns: draws(400) })(
  'the writer matches formatExecution for large n, invalid crashes and reused crash objects',
  (n, process, peers) => {
    const inRange = [...new Set(peers)].filter((q) => q >= 0 && q < n && q !== process);
    const executions = [peers, inRange].flatMap((reaches) => {
      const crashes = [{ process, round: 1, reaches: reaches.toSorted((a, b) => a - b) }];
      return [n, n + 7].map((size) => ({ inputs: new Array(size).fill(0), crashes }));
    });
    expect(linesOf(executions)).toEqual(executions.map((it) => formatExecution(it)));
  },
);

test('a generated chain names each lemma in one comment, where the lemma begins', async () => {
  expect((await sameview('generate -n 4 -f 2 --count 8')).stdout).toBe(`sameview/chain 1
n=4 f=2 rounds=2

0000                     # α^0
#   silence p0 from round 1
#     silence p0 from round 2
~p1 0000 p0@2-p3         #       lose p0→p3 in round 2
~p1 0000 p0@2:p1         #       lose p0→p2 in round 2
~p2 0000 p0@2            #       lose p0→p1 in round 2
#     lose p0→p3 in round 1
#       silence p3 from round 2
~p1 0000 p0@2 p3@2:p1    #         lose p3→p2 in round 2
~p2 0000 p0@2 p3@2       #         lose p3→p1 in round 2
~p1 0000 p0@1-p3 p3@2    #     lose p0→p3 in round 1
#       restore p3 from round 2
~p2 0000 p0@1-p3 p3@2:p1 #         restore p3→p1 in round 2
`);
});

law([fc.constantFrom('textbook', 'short'), fc.constantFrom(0, 1), fc.constantFrom(2, 3)], {
  numRuns: draws(24),
})('the comments name each α_j^i and β_j^i, but not as a label', async (strategy, first, f) => {
  const options = `-n ${f + 2} -f ${f} --strategy ${strategy} --first ${first} --count 60`;
  const { stdout } = await sameview(`generate ${options}`);

  for (const [, notation = '', comment] of stdout.matchAll(/^~p\d (.*?) +#(.*)$/gm)) {
    const fromZero = notation.replace(/p(\d)/g, (_, p) => `p${Number(p) - first}`);
    const name = comment?.match(/[αβ](?:_\d)?\^[\dn]/)?.[0].replace('n', `${f + 2}`);
    expect(name).toBe(textbookNameOf(x(fromZero)));
  }

  const figure = (stdin: string) => sameview('draw - --strip 0..20', { stdin });
  const drawn = await figure(stdout);
  expect(drawn.exit).toBe(0);
  expect(drawn).toEqual(await figure(stdout.replace(/ \(.*\)$/gm, '')));
});

test('an author’s comment that ends with a name remains a label', async () => {
  const stdin = 'n=3 f=1\n000\n~p1 000 p0@1-p2 # mine (α_1^0)\n';
  expect((await sameview('draw - --at 1', { stdin })).stdout).toContain('mine (α_1^0)');
});

const CHAINS: readonly (readonly [string, Chain])[] = [
  ['-n 4 -f 1', textbook({ n: 4, f: 1, rounds: 1 })],
  ['-n 5 -f 3', textbook({ n: 5, f: 3, rounds: 3 })],
  ['-n 30 -f 28', textbook({ n: 30, f: 28, rounds: 28 })],
  ['-n 7 -f 5 --strategy short', short({ n: 7, f: 5, rounds: 5 })],
  [
    '-n 3 -f 2 -r 3 --failures message-loss',
    textbook({ n: 3, f: 2, rounds: 3, failures: 'message-loss' }),
  ],
];

slowLaw([fc.constantFrom(...CHAINS), fc.bigInt(0n, 10n ** 40n), fc.nat(300)], {
  numRuns: draws(100),
})(
  'an execution’s full name is recovered from the comments in any part of a generated chain',
  async ([options, chain], start, skipped) => {
    const last = length(chain.derivation);
    const from = start % (last + 1n);
    const to = from + 400n < last ? from + 400n : last;
    const first = BigInt(skipped) % (to - from + 1n);
    const { stdout } = await sameview(`generate ${options} --from ${from} --count 401`);
    const read = await readExcerpt([Buffer.from(stdout)], {
      from: first,
      to: undefined,
      limit: 1000,
    });
    expect(read.kind === 'excerpt' && read.excerpt.steps.map((it) => it.name)).toEqual(
      excerpt(chain, from + first, to).steps.map((it) => it.name),
    );
  },
);

const titles = fc.uniqueArray(fc.constantFrom(...'abcd'), { minLength: 1 });

law([fc.array(titles, { minLength: 1, maxLength: 20, size: 'max' })], { numRuns: draws(400) })(
  'any sequence of nested titles is read back as it was written',
  async (paths) => {
    const writer = new TextWriter();
    writer.begin({ n: 2, f: 0, rounds: 0 });
    for (const path of paths) {
      const step = path.reduce<ChainHeading | undefined>((up, it) => heading(it, up), undefined);
      writer.outlined({ inputs: [0, 0], crashes: [] }, undefined, step);
    }
    const read = await readExcerpt([writer.take()], { from: 0n, to: undefined, limit: 99 });
    expect(read.kind === 'excerpt' && read.excerpt.steps.map((it) => it.name)).toEqual(
      paths.map((path) => path.join(' · ')),
    );
  },
);

test('ordinary comment lines do not become part of a name', async () => {
  const text = 'sameview/chain 1\nn=3 f=1 rounds=1\n# Mine\n000 # a\n## Step\n~ 000 p0@1-p2 #  b\n';
  const read = await readExcerpt([Buffer.from(text)], { from: 0n, to: undefined, limit: 9 });
  expect(read.kind === 'excerpt' && read.excerpt.steps.map((it) => it.name)).toEqual(['a', 'b']);
});
