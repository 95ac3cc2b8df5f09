import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Crash, Execution } from '../../../../src/kernel/model/execution.js';
import type { AlgorithmModel } from '../../../../src/model/failures/adversary.js';
import { survey } from '../../../../src/similarity/graph/survey.js';
import { runToEnd } from '../../../../src/support/work.js';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { adversaryOf } from '../../../../src/topics/algorithms/engine/adversary/adversaries.js';
import { randomExecutions } from '../../../../src/topics/algorithms/engine/adversary/executions/random.js';
import { draws, law, premise } from '../../../law.js';
import { x } from '../../../notation.js';
import { simulate } from '../../../oracle/simulator.js';
import { listed, plain } from '../../../similarity/graph/graphs.js';
import { exhaust } from '../engine/search/by-tables.js';
import { aDraw, asModule, drawn } from './drawn.js';

const failures = 'clean-crash';

const aModel: fc.Arbitrary<AlgorithmModel> = fc
  .tuple(fc.integer({ min: 1, max: 3 }), fc.nat(3), fc.integer({ min: 1, max: 2 }))
  .map(([n, f, rounds]) => ({ n, f: Math.min(f, n), rounds, adversary: failures }));

/** Each process is correct, or crashes in some round and reaches all others or none. */
function cleanExecutions({ n, f, rounds }: AlgorithmModel): readonly Execution[] {
  const all = [...Array(n).keys()];
  let found: Execution[] = [{ inputs: [], crashes: [] }];
  for (const process of all) {
    const fates: Crash[][] = [[]];
    for (let round = 1; round <= rounds; round++)
      for (const reaches of [[], all.filter((p) => p !== process)])
        fates.push([{ process, round, reaches }]);
    found = found.flatMap(({ inputs, crashes }) =>
      [0, 1].flatMap((input) =>
        fates.map((fate) => ({ inputs: [...inputs, input], crashes: [...crashes, ...fate] })),
      ),
    );
  }
  return found.filter(({ crashes }) => crashes.length <= f);
}

const isClean = ({ inputs, crashes }: Execution) =>
  crashes.every(({ reaches }) => [0, inputs.length - 1].includes(reaches.length));

law([aModel, fc.array(fc.nat(1), { minLength: 32, maxLength: 32 })], { numRuns: draws(40) })(
  'the merged search finds every combination of decisions that clean crashes allow, and no other',
  (model, wanted) => {
    const { rounds } = model;
    const parity: Algorithm<number, number> = {
      name: 'parity',
      rounds: () => rounds,
      init: (_p, _n, _f, input) => input,
      send: (bit: number) => bit,
      receive: (bit, round, inbox) =>
        wanted[
          8 * round + 4 * bit + (inbox.reduce((sum, it) => sum + it.message, inbox.length) % 4)
        ]!,
      decide: (bit: number) => bit,
    };
    const naive = new Set<string>();
    for (const execution of cleanExecutions(model)) {
      const result = replay(parity, execution, { f: model.f, failures, assumeStateless: true });
      if (result.kind !== 'replayed') throw new Error(result.kind);
      naive.add(`${execution.inputs} ${result.outcome.decisions.map((it) => it?.value)}`);
    }
    const seen = new Set<string>();
    const holds = (it: { inputs: readonly number[]; decisions: readonly unknown[] }) =>
      seen.add(`${it.inputs} ${it.decisions}`).size > 0;
    const properties = [{ name: 'record', holds }];
    exhaust(parity, model, { agreement: 1, validity: 'proposed', properties });
    expect(seen).toEqual(naive);
  },
);

law([aModel, aDraw], { numRuns: draws(100) })(
  'the verdict under clean crashes matches the naive simulator’s',
  (model, draw) => {
    const { n, f, rounds } = model;
    const disagrees = (execution: Execution) => {
      const correct = simulate(drawn(draw), execution, rounds).filter(
        (it, p) => it !== undefined && execution.crashes.every(({ process }) => process !== p),
      );
      return new Set(correct).size > 1;
    };
    const properties = ['agreement'];
    const result = refute(asModule(drawn(draw), rounds), { n, f, failures, properties });
    expect(result.kind).toBe(cleanExecutions(model).some(disagrees) ? 'refuted' : 'proven');
    premise(result.kind === 'refuted');
    if (result.kind !== 'refuted') return;
    for (const { execution } of [result.counterexample, result.shrunk.counterexample])
      expect([isClean(execution), disagrees(execution)]).toEqual([true, true]);
  },
);

law([aModel], { numRuns: draws(30) })(
  'listed and random executions have only clean crashes',
  (model) => {
    const all = [...adversaryOf(model).all!.list()];
    const random = randomExecutions(model, 1);
    const some = Array.from({ length: 50 }, () => random.next().value);
    expect([...all, ...some].every(isClean)).toBe(true);
    expect(adversaryOf(model).all!.count()).toBe(BigInt(all.length));
    if (model.f < model.n) expect(all).toHaveLength(cleanExecutions(model).length);
  },
);

law([aModel], { numRuns: draws(20) })(
  'with clean crashes, no chain connects 0…0 to 1…1',
  (model) => {
    const found = runToEnd(survey(model, { eccentricity: true }));
    expect(plain(found)).toEqual(plain(listed(model)));
    expect(found.shortest).toBeUndefined();
  },
);

test('FloodSet needs exactly one round with clean crashes', () => {
  const verdict = (rounds: number) => refute(floodset, { n: 6, f: 4, rounds, failures }).kind;
  expect([verdict(0), verdict(1)]).toEqual(['refuted', 'proven']);
});

test('a crash is clean if it reaches all running processes, but not just some of them', () => {
  const run = (text: string) => replay(floodset, x(text), { f: 2, failures });
  expect(run('0111 p0@1 p1@2:p2,p3').kind).toBe('replayed');
  expect(run('0111 p0@1 p1@2:p2')).toMatchObject({
    fault: { code: 'execution.unclean-crash', path: ['crashes', 1], reached: 2, missed: 3 },
  });
});
