import fc from 'fast-check';
import { expect, test } from 'vitest';
import { similarity } from '../../src/kernel/chain/similarity.js';
import type { Execution } from '../../src/kernel/model/execution.js';
import type { Model } from '../../src/kernel/model/model.js';
import { formatExecution } from '../../src/model/notation/notation.js';
import { searchableGraph, shortestBetween } from '../../src/similarity/graph/between.js';
import { runToEnd } from '../../src/support/work.js';
import { sameview } from '../app/cli/sameview.js';
import { sharedFolder, writerIn } from '../folder.js';
import { check } from '../kernel/chain/judged.js';
import { draws, law, premise, slowTest } from '../law.js';
import { everyExecution } from '../oracle/enumerate.js';

const write = writerIn(sharedFolder());

/** The number of links in a shortest chain with at least one link, by trying every pair. */
function naiveDistance(model: Model, from: Execution, to: Execution): number | undefined {
  const isLink = (a: Execution, b: Execution) => {
    const result = similarity(model, a, b);
    return result.kind === 'compared' && result.witnesses.length > 0;
  };
  let [reached, others] = [[from], [...everyExecution(model)]];
  for (let links = 1; reached.length > 0; links++) {
    if (reached.some((it) => isLink(it, to))) return links;
    const next = others.filter((other) => reached.some((it) => isLink(it, other)));
    [reached, others] = [next, others.filter((it) => !next.includes(it))];
  }
  return undefined;
}

const aQuestion = fc
  .constantFrom<Model[]>(
    { n: 3, f: 1, rounds: 1 },
    { n: 3, f: 1, rounds: 2 },
    { n: 2, f: 2, rounds: 1 },
    { n: 3, f: 1, rounds: 0 },
  )
  .chain((model) => {
    const one = fc.constantFrom(...everyExecution(model));
    return fc.record({ model: fc.constant(model), from: one, to: one });
  });

law([aQuestion], { numRuns: draws(100) })(
  'a chain between two executions is valid and shortest',
  ({ model, from, to }) => {
    const steps = shortestBetween(runToEnd(searchableGraph(model)), from, to);
    expect(steps && steps.length - 1).toBe(naiveDistance(model, from, to));
    premise(steps !== undefined);
    if (steps === undefined) return;
    expect(check(model, steps).kind).toBe('accepted');
    const ends = [steps[0]!, steps.at(-1)!].map((it) => formatExecution(it.execution));
    expect(ends).toEqual([from, to].map((it) => formatExecution(it)));
  },
);

slowTest.each([
  ['n=4 f=1', '0000', '1000 p0@1'],
  ['n=4 f=2', '0000', '0000 p0@1-p3'],
  ['n=3 f=1 failures=general-omission', '000', '100 p0!1'],
  ['n=2 f=1 rounds=2 failures=message-loss', '00', '00 p0/1'],
  ['n=3 f=1 values=3', '000', '200'],
])('with %s, check prints the links to paste between %s and %s', async (model, from, to) => {
  const header = `sameview/chain 2\n${model}\n`;
  const gap = write('gap.chain', `${header}${from}\n~ ${to}\n`);
  const links = (await sameview(['check', gap])).stdout
    .split('hint:')[1]!
    .match(/(?<=\d \+ ).*\n/g)!;
  const filled = write('filled.chain', `${header}${from}\n${links.join('')}~ ${to}\n`);
  expect((await sameview(['check', filled, '--from', from, '--to', to])).exit).toBe(0);
  const few = (await sameview(['check', gap, '--hints', 'few'])).stdout;
  expect([/has no witness/.test(few), few.includes('leave out')]).toEqual([true, false]);
});

test.each([
  ['-n 3 -f 1 -r 2 --between 000 111', 'chain.not-connected'],
  ['-n 3 -f 1 --between 011 p0@1 011', 'quote an execution'],
  ['-n 3 -f 1 --between 0000 111', 'execution.inputs-length'],
  ['-n 3 -f 1 -r 1000 --between 000 111', 'more rounds than crashes'],
  ['-n 3 -f 1 -r 1000 --failures one-per-round --between 000 111', 'chain.too-large'],
  ['-n 3 -f 1 -r 2 --deadline 1,1 --between 000 111', 'uniform agreement'],
  ['-n 30 -f 1 --between alpha^0 alpha^1 --strategy shortest', 'chain.too-large'],
  ['-n 3 -f 2 --between 000 111 --strategy textbook', 'chain.strategy'],
])('generate %s is rejected with the reason', async (options, words) => {
  expect((await sameview(`generate ${options}`)).stderr).toContain(words);
});

slowTest.each([
  ['-n 4 -f 1', '', false],
  ['-n 4 -f 1', '--strategy textbook', true],
  ['-n 6 -f 3', '', true],
])('generate %s --between %s says if it uses the construction', async (model, option, says) => {
  const { stdout, stderr } = await sameview(`generate ${model} ${option} --between a^0 a^n`);
  expect(stderr.includes('construction')).toBe(says);
  expect((await sameview('check - --claim bound', { stdin: stdout })).exit).toBe(0);
});

test.each([
  '-n 5 -f 2',
  '-n 3 -r 2',
  '-n 2 --failures message-loss',
  '--problem commit',
  '-n 4 --values 3 --failures send-omission',
])('new chain %s writes a valid chain for that model', async (options) => {
  const file = write('new.chain', (await sameview(`new chain ${options}`)).stdout);
  expect((await sameview(`check '${file}' ${options}`)).stdout).toMatch(/^unfinished/);
});
