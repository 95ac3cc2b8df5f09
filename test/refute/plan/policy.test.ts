import { describe, expect, test } from 'vitest';
import { modelWith } from '../../../src/refute/algorithm/judged-model.js';
import { nextStage } from '../../../src/refute/plan/policy.js';
import type { Request } from '../../../src/refute/plan/request.js';
import { verdictOf } from '../../../src/refute/plan/verdict.js';
import { DEFAULT_LIMITS } from '../../../src/refute/search/extent.js';
import type {
  LoadedAlgorithm,
  Stage,
  StageAttempt,
  StageResult,
} from '../../../src/refute/stages/stage.js';

const problem = { properties: ['agreement'], agreement: 1, validity: 'proposed' } as const;
const extent = { kind: 'merged', states: 1, transitions: 1, isAnonymous: false } as const;
const execution = { inputs: [0, 1, 1, 1], crashes: [] };
const counterexample = {
  execution,
  decisions: [],
  violation: { property: 'termination', process: 0 },
};
const menus = { exceedOwn: true, leastGrowth: 2 };

const PASSED = { kind: 'passed', extent, work: 1, menus };
const LIMIT = { ...PASSED, kind: 'limit' };
const UNFIT = { kind: 'unfit', reason: 'it does not suit' };
const VIOLATED = { kind: 'violated', counterexample, found: { method: 'exhaustive' }, runs: 1 };
const call = { function: 'receive', process: 0, round: 1 };
const THREW = { kind: 'faulty', fault: { code: 'algorithm.threw', execution, call, error: 'no' } };
const notComparable = { code: 'algorithm.not-comparable', reason: 'a copy differs' };
const DIFFERS = { kind: 'discarded', mode: 'watched', cause: 'differs', fault: notComparable };
const changed = (canSwap: boolean) => ({
  kind: 'discarded',
  mode: 'watched',
  cause: 'changed',
  variable: 'memo',
  canSwap,
});

function nameOf(stage: Stage): string {
  if (stage.kind === 'load') return stage.mode;
  if (stage.kind !== 'merged') return stage.kind;
  const { sources, mostGrowth, isSparse, isDamaged, skipsExceptions } = stage.forgeries ?? {};
  if (sources === undefined) return stage.tables;
  if (isSparse || isDamaged) return isSparse ? 'sparse' : 'damaged';
  return (mostGrowth! > 1 ? 'mixed' : sources) + (skipsExceptions ? '-skipping' : '');
}

/**
 * Follows the policy without any algorithm. `script` lists the results of the named stages, in
 * order. Any other stage finds nothing.
 */
function planned(
  script: Record<string, object[]>,
  asked: Partial<Request> = {},
  facts: Partial<LoadedAlgorithm> = {},
) {
  const request = { n: 4, f: 1, ...asked };
  const question = {
    request,
    model: modelWith(request, 2 * request.f + 2),
    limits: DEFAULT_LIMITS,
  };
  const attempts: StageAttempt[] = [];
  let effects = {};
  const usual = (stage: Stage): object => {
    if (stage.kind === 'load')
      effects = { ...stage.known, ...(stage.mode === 'shared' && { isShared: true }) };
    const summary = { problem, effects, addsMessages: false };
    const loaded = {
      ...{ name: 'mine', effects, problem, sometimes: [], shortcuts: ['histories', 'pruned'] },
      ...{ isSymmetric: true, isConsensus: true, executions: 912n, ...facts },
    };
    const results: Partial<Record<Stage['kind'], object>> = {
      load: { kind: 'passed', loaded },
      sometimes: { kind: 'passed', loaded: { ...loaded, isSymmetric: false } },
      chain: UNFIT,
      random: { kind: 'limit', extent: { kind: 'random', tried: 1, seed: 1 } },
      suggested: { kind: 'limit', extent: { kind: 'each' } },
      counterexample: { ...VIOLATED, summary, confirmed: { shrunk: { counterexample } } },
      fault: THREW,
      summary: { kind: 'passed', summary },
    };
    return results[stage.kind] ?? PASSED;
  };
  for (let stage = nextStage(question, []); stage; stage = nextStage(question, attempts))
    attempts.push({
      stage,
      result: (script[nameOf(stage)]?.shift() ?? usual(stage)) as StageResult,
    });
  const verdict = verdictOf(question, attempts);
  return {
    verdict,
    line: `${attempts.map(({ stage }) => nameOf(stage)).join(' ')}: ${verdict.kind}`,
  };
}

