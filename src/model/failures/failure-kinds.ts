import type { Crash } from '../../kernel/model/execution.js';
import type { Failures, OmissionKind } from '../../kernel/model/model.js';
import { count } from '../../support/text/count.js';
import type { Adversary, AlgorithmFailures, AlgorithmModel } from './adversary.js';
import {
  BYZANTINE,
  CRASHES,
  CRASHES_IN_SET_AGREEMENT,
  crashesAtMost,
  OMISSIONS,
  OMISSIONS_IN_SET_AGREEMENT,
  withFewCrashes,
} from './bounds.js';
import { cleanCrashes } from './clean-crash.js';
import type { FailureKind } from './failure-kind.js';
import { MESSAGE_LOSS } from './message-loss.js';
import { executionOf, roundOutcomes } from './round-outcomes.js';

/**
 * Every failure model: process failures from mildest to harshest, then network failures. Everything
 * that depends on the failure model uses this table, except the kernel, which has its own
 * definition of a valid execution.
 */
const FAILURE_KINDS: Readonly<Record<Failures, FailureKind>> = {
  'one-per-round': faultyProcesses('crash', [], 1),
  crash: {
    ...faultyProcesses('crash'),
    coq: 'Model',
  },
  'send-omission': {
    ...faultyProcesses('crash or omit to send', ['send']),
    coq: 'Failing SendOmissions',
  },
  'receive-omission': {
    ...faultyProcesses('crash or omit to receive', ['receive']),
    coq: 'Failing ReceiveOmissions',
  },
  'general-omission': {
    ...faultyProcesses('crash or omit to send or receive', ['send', 'receive']),
    coq: 'Failing GeneralOmissions',
  },
  'message-loss': MESSAGE_LOSS,
};

/** The failure models that only apply to algorithms. See `adversary.ts`. */
const ADVERSARIES: Readonly<Record<Adversary, FailureKind>> = {
  'clean-crash': cleanCrashes(faultyProcesses('crash cleanly')),
  byzantine: {
    ...faultyProcesses('be Byzantine', ['send']),
    consensus: BYZANTINE,
    allows: 'a Byzantine process may forge or withhold the messages that it sends',
    budget: (f) => (f === 0 ? 'no Byzantine processes' : `up to ${count(f, 'Byzantine process')}`),
  },
};

/** The names of all failure models of the kernel, from the mildest process failure on. */
export const FAILURES = Object.keys(FAILURE_KINDS) as readonly Failures[];

/** The names of all failure models that an algorithm can be run in. */
export const ALGORITHM_FAILURES = [
  ...FAILURES,
  ...Object.keys(ADVERSARIES),
] as readonly AlgorithmFailures[];

/** What may fail in a model. */
export function failuresOf({
  failures = 'crash',
  adversary,
}: Partial<AlgorithmModel>): FailureKind {
  return adversary ? ADVERSARIES[adversary] : FAILURE_KINDS[failures];
}

/**
 * A failure model with up to f faulty processes, which may crash or have the omissions in `omits`.
 * At most `mostAtOnce` processes become faulty in one round.
 */
function faultyProcesses(
  verb: string,
  omits: readonly OmissionKind[] = [],
  mostAtOnce = Number.POSITIVE_INFINITY,
): FailureKind {
  const mayOmit = omits.length > 0;
  const isLimited = Number.isFinite(mostAtOnce);
  const limit = isLimited ? ` (at most ${mostAtOnce === 1 ? 'one' : mostAtOnce} per round)` : '';
  const may = verb + limit;
  return {
    blamesProcesses: true,
    allows: `a faulty process may only ${may}`,
    rangeOfF: (n) => `with n=${count(n, 'process')}, f must be between 0 and ${n}`,
    omits,
    lossOf: (isSenderFaulty, isReceiverFaulty) =>
      omits.find((kind) => (kind === 'send' ? isSenderFaulty : isReceiverFaulty)),
    mostLost: ({ n }) => n * (n - 1),
    mostAtOnce,
    condition: (f) =>
      f > 0
        ? `up to ${count(f, 'process')} may ${may}`
        : `no process ${mayOmit ? 'is faulty' : 'crashes'}`,
    budget: (f) => {
      if (f === 0) return mayOmit ? 'no faulty processes' : 'no crashes';
      if (mayOmit) return `up to ${count(f, 'faulty process')} (${omits.join(' and ')} omissions)`;
      return `up to ${count(f, 'crash')}${limit}`;
    },
    consensus: mayOmit ? OMISSIONS : CRASHES,
    setAgreement: mayOmit
      ? OMISSIONS_IN_SET_AGREEMENT
      : withFewCrashes(CRASHES_IN_SET_AGREEMENT, mostAtOnce),
    construction: isLimited ? 'one-per-round' : 'crashes',
    // The short chain uses all f crashes, even if there are more crashes than rounds.
    unbuilt: (strategy, { f, rounds }) =>
      strategy === 'short' && rounds > 0 && f > mostAtOnce
        ? 'the short chain needs several crashes in the same round, but ' +
          `in this model ${crashesAtMost(mostAtOnce)} in each round`
        : undefined,
    ways: (situation) => roundOutcomes(omits, mostAtOnce, situation),
    execution: (history) => executionOf(omits, history),
    mostFailing: ({ f }) => f,
    allowed: (execution) =>
      isLimited
        ? { ...execution, crashes: firstOfEachRound(execution.crashes, mostAtOnce) }
        : execution,
  };
}

function firstOfEachRound(crashes: readonly Crash[], maxPerRound: number): readonly Crash[] {
  const isBefore = (crash: Crash, i: number): boolean =>
    crashes.slice(0, i).filter(({ round }) => round === crash.round).length < maxPerRound;
  return crashes.filter(isBefore);
}
