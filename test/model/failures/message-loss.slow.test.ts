import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { failuresOf } from '../../../src/model/failures/failure-kinds.js';
import { at, stepsFrom, Walk } from '../../../src/similarity/chain/chain.js';
import { length } from '../../../src/similarity/chain/derivation.js';
import { notProvable } from '../../../src/similarity/generate/provable.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { estimate, shortest, survey } from '../../../src/similarity/graph/survey.js';
import { LimitReached, runToEnd } from '../../../src/support/work.js';
import { sameview } from '../../app/cli/sameview.js';
import { Editor } from '../../app/language-server/editor.js';
import { check } from '../../kernel/chain/judged.js';
import { draws, IS_THOROUGH, law } from '../../law.js';
import { x } from '../../notation.js';
import { judgeLosses, searchLosses } from '../../oracle/message-loss.js';
import { lossMutants, lossy } from './loss-mutants.js';

/** n, f, and the links of a shortest chain in 0, 1, 2, … rounds; undefined: there is no chain. */
const SHORTEST = [
  [1, 0, [undefined, undefined]],
  [2, 0, [2, undefined]],
  [2, 1, [2, 6, 18, 54, 162, 486, 1458]],
  [2, 2, [2, 4, 6, 8, 10, 12, 14]],
  [3, 1, [2, 7, undefined]],
  [3, 2, [2, 5, 11, 23, 47]],
  [4, 1, [2, 9, undefined]],
  [4, 2, [2, 5, 21, undefined]],
  [4, 3, [2, 5, 11]],
] as const;

const CASES = SHORTEST.flatMap(([n, f, lengths]) =>
  lengths.map((links, rounds) => ({ n, f, rounds, links, model: lossy(n, f, rounds) })),
).filter(({ model }) => IS_THOROUGH || estimate(model, false).states < 25_000);

describe.each(CASES)('message loss with n=$n, f=$f, rounds=$rounds', ({ model, links }) => {
  test('the graph and a naive search give the same statistics and the known chain length', () => {
    const naive = searchLosses(model);
    expect(naive.shortest).toBe(links);
    expect(runToEnd(survey(model, { eccentricity: true }))).toMatchObject(naive);
  });

  test('a chain exists exactly where the bound is provable, and the shortest one is valid', () => {
    expect(notProvable(model) === undefined).toBe(links !== undefined);
    if (links === undefined) return;
    const steps = runToEnd(shortest(model))!;
    expect(check(model, steps)).toMatchObject({ claim: 'bound', links });
    expect(judgeLosses(model, steps)).toBe('bound');
  });
});

test('a graph that is too large is rejected before the search starts', () => {
  const search = (limit: number) => survey(lossy(3, 1, 2), { limit });
  const states = 8 + 8 * 7 + 8 * 7 * 7;
  expect(runToEnd(search(states)).components).toBe(8n);
  expect(() => search(states - 1).next()).toThrow(LimitReached);
});

test('a shortest chain that exceeds the size limit throws LimitReached', () => {
  expect(() => runToEnd(shortest(lossy(2, 1, 4), { limit: 1000 }))).toThrow(LimitReached);
});

test('the chain for r rounds has n(2n−1)^r links, and ends with all inputs 1 and no losses', () => {
  for (let n = 2; n <= 6; n++)
    for (let rounds = 0; rounds <= 40; rounds++) {
      const chain = textbook(lossy(n, n - 1, rounds));
      const links = BigInt(n) * BigInt(2 * n - 1) ** BigInt(rounds);
      expect(length(chain.derivation)).toBe(links);
      expect(at(chain, links).execution).toEqual(x('1'.repeat(n)));
    }
});

test.each([
  [2, 5],
  [3, 0],
  [3, 3],
  [4, 2],
  [6, 2],
])('the chain for n=%i in %i rounds is valid, and indexing matches iteration', (n, rounds) => {
  const chain = textbook(lossy(n, n - 1, rounds));
  const steps = [...stepsFrom(chain)];
  expect(check(chain.model, steps)).toMatchObject({
    claim: 'bound',
    links: n * (2 * n - 1) ** rounds,
  });
  expect(judgeLosses(chain.model, steps)).toBe('bound');
  expect(steps.map((_, i) => at(chain, BigInt(i)))).toEqual(steps);
});

