import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Checker } from '../../src/kernel/chain/checker.js';
import { forcedValue } from '../../src/kernel/chain/problem.js';
import type { Execution } from '../../src/kernel/model/execution.js';
import { type Model, modelFault, VALIDITIES } from '../../src/kernel/model/model.js';
import { FAILURES } from '../../src/model/failures/failure-kinds.js';
import { requiredValue } from '../../src/model/problem/problem.js';
import { type Step, stepsFrom } from '../../src/similarity/chain/chain.js';
import { searchShortest } from '../../src/similarity/problem-search/search.js';
import { runToEnd } from '../../src/support/work.js';
import { adversaryOf } from '../../src/topics/algorithms/engine/adversary/adversaries.js';
import { draws, law } from '../law.js';
import { x } from '../notation.js';

/** An execution with its views written out in full, round by round. */
function spelledOut({ rounds, problem }: Model, { inputs, crashes, omissions = [] }: Execution) {
  const faults = [...crashes, ...omissions.filter(({ kind }) => kind !== 'network')];
  const faulty = new Set(faults.map(({ process }) => process));
  const isLost = (from: number, to: number, round: number) =>
    crashes.some((it) => it.process === from && it.round === round && !it.reaches.includes(to)) ||
    omissions.some(({ process, kind, peers, round: its }) => {
      const [own, peer] = kind === 'receive' ? [to, from] : [from, to];
      return its === round && process === own && peers.includes(peer);
    });
  const views: (string | undefined)[][] = [inputs.map((input, p) => `${p}=${input}`)];
  for (let round = 1; round <= rounds; round++) {
    const before = views[round - 1]!;
    const isGone = (p: number) => crashes.some((it) => it.process === p && it.round <= round);
    const heard = (to: number) =>
      before.map((view, from) => (from !== to && isLost(from, to, round) ? '' : view));
    views.push(inputs.map((_, p) => (isGone(p) ? undefined : `${p}(${heard(p)})`)));
  }
  const hasFailure = crashes.length + omissions.length > 0;
  const broadcast = faulty.has(0) ? undefined : inputs[0];
  const forced = requiredValue(problem!.validity, { inputs, hasFailure, broadcast });
  const deadline = Math.min(rounds, problem!.deadline?.[faulty.size] ?? rounds);
  return { faulty, views, forced, deadline };
}

function isProof(model: Model, steps: readonly Step[]): boolean {
  const all = steps.map(({ execution }) => spelledOut(model, execution));
  const carries = (p: number, a: (typeof all)[0], b: (typeof all)[0]) =>
    !a.faulty.has(p) &&
    (model.problem!.uniform || !b.faulty.has(p)) &&
    a.views[a.deadline]![p] === b.views[a.deadline]![p];
  const isLinked = all.slice(1).every((b, i) => {
    const { witness } = steps[i + 1]!;
    const named = witness === undefined ? [...Array(model.n).keys()] : [witness];
    return named.some((p) => carries(p, all[i]!, b) || carries(p, b, all[i]!));
  });
  return isLinked && [all[0]!.forced, all.at(-1)!.forced].sort().join() === '0,1';
}

function isAccepted(model: Model, steps: readonly Step[]): boolean {
  const checker = new Checker(model, 'bound');
  for (const [i, { execution, witness }] of steps.entries())
    checker.push(execution, i === 0 ? undefined : witness);
  return checker.verdict().kind === 'accepted';
}

const problems = fc.record(
  {
    validity: fc.constantFrom(...VALIDITIES),
    uniform: fc.boolean(),
    deadline: fc.constantFrom([0], [1], [1, 1], [1, 2], [2, 2]),
  },
  { requiredKeys: ['validity'] },
);

const models = fc
  .record({
    n: fc.constant(3),
    f: fc.integer({ min: 1, max: 2 }),
    rounds: fc.integer({ min: 1, max: 2 }),
    failures: fc.constantFrom(...FAILURES),
    problem: problems,
  })
  .filter(
    (model) => !modelFault(model) && (model.f === 1 || model.failures !== 'general-omission'),
  );

const mutations = fc.array(fc.tuple(fc.nat(5), fc.nat(), fc.nat()), {
  minLength: 30,
  maxLength: 30,
});

