import type { AlgorithmModel } from '../../../../model/failures/adversary.js';
import { formatExecution } from '../../../../model/notation/notation.js';
import { DEFAULT_NAMES } from '../../../../support/text/names.js';
import { diagnose } from '../../algorithm/diagnose.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { type Counterexample, nameOfProperty } from '../../algorithm/property.js';
import { type RunSetting, settingOf } from '../../algorithm/setting.js';
import { explainRefutation, explainViolation } from '../../analyses/explanation.js';
import type { Judgement, NotFound, Refuted } from '../../analyses/plan/refutation.js';
import type { Replayed } from '../../analyses/replay.js';
import type { MalformedAttack, Trials } from '../../analyses/stages/follow-up-results.js';
import type { ProvenOverview } from '../../analyses/stages/overview.js';
import type { HexagonRun } from '../../engine/adversary/byzantine/hexagon.js';
import type { TracedMessage, TracedRound } from '../../engine/runtime/simulator/trace.js';
import type { SearchStop } from '../../engine/search/extent.js';
import type { ForgeryScope } from '../../engine/search/forgeries/scope.js';
import { REFUTATION, RUN_RESULT } from '../../json-headers.js';
import { assumptionsData } from './assumptions.js';
import { describeByzantineSends } from './byzantine-sends.js';
import { boundDescription, earlyDecisionBound } from './coverage.js';
import { scopeOf } from './judgement.js';

/*
 * Builds the `sameview/refutation` and `sameview/run-result` documents. Executions are written in
 * execution notation, and every count of executions, links or states is a string, however small.
 *
 * Some field names need explaining: `again` is the command that reproduces a result, `told`
 * describes what Byzantine processes sent, and `forgeries` says which of their messages were tried.
 * `tipping` is the link of the chain at which the decision changes.
 */

/** @param reproduceCommand returns the command that reproduces a counterexample */
export function judgementData(
  judgement: Judgement,
  asked: RunSetting,
  notes: readonly string[],
  reproduceCommand: (refuted: Refuted) => string,
  reproduceMalformed?: string,
): object {
  const { kind: verdict, algorithm, model, problem } = judgement;
  const setting = settingOf(asked, { ...judgement, coin: asked.coin });
  const leadingFields = {
    ...REFUTATION,
    verdict,
    algorithm,
    model: modelData(model),
    problem,
    setting,
    tested: judgement.tested,
    assumptions: assumptionsData(judgement.assumptions),
    difference: differenceData(judgement),
    notes,
  };
  if (judgement.kind === 'refuted')
    return { ...leadingFields, ...refutedData(judgement, reproduceCommand) };
  const { executions } = judgement;
  const sometimes = judgement.sometimes?.map((it) =>
    it.status === 'reached' ? { ...it, execution: formatExecution(it.execution) } : it,
  );
  const searched = {
    ...leadingFields,
    executions,
    sometimes,
    forgeries: judgement.forgeries && forgeriesData(judgement.forgeries),
  };
  if (judgement.kind === 'not-found')
    return {
      ...searched,
      coverage: coverageData(judgement.looked),
      coins: judgement.coins,
      provable: judgement.provable,
    };
  const lastDecisions = judgement.lastDecisions?.map((round, faulty) => ({
    faulty,
    round,
    bound: boundDescription(judgement) && earlyDecisionBound(faulty, model),
  }));
  return {
    ...searched,
    coverage: coverageData(judgement.coverage),
    mostMessages: judgement.coverage.mostMessages,
    lastDecisions,
    scope: scopeOf(judgement),
    plainRuns: judgement.plainRuns && {
      ...judgement.plainRuns,
      executions: String(judgement.plainRuns.executions),
    },
    malformed: judgement.malformed && {
      ...malformedData(judgement.malformed),
      again: reproduceMalformed,
    },
    ...(judgement.overview && overviewData(judgement.overview)),
  };
}

/** `failures` is the name that the user chose, even if the kernel does not know it. */
export function modelData(full: AlgorithmModel): object {
  // The other fields of an algorithm's model are part of the setting.
  const {
    adversary,
    customProperty: _,
    isBroadcast: _broadcast,
    valueNames: _names,
    keepsNames: _keeps,
    reading: _reading,
    statedProblem: _problem,
    forge: _forge,
    signatures: _signatures,
    ...model
  } = full;
  return adversary ? { ...model, failures: adversary } : model;
}

function differenceData({ sideEffects }: Judgement): object | undefined {
  const difference = sideEffects?.discarded?.difference;
  return difference && { ...difference, execution: formatExecution(difference.execution) };
}

function forgeriesData({ leftOut, ...scope }: ForgeryScope): object {
  if (leftOut === undefined) return scope;
  const { execution, call, error } = leftOut;
  return { ...scope, leftOut: { execution: formatExecution(execution), ...call, error } };
}

function malformedData(attack: MalformedAttack): object {
  if ('counterexample' in attack) return counterexampleData(attack.counterexample);
  const { fault } = attack;
  return { execution: formatExecution(fault.execution), explanation: diagnose(fault).message };
}