law([fc.constantFrom(2, 3, 6, 33), fc.bigInt(0n, 10n ** 80n)], { numRuns: draws(100) })(
  'randomly chosen links of a 40-round chain are valid',
  (n, place) => {
    const chain = textbook(lossy(n, n - 1, 40));
    const i = place % length(chain.derivation);
    const link = [{ ...at(chain, i), witness: undefined }, at(chain, i + 1n)];
    expect(check(chain.model, link).kind).toBe('accepted');
  },
);

test('the kernel agrees with a naive checker on mutated chains', () => {
  const seen = new Set<string>();
  for (const { model, steps } of lossMutants(IS_THOROUGH ? 100_000 : 10_000)) {
    const verdict = check(model, steps);
    const what = verdict.kind === 'accepted' ? verdict.claim : verdict.fault.code;
    const said = verdict.kind === 'accepted' ? what : `${what.split('.')[0]} ${verdict.index}`;
    expect(said).toBe(judgeLosses(model, steps));
    seen.add(what);
  }
  for (const it of ['bound', 'link.view-differs', 'execution.too-many-lost'])
    expect(seen).toContain(it);
});

test('restricting an execution to the model keeps the first f lost messages per round', () => {
  const model = lossy(3, 3, 2);
  expect(failuresOf(model).allowed(x('000 p0/1 p1/1 p2/1 p0/2'), model)).toEqual(
    x('000 p0/1 p1/1-p0 p0/2'),
  );
});

test.each([
  'check -n 2 -f 1',
  'graph -n 3 -f 1 -r 2',
  "view '01 p0/1' -f 1",
  "similar '00 p0/1' '00 p1/1' -f 1",
  ...['text', 'svg', 'mermaid'].map((it) => `draw -n 3 -f 2 --link 3 --format ${it}`),
])('the output of %s calls no process faulty', async (line) => {
  const { stdout, stderr } = await sameview(`${line} --failures message-loss`);
  expect(stderr).toBe('');
  expect(stdout).toMatch(/round/i);
  expect(stdout).not.toMatch(/faulty|omits|p\d (fails|crashes)|undefined/);
});

test.each([
  ['-n 3 -f 1', 'search with "sameview generate -n 3'],
  ['-n 4 -f 2 -r 3', '3 rounds are enough to solve consensus by flooding'],
  ['-n 2 -f 1 --strategy short', 'relies on crashes'],
  ['-n 12 -f 9 -r 2 --strategy shortest', 'use fewer processes'],
  ['-n 4 -f 3 --agreement 2', 'this model has none'],
])('generate %s says why it writes no chain', async (options, words) => {
  const { stdout, stderr } = await sameview(`generate ${options} --failures message-loss`);
  expect(stdout).toBe('');
  expect(stderr).toContain(words);
});

test('draw infers the message-loss model from the execution’s notation', async () => {
  expect((await sameview("draw '000 p0/2 p1/2'")).stdout).toMatch(/round 2.*ø lost/s);
});

test('an execution is named after its α^i or β^i phase and the change its link makes', () => {
  expect([0n, 4n, 5n, 6n, 9n].map((i) => new Walk(textbook(lossy(2, 1, 2)), i).name)).toEqual([
    'α^0',
    'α^0 · lose p0→p1 in round 2',
    'β^0 · p0 proposes 1',
    'β^0 · restore p0→p1 in round 2',
    'α^1',
  ]);
});

test('the language server suggests the sender of a lost message as the witness', async () => {
  const editor = await Editor.open('a.chain');
  await editor.write('sameview/chain 2\nn=2 f=1 rounds=1 failures=message-loss\n00\n~p1 00 p0/1\n');
  await editor.askAt('hover', 3, 8);
  await editor.askAt('codeAction', 3, 1);
  await editor.close();
  expect(editor.transcript).toMatch(
    /view-differs.*loses its round-1 message to p1.*Did you mean p0 as the witness/s,
  );
});
