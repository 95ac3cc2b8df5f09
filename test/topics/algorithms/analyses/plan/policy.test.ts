import { describe, expect, test } from 'vitest';
import { modelWith } from '../../../../../src/topics/algorithms/algorithm/setting-model.js';
import { nextStage } from '../../../../../src/topics/algorithms/analyses/plan/policy.js';
import type { Request } from '../../../../../src/topics/algorithms/analyses/plan/request.js';
import { verdictOf } from '../../../../../src/topics/algorithms/analyses/plan/verdict.js';
import type {
  LoadedAlgorithm,
  Stage,
  StageAttempt,
  StageResult,
} from '../../../../../src/topics/algorithms/analyses/stages/stage.js';
import { DEFAULT_LIMITS } from '../../../../../src/topics/algorithms/engine/search/extent.js';

const problem = { properties: ['agreement'], agreement: 1, validity: 'proposed' } as const;
const extent = { kind: 'merged', states: 1, transitions: 1, isAnonymous: false } as const;
const execution = { inputs: [0, 1, 1, 1], crashes: [] };
const counterexample = {
  execution,
  decisions: [],
  violation: { property: 'termination', process: 0 },
};
const menus = { exceedOwn: true, leastGrowth: 2 };

const edits = {
  byKind: { replaced: 0, added: 0, longer: 0, damaged: 0 },
  isAll: true,
  leastWork: 2,
};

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
  if (stage.kind === 'random' && stage.isEdited) return 'edited';
  if (stage.kind !== 'merged') return stage.kind;
  const { sources, maxGrowth, batch, isDamaged, skipsExceptions } = stage.forgeries ?? {};
  if (sources === undefined) return stage.tables;
  if (isDamaged) return 'much-damage';
  const name = batch?.kind ?? (maxGrowth! > 1 ? 'mixed' : sources);
  return name + (batch?.sampleWork ? '-sampled' : '') + (skipsExceptions ? '-skipping' : '');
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
    if (stage.kind !== 'merged' || !stage.forgeries) return results[stage.kind] ?? PASSED;
    const forge = stage.forgeries.sources === 'own' ? 'own' : (request.forge ?? 'well-formed');
    const forgeries = { forge, leftOut: stage.leftOut };
    return { ...PASSED, forgeries, ...(nameOf(stage).startsWith('whole') && { edits }) };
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
    [
      'a proof needs a search and a cross-check that runs the algorithm directly',
      {},
      'random symmetric plain-runs summary: proven',
    ],
    [
      'a counterexample on the chain ends the search',
      { chain: [VIOLATED] },
      'counterexample: refuted',
    ],
    [
      'the search restarts without symmetry reduction if that does not apply',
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
    [
      'an exception in a random execution is confirmed before it is reported',
      { random: [THREW] },
      'random fault: faulty',
    ],
    [
      'executions that cannot be merged are run one by one',
      { symmetric: [UNFIT], states: [UNFIT] },
      'random symmetric states each plain-runs summary: proven',
    ],
    [
      'there is no verdict if executions can be neither merged nor listed',
      { symmetric: [UNFIT], states: [UNFIT], each: [UNFIT] },
      'random symmetric states each random: faulty',
    ],
    [
      'the search resumes after an optimisation that does not pay off',
      { symmetric: [UNFIT], states: [{ ...UNFIT, suggests: 'histories' }], histories: [UNFIT] },
      'random symmetric states histories states plain-runs summary: proven',
    ],
    [
      'the search restarts if a state field that it dropped as unused is read',
      {
        symmetric: [UNFIT],
        states: [{ ...UNFIT, suggests: 'pruned' }],
        pruned: [{ ...UNFIT, suggests: 'pruned' }],
      },
      'random symmetric states pruned pruned plain-runs summary: proven',
    ],
    [
      'a search is discarded if running the algorithm directly contradicts it',
      { 'plain-runs': [DIFFERS], each: [{ kind: 'limit', extent: { kind: 'each' } }] },
      'random symmetric plain-runs separate chain each summary: not-found',
    ],
    [
      'there is no verdict if running the algorithm directly contradicts two searches',
      { 'plain-runs': [DIFFERS, DIFFERS] },
      'random symmetric plain-runs separate chain each plain-runs: faulty',
    ],
    [
      'a module variable that changes gets a separate value for each process',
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
  ])('refute’s search strategy: %s', (_, script, expected) => {
    expect(planned(script).line).toBe(`watched chain ${expected}`);
  });

  test('if there are few executions, each is run once instead of sampling at random', () => {
    expect(planned({ symmetric: [LIMIT] }, {}, { executions: 152n }).line).toBe(
      'watched chain each symmetric random summary: not-found',
    );
  });

  test('a proof needs an execution that satisfies each "sometimes" check', () => {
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

  const withEdits = (byKind: object, more = {}) => [
    {
      ...PASSED,
      forgeries: { forge: 'well-formed' },
      edits: { ...edits, byKind: { ...edits.byKind, ...byKind } },
      ...more,
    },
  ];
  const EXAMPLE = { ...VIOLATED, example: 'it violates agreement' };

  test.each<[string, Record<string, object[]>, string, string[]]>([
    [
      'if no message can be edited, real messages are forged first, then combinations of them',
      {},
      'whole mixed',
      [],
    ],
    [
      'a proof stands even if combinations of real messages are too many to search',
      { mixed: [LIMIT] },
      'whole mixed',
      [],
    ],
    [
      'edited messages are tried first, then combinations of messages, then random attacks',
      { whole: withEdits({ replaced: 9, added: 9 }) },
      'whole replaced added-skipping mixed edited',
      [],
    ],
    [
      'a proof is conditional if the search of edited messages reaches its limit',
      { whole: withEdits({ replaced: 9, added: 9 }), replaced: [LIMIT] },
      'whole replaced replaced-sampled added-sampled-skipping mixed edited',
      ['whole-messages'],
    ],
    [
      'only a sample of contexts is tried if all of them would take too long',
      { whole: withEdits({}, { edits: { ...edits, byKind: { replaced: 9 }, leastWork: 1e9 } }) },
      'whole replaced-sampled mixed edited',
      ['whole-messages'],
    ],
    [
      'a proof is conditional if there are too many edited messages to list',
      { whole: withEdits({}, { edits: { ...edits, isAll: false } }) },
      'whole mixed',
      ['whole-messages'],
    ],
    [
      'a violation that needs an overlong forged list only makes the proof conditional',
      { whole: withEdits({ longer: 9 }), 'longer-skipping': [EXAMPLE] },
      'whole longer-skipping mixed edited',
      ['vector-length'],
    ],
    [
      'a proof is conditional if a forged message cannot be built',
      { mixed: [{ ...withEdits({})[0], unbuildable: '[0]' }] },
      'whole mixed',
      ['unbuildable'],
    ],
    [
      'if all messages are too many to search, the sender’s own give a conditional proof',
      { whole: [LIMIT] },
      'whole own random edited',
      ['own-messages'],
    ],
    [
      'an exception that the sender’s own messages cannot cause only makes the proof conditional',
      { whole: [THREW] },
      'whole own whole-skipping mixed-skipping',
      ['exception'],
    ],
    [
      'an exception from an edited message is an assumption even if the next search is cut short',
      { whole: withEdits({ replaced: 9 }), replaced: [THREW], 'mixed-skipping': [LIMIT] },
      'whole replaced replaced-skipping mixed-skipping edited',
      ['exception'],
    ],
  ])('the verdict is "proven": %s', (_, script, stages, kinds) => {
    const { line, verdict } = planned(script, BYZANTINE);
    expect(line).toBe(`watched chain random ${stages} plain-runs summary: proven`);
    expect(verdict).toMatchObject({ assumptions: kinds.map((kind) => ({ kind })) });
  });

  test.each<[string, Record<string, object[]>, Partial<Request>, string]>([
    [
      'there is no proof if even the sender’s own messages are too many to search',
      { whole: [LIMIT], own: [LIMIT] },
      {},
      'whole own random edited summary: not-found',
    ],
    [
      'an exception that the sender’s own messages cause is an error in the algorithm',
      { whole: [THREW], own: [THREW] },
      {},
      'whole own fault: faulty',
    ],
    [
      'an overlong forged list refutes the algorithm if malformed messages are requested',
      { whole: withEdits({ longer: 9 }), longer: [EXAMPLE] },
      { forge: 'malformed' },
      'whole longer counterexample: refuted',
    ],
    [
      'a search with signatures starts again after a false alarm',
      { whole: [UNFIT] },
      { signatures: true },
      'whole whole mixed plain-runs summary: proven',
    ],
  ])('refute’s search strategy: %s', (_, script, request, expected) => {
    expect(planned(script, { ...BYZANTINE, ...request }).line).toBe(
      `watched chain random ${expected}`,
    );
  });

  test('edits that were only sampled never count as searched', () => {
    const script = {
      whole: withEdits({ replaced: 50, added: 950 }),
      'added-skipping': [LIMIT],
      'added-sampled-skipping': [{ ...PASSED, sampledEdits: 950 }],
    };
    expect(planned(script, BYZANTINE).verdict).toMatchObject({
      forgeries: { edits: { searched: 50, sampled: 950, total: 1000 } },
      assumptions: [{ kind: 'whole-messages', detail: 'all 1,000 edits' }],
    });
  });

  test('an exhaustive search without a limit tries every context, however long it takes', () => {
    const whole = withEdits({}, { edits: { ...edits, byKind: { replaced: 9 }, leastWork: 1e15 } });
    const { line } = planned({ whole }, { ...BYZANTINE, method: { kind: 'exhaustive' } });
    expect(line).toContain('whole replaced mixed');
  });

  test('the impossibility proof comes first if n ≤ 3f', () => {
    expect(planned({ impossibility: [VIOLATED] }, { ...BYZANTINE, n: 3 }).line).toBe(
      'watched impossibility counterexample: refuted',
    );
  });
});