describe('with crashes', () => {
  test.each<[string, Record<string, object[]>, string]>([
    ['a proof needs a search and plain runs', {}, 'random symmetric plain-runs summary: proven'],
    [
      'a counterexample on the chain ends the search',
      { chain: [VIOLATED] },
      'counterexample: refuted',
    ],
    [
      'the search starts again without symmetry',
      { symmetric: [UNFIT] },
      'random symmetric states plain-runs summary: proven',
    ],
    [
      'a search that reaches its limit is followed by random executions',
      { symmetric: [LIMIT] },
      'random symmetric random summary: not-found',
    ],
    [
      'a random counterexample counts if the search finds no other',
      { random: [VIOLATED], symmetric: [LIMIT] },
      'random symmetric counterexample: refuted',
    ],
    ['an exception is confirmed', { random: [THREW] }, 'random fault: faulty'],
    [
      'executions that cannot be merged are run one by one',
      { symmetric: [UNFIT], states: [UNFIT] },
      'random symmetric states each plain-runs summary: proven',
    ],
    [
      'there is no verdict if they cannot be listed either',
      { symmetric: [UNFIT], states: [UNFIT], each: [UNFIT] },
      'random symmetric states each random: faulty',
    ],
    [
      'the search resumes after a shortcut that does not pay',
      { symmetric: [UNFIT], states: [{ ...UNFIT, suggests: 'histories' }], histories: [UNFIT] },
      'random symmetric states histories states plain-runs summary: proven',
    ],
    [
      'pruning starts again if a field is read after all',
      {
        symmetric: [UNFIT],
        states: [{ ...UNFIT, suggests: 'pruned' }],
        pruned: [{ ...UNFIT, suggests: 'pruned' }],
      },
      'random symmetric states pruned pruned plain-runs summary: proven',
    ],
    [
      'a search that differs from plain runs is discarded',
      { 'plain-runs': [DIFFERS], each: [{ kind: 'limit', extent: { kind: 'each' } }] },
      'random symmetric plain-runs separate chain each summary: not-found',
    ],
    [
      'there is no verdict if plain runs differ twice',
      { 'plain-runs': [DIFFERS, DIFFERS] },
      'random symmetric plain-runs separate chain each plain-runs: faulty',
    ],
    [
      'a variable that changes is swapped',
      { random: [changed(true)] },
      'random watched chain each plain-runs summary: proven',
    ],
    [
      'processes that share a variable get no proof',
      {
        random: [changed(false)],
        separate: [{ kind: 'discarded', mode: 'separate', cause: 'unavailable' }],
      },
      'random separate shared chain each summary: not-found',
    ],
  ])('%s', (_, script, expected) => {
    expect(planned(script).line).toBe(`watched chain ${expected}`);
  });

  test('a few executions are run once each, instead of many random ones', () => {
    expect(planned({ symmetric: [LIMIT] }, {}, { executions: 152n }).line).toBe(
      'watched chain each symmetric random summary: not-found',
    );
  });

  test('a proof needs an execution for each "sometimes"', () => {
    const facts = { sometimes: ['commits'] };
    const drawn = { kind: 'limit' };
    expect(planned({ random: [drawn, VIOLATED] }, {}, facts).verdict.kind).toBe('proven');
    expect(planned({}, {}, facts).verdict).toMatchObject({
      kind: 'not-found',
      isComplete: true,
      sometimes: [{ status: 'never' }],
    });
  });

  test('random executions never give a proof', () => {
    expect(planned({}, { method: { kind: 'random' } }).line).toBe(
      'watched random summary: not-found',
    );
  });
});

describe('with Byzantine failures', () => {
  const BYZANTINE = { failures: 'byzantine' } as const;

  test.each<[string, Record<string, object[]>, Partial<Request>, string]>([
    ['mixtures follow whole messages', {}, {}, 'whole mixed plain-runs summary: proven'],
    [
      'mixtures that are too many leave the proof for whole messages',
      { mixed: [LIMIT] },
      {},
      'whole mixed plain-runs summary: proven',
    ],
    [
      'own messages that pass are no proof',
      { whole: [LIMIT] },
      {},
      'whole own random summary: not-found',
    ],
    [
      'an exception that own messages cause is a fault',
      { whole: [THREW], own: [THREW] },
      {},
      'whole own fault: faulty',
    ],
    [
      'any other exception is left out',
      { whole: [THREW] },
      {},
      'whole own whole-skipping mixed-skipping plain-runs summary: proven',
    ],
    [
      'damaged messages must be finished if they are asked for',
      { damaged: [LIMIT] },
      { forge: 'malformed' },
      'whole mixed damaged random summary: not-found',
    ],
    [
      'a sparse attack that passes is no proof',
      { mixed: [LIMIT] },
      { n: 7, f: 2, signatures: true },
      'sparse mixed random summary: not-found',
    ],
  ])('%s', (_, script, request, expected) => {
    expect(planned(script, { ...BYZANTINE, ...request }).line).toBe(
      `watched chain random ${expected}`,
    );
  });

  test('executions that were left out make a proof conditional', () => {
    const skipping = { ...PASSED, forgeries: { leftOut: THREW.fault } };
    const { verdict } = planned({ whole: [THREW], 'mixed-skipping': [skipping] }, BYZANTINE);
    expect(verdict).toMatchObject({ kind: 'proven', assumptions: [{ kind: 'exception' }] });
  });

  test('the impossibility proof comes first if n ≤ 3f', () => {
    expect(planned({ impossibility: [VIOLATED] }, { ...BYZANTINE, n: 3 }).line).toBe(
      'watched impossibility counterexample: refuted',
    );
  });
});