function overviewData({ example, decisionRounds: rounds }: ProvenOverview): object {
  return {
    example: outcomeData(example),
    decisionRounds: rounds && {
      ...rounds,
      executions: String(rounds.executions),
      byRound: rounds.byRound.map(String),
    },
  };
}

export function replayData(replayed: Replayed, notes: readonly string[]): object {
  const { algorithm, model, problem, outcome, violations, trace } = replayed;
  const verdict = violations.length === 0 ? 'holds' : 'violated';
  return {
    ...RUN_RESULT,
    verdict,
    algorithm,
    model: modelData(model),
    problem,
    notes,
    ...outcomeData(outcome),
    violations: violations.map((violation) => violationData({ ...outcome, violation })),
    told: byzantineSendsData(outcome, replayed.sent),
    messages: replayed.messages,
    causes: replayed.causes,
    trace: trace?.map(roundData),
    coin: replayed.coin,
    trials: replayed.trials && trialsData(replayed.trials),
  };
}

function refutedData(refuted: Refuted, reproduceCommand: (refuted: Refuted) => string): object {
  const { algorithm, found, runs, counterexample, shrunk, smallest, coin, trials } = refuted;
  const tipping = found.method === 'proof' ? found.tipping : undefined;
  return {
    property: nameOfProperty(counterexample.violation),
    explanation: explainRefutation(refuted),
    found: {
      method: found.method,
      runs: String(runs),
      coverage: foundAfter(found),
      hexagon: found.method === 'proof' ? found.hexagon && hexagonData(found.hexagon) : undefined,
    },
    tipping: tipping && {
      ...tipping,
      before: outcomeData(tipping.before),
      after: outcomeData(tipping.after),
    },
    counterexample: violatingOutcomeData(counterexample),
    shrunk: {
      ...violatingOutcomeData(shrunk.counterexample),
      runs: String(shrunk.runs),
      minimal: shrunk.minimal,
    },
    told: byzantineSendsData(shrunk.counterexample, refuted.sent),
    causes: refuted.causes,
    trace: refuted.trace?.map(roundData),
    unsettled: refuted.unsettled,
    again: reproduceCommand(refuted),
    coin,
    trials: trials && {
      ...trialsData(trials),
      along: trials.along.map(String),
      worst: {
        index: String(trials.worst.index),
        execution: formatExecution(trials.worst.execution),
      },
    },
    // A string means that no smaller n or f was asked for, or that none was found.
    smallest:
      typeof smallest === 'string'
        ? undefined
        : {
            algorithm,
            model: modelData(smallest.model),
            ...refutedData(smallest, reproduceCommand),
          },
  };
}

function byzantineSendsData(
  { execution }: Outcome,
  sent: Refuted['sent'],
): readonly string[] | undefined {
  const byzantineSends = describeByzantineSends(execution, sent, DEFAULT_NAMES);
  return byzantineSends.length === 0 ? undefined : byzantineSends;
}

function hexagonData({ windows, violated }: HexagonRun): object {
  const listed = windows.map((it) => ({ ...it, decisions: it.decisions.map((d) => d ?? null) }));
  return { windows: listed, violated };
}

function trialsData({ count, seed, failures }: Trials): object {
  return { count: String(count), seed, failures: String(failures) };
}

function foundAfter(found: Refuted['found']): object | undefined {
  if (found.method === 'proof') return undefined;
  return coverageData(found.method === 'random' ? { ...found, kind: 'random' } : found.coverage);
}

/** How much was searched: `merged` states, `each` execution in turn, or `random` executions. */
function coverageData(coverage: NotFound['looked']): object {
  switch (coverage.kind) {
    case 'merged': {
      const { kind, states, transitions, stop } = coverage;
      return {
        kind,
        states: String(states),
        transitions: String(transitions),
        stop: stop && stopData(stop),
      };
    }
    case 'each':
      return { kind: 'each', executions: String(coverage.executions), because: coverage.because };
    case 'random': {
      const { kind, tried, seed } = coverage;
      return { kind, executions: String(tried), seed };
    }
  }
}

function stopData({ round, statesByRound, factor, asymmetry }: SearchStop): object {
  return { round, statesByRound: statesByRound.map(String), factor, asymmetry };
}

/** A counterexample for a result that has no explanation of its own. */
export function counterexampleData(counterexample: Counterexample): object {
  return { ...violatingOutcomeData(counterexample), explanation: explainViolation(counterexample) };
}

function violatingOutcomeData(counterexample: Counterexample): object {
  return { ...outcomeData(counterexample), violation: violationData(counterexample) };
}

function violationData(counterexample: Counterexample): object {
  return { ...counterexample.violation, explanation: explainViolation(counterexample) };
}

/** The decision is null for a process that does not decide. */
export function outcomeData({ execution, decisions }: Outcome): object {
  return { execution: formatExecution(execution), decisions: decisions.map((it) => it ?? null) };
}

/** JSON has the finished texts, and not their phrases. */
function roundData({ round, steps }: TracedRound): TracedRound {
  const messageData = ({ shownPhrase: _, ...message }: TracedMessage) => message;
  return {
    round,
    steps: steps.map(({ statePhrase: _, ...step }) => ({
      ...step,
      sends: step.sends.map(messageData),
      receives: step.receives.map(messageData),
    })),
  };
}
