import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Checker } from '../../../src/kernel/chain/checker.js';
import type { Rejected } from '../../../src/kernel/chain/verdict.js';
import type { Model } from '../../../src/kernel/model/model.js';
import { stepsFrom } from '../../../src/similarity/chain/chain.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { anyVariant, randomWalks, smallVariant } from '../../arbitraries.js';
import { draws, law } from '../../law.js';
import { x } from '../../notation.js';
import { judge, type Step } from '../../oracle/judge.js';
import { check, isTrue } from './judged.js';
import { aMutation, mutate } from './mutation.js';

const CLAIMS = [undefined, 'bound', 'similar'] as const;

/**
 * Valid chains, one of each size; the faults left over in (4,3,1) leave room for a crash too many.
 */
const VALID: readonly (readonly [Model, readonly Step[]])[] = [
  { n: 2, f: 1, rounds: 0 },
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 1, rounds: 1 },
  { n: 4, f: 3, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
].map((model) => [model, [...stepsFrom(textbook(model))]] as const);

describe.each(CLAIMS)('the chain checker, in the mode --claim %s,', (claim) => {
  law([fc.constantFrom(...VALID), fc.array(aMutation, { minLength: 1, maxLength: 2 })], {
    numRuns: draws(1500),
  })(
    'agrees with the reference checker, including the error position, on a valid chain ' +
      'with one or two mutations',
    ([model, steps], mutations) => {
      const mutant = mutations.reduce(
        (chain, mutation) => (chain.length === 0 ? chain : mutate(model, chain, mutation)),
        steps,
      );
      expect(check(model, mutant, claim)).toSatisfy((verdict) =>
        isTrue(verdict, judge(model, mutant, claim)),
      );
    },
  );

  law([fc.oneof(randomWalks(smallVariant), randomWalks(anyVariant))], { numRuns: draws(400) })(
    'agrees with the reference checker on random chains that make one change per link',
    ({ model, steps }) => {
      expect(check(model, steps, claim)).toSatisfy((verdict) =>
        isTrue(verdict, judge(model, steps, claim)),
      );
    },
  );
});

const someWalk = fc.oneof(
  fc.constantFrom(...VALID).map(([model, steps]) => ({ model, steps })),
  randomWalks(smallVariant),
  randomWalks(anyVariant),
);

law([someWalk, fc.array(aMutation, { maxLength: 1 })], { numRuns: draws(400) })(
  'the checker’s result for each link does not depend on earlier links: it matches a fresh ' +
    'checker’s result on a copy of that link',
  ({ model, steps }, mutations) => {
    const walk = mutations.reduce((chain, mutation) => mutate(model, chain, mutation), steps);
    fc.pre(walk.length > 1 && walk[0]?.witness === undefined);
    const links = walk
      .slice(1)
      .map((step, i) =>
        check(model, structuredClone([{ ...walk[i]!, witness: undefined }, step]), 'similar'),
      );
    const first = links.findIndex(({ kind }) => kind === 'rejected');
    const rejected = links[first] as Rejected | undefined;
    const said = rejected
      ? { ...rejected, index: first + rejected.index }
      : { kind: 'accepted', links: links.length };
    expect(check(model, walk, 'similar')).toMatchObject(said);
  },
);

test.each(VALID)(
  'the textbook chain with $n processes, $f failures and $rounds rounds proves the bound',
  (model, steps) => {
    const [start, end] = [steps[0]!.execution, steps.at(-1)!.execution];
    const accepted = {
      kind: 'accepted',
      claim: 'bound',
      model,
      links: steps.length - 1,
      start,
      end,
    };
    expect(check(model, steps)).toEqual(accepted);
    expect(check(model, steps, 'similar')).toEqual({ ...accepted, claim: 'similar' });
    const silent = steps.map(({ execution }) => ({ execution, witness: undefined }));
    expect(check(model, silent, 'bound')).toEqual(accepted);
  },
);

const model = { n: 3, f: 1, rounds: 1 };

test('by default, a chain that stops short of all-1 inputs is accepted but proves no bound', () => {
  const [start, end] = [x('000'), x('000 p0@1-p2')];
  expect(check(model, [link('000'), link('000 p0@1-p2')])).toEqual({
    kind: 'accepted',
    claim: 'similar',
    model,
    links: 1,
    start,
    end,
  });
});

test('a one-execution chain is rejected as a lower-bound proof because of where it ends', () => {
  expect(check(model, [link('000')], 'bound')).toEqual({
    kind: 'rejected',
    fault: { code: 'claim.end', path: [] },
    index: 0,
    before: undefined,
    execution: x('000'),
  });
});

test('a one-execution chain is accepted with zero links and the same start and end', () => {
  const start = x('010');
  expect(check(model, [link('010')])).toEqual({
    kind: 'accepted',
    claim: 'similar',
    model,
    links: 0,
    start,
    end: start,
  });
});

test('the first rejection is final and reports both executions of the invalid link', () => {
  const checker = new Checker(model);
  const [before, execution] = [x('000'), x('111')];
  checker.push(before);
  expect(checker.count).toBe(1);
  const rejected = checker.push(execution);
  expect(rejected).toMatchObject({
    kind: 'rejected',
    fault: { code: 'link.no-witness', path: [] },
    index: 1,
    before,
    execution,
  });
  expect(checker.push(before)).toBe(rejected);
  expect(checker.verdict()).toBe(rejected);
  expect(checker.count).toBe(1);
});

test('calling verdict() has no side effects, so more executions can be pushed', () => {
  const checker = new Checker(model, 'bound');
  expect(checker.verdict()).toMatchObject({ kind: 'rejected', fault: { code: 'chain.empty' } });
  for (const { execution, witness } of stepsFrom(textbook(model))) {
    expect(checker.push(execution, witness)).toBeUndefined();
    checker.verdict();
  }
  expect(checker.verdict()).toMatchObject({ kind: 'accepted', claim: 'bound', links: 15 });
});

test('a process that crashes twice is rejected even if the crash object is reused', () => {
  const crash = { process: 0, round: 1, reaches: [1] };
  const steps = [[crash], [crash], [crash, crash]].map((crashes) => ({
    execution: { inputs: x('000').inputs, crashes },
    witness: undefined,
  }));
  expect(check({ n: 3, f: 2, rounds: 1 }, steps)).toMatchObject({
    kind: 'rejected',
    index: 2,
    fault: { code: 'execution.crashed-twice' },
  });
});

test('a process that crashed in an earlier execution can be a witness in a later link', () => {
  expect(
    check({ n: 3, f: 1, rounds: 1 }, [
      link('000'),
      link('000 p2@1-'),
      link('000', 1),
      link('000', 2),
    ]),
  ).toMatchObject({ links: 3 });
});

test('the Checker constructor throws on an invalid model', () => {
  expect(() => new Checker({ n: 0, f: 0, rounds: 0 })).toThrow(/model\.processes = 0/);
});

function link(text: string, witness?: number): Step {
  return { execution: x(text), witness };
}