law([models, problems, mutations], { numRuns: draws(200) })(
  'the kernel agrees with a naive checker on mutated chains, and on chains for another problem',
  (model, otherProblem, changes) => {
    const found = runToEnd(searchShortest(model, 1e6));
    fc.pre(found.kind === 'chain');
    const steps = [...stepsFrom(found.chain)];
    expect([isAccepted(model, steps), isProof(model, steps)]).toEqual([true, true]);
    const executions = [...adversaryOf(model).all!.list()];
    const other = { ...model, problem: otherProblem };
    if (!modelFault(other)) expect(isAccepted(other, steps)).toBe(isProof(other, steps));
    for (const [kind, place, pick] of changes) {
      const i = place % steps.length;
      const { execution, witness } = steps[i]!;
      const inputs = execution.inputs.with(pick % 3, 1 - execution.inputs[pick % 3]!);
      const random = executions[pick % executions.length]!;
      const mutated = [
        steps.toSpliced(i, 1),
        steps.with(i, { execution, witness: pick % 3 }),
        steps.with(i, { execution: { ...execution, inputs }, witness }),
        steps.with(i, { execution: { ...random, inputs: execution.inputs }, witness: undefined }),
        steps.toReversed().map((step) => ({ ...step, witness: undefined })),
        steps.slice(0, i + 1),
      ][kind]!;
      expect(isAccepted(model, mutated)).toBe(isProof(model, mutated));
    }
  },
);

law([models], { numRuns: draws(100) })(
  'the kernel and refute agree on which decision validity forces',
  (model) => {
    const oneRound = { ...model, rounds: 1 };
    for (const execution of adversaryOf(oneRound).all!.list())
      expect(forcedValue(oneRound, execution)).toBe(spelledOut(oneRound, execution).forced);
  },
);

test('a process that crashes in the round by which it must decide cannot be a witness', () => {
  const problem = { validity: 'proposed', uniform: true, deadline: [1] } as const;
  const faultOf = (second: string) => {
    const checker = new Checker({ n: 3, f: 2, rounds: 3, problem });
    checker.push(x('000'));
    return checker.push(x(second), 1)?.fault.code;
  };
  expect(faultOf('000 p0@1:p1 p1@2')).toBeUndefined();
  expect(faultOf('000 p1@1:p0,p2')).toBe('link.witness-faulty');
});

test.each([
  [{ problem: { validity: 'strong' } }, 'validity'],
  [{ values: 3, problem: { validity: 'commit' } }, 'values'],
  [{ f: 3, problem: { validity: 'commit' } }, 'f'],
  [{ problem: { validity: 'weak', deadline: [2, 1] } }, 'deadline'],
  [{ problem: { validity: 'weak', deadline: [0.5] } }, 'deadline'],
  [{ failures: 'message-loss', problem: { validity: 'weak', deadline: [1] } }, 'failures'],
])('a model with the settings %j is rejected for its field %s', (fields, key) => {
  const model = { n: 3, f: 1, rounds: 1, ...fields } as Model;
  expect(modelFault(model)).toMatchObject({ code: 'model.problem', path: [key] });
});

test.each(FAILURES)('a problem without a deadline is valid with %s failures', (failures) => {
  const problem = { validity: 'commit' } as const;
  expect(modelFault({ n: 3, f: 1, rounds: 1, failures, problem })).toBeUndefined();
});

test.each(FAILURES)(
  'with %s failures, a problem allows f=n only if f counts messages',
  (failures) => {
    const fault = modelFault({ n: 3, f: 3, rounds: 1, failures, problem: { validity: 'commit' } });
    expect(fault?.path).toEqual(failures === 'message-loss' ? undefined : ['f']);
  },
);

test('a lower-bound chain is rejected at once if validity forces no decision at its start', () => {
  const checker = new Checker({ n: 3, f: 1, rounds: 1, problem: { validity: 'weak' } }, 'bound');
  expect(checker.push(x('010'))?.fault.code).toBe('claim.start');
});

test('a chain from all-1 to all-0 proves the bound only if it names a validity condition', () => {
  const verdictIn = (model: Model) => {
    const checker = new Checker(model);
    for (const inputs of ['11', '01', '00']) checker.push(x(inputs));
    return checker.verdict();
  };
  const model = { n: 2, f: 0, rounds: 0 };
  expect(verdictIn(model)).toMatchObject({ claim: 'similar' });
  expect(verdictIn({ ...model, problem: { validity: 'weak' } })).toMatchObject({ claim: 'bound' });
});

test('changing a problem after creating the checker does not change the verdict', () => {
  const problem = { validity: 'weak' as const, uniform: true, deadline: [1] };
  const model = { n: 3, f: 1, rounds: 2, problem };
  const original = structuredClone(model);
  const checker = new Checker(model);
  checker.push(x('000'));
  problem.uniform = false;
  problem.deadline[0] = 2;
  expect(checker.verdict()).toMatchObject({ model: original });
});
