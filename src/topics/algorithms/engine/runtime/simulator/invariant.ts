import type { Execution } from '../../../../../kernel/model/execution.js';
import { byzantineOf } from '../../../../../model/failures/adversary.js';
import { upToRound } from '../../../../../model/failures/omissions.js';
import type { Algorithm, AlgorithmCheck, RoundSnapshot } from '../../../algorithm/algorithm.js';
import { AlgorithmFaultError, evaluateProperty } from '../../../algorithm/fault.js';
import {
  type OwnProperty,
  STANDARD_PROPERTIES,
  summaryOf,
  type Violation,
} from '../../../algorithm/property.js';
import { type RemotePredicate, remoteOf, withRemote } from '../../../algorithm/remote-predicate.js';
import { customProperties } from '../../../algorithm/selected-properties.js';
import type { RoundObserver, Simulator } from './simulator.js';

/**
 * The algorithm's checks, with duplicate names numbered. A `checks` field that contains nothing
 * resembling a check is ignored.
 * @throws AlgorithmFaultError if the list mixes checks with other values
 */
export function checksOf(algorithm: Algorithm): readonly AlgorithmCheck[] {
  const { checks } = algorithm;
  if (isHelper(checks) || !looksLikeChecks(checks)) return [];
  const isList = typeof checks === 'object' && !(checks instanceof Set) && !isCheck(checks);
  const all: readonly unknown[] = isList ? Object.values(checks) : [checks];
  const taken = new Set(['all', ...STANDARD_PROPERTIES, ...customProperties(algorithm).keys()]);
  return all.map((check, i) => {
    if (!isCheck(check)) {
      const hint = "write checks: [always('name', ({ states }) => …), sometimes('name', …)]";
      throw new AlgorithmFaultError({
        code: 'algorithm.shape',
        reason: `checks[${i}] is not a check`,
        hint,
      });
    }
    let { name } = check;
    for (let k = 2; taken.has(name); k++) name = `${check.name} ${k}`;
    taken.add(name);
    const holds = (snapshot: RoundSnapshot) => check.holds(snapshot);
    return { kind: check.kind, name, holds: withRemote(holds, remoteOf(check.holds)) };
  });
}

/** An algorithm may have its own method with this name, as in `this.checks(state)`. */
function isHelper(it: unknown): boolean {
  return typeof it === 'function' && it.length > 0 && !/always|sometimes/.test(String(it));
}

/** Whether it contains a function or something resembling a check, even in a nested list. */
function looksLikeChecks(it: unknown, depth = 2): boolean {
  if (typeof it === 'function' || 'holds' in Object(it)) return true;
  if (typeof it !== 'object' || it === null || depth === 0) return false;
  const parts = it instanceof Set ? [...it] : Object.values(it);
  return parts.some((part) => looksLikeChecks(part, depth - 1));
}

export function isCheck(it: unknown): it is AlgorithmCheck {
  const { kind, name, holds } = Object(it);
  return (
    ['always', 'sometimes'].includes(kind) &&
    typeof name === 'string' &&
    typeof holds === 'function'
  );
}

/**
 * Converts a check to a property. `sometimes` is negated to "never at the end", so that a
 * counterexample is an execution that reaches it.
 */
export function propertyOfCheck(
  { kind, name, holds }: AlgorithmCheck,
  simulator: Simulator,
): OwnProperty {
  const isDue = (round: number) => kind === 'always' || round >= simulator.model.rounds;
  const answer = (round: number, snapshot: () => RoundSnapshot): boolean | string => {
    if (!isDue(round)) return true;
    const result = evaluateProperty(name, holds, snapshot());
    return kind === 'always' ? result : result !== true;
  };
  const firstBreak = (execution: Execution, from: number) => {
    let found: (Violation & { readonly round: number }) | undefined;
    observeRounds(simulator, execution, (round, snapshot) => {
      const result = found !== undefined || round < from || answer(round, snapshot);
      if (result !== true) found = { property: 'own', name, reason: result || undefined, round };
    });
    return found;
  };
  const violationIn = (execution: Execution) => {
    const found = firstBreak(execution, 0);
    // The check has seen the real states of earlier rounds, and may have modified them.
    if (!found || firstBreak(execution, found.round)?.round === found.round) return found;
    const impureReason = 'modifies the states or depends on earlier calls';
    throw new AlgorithmFaultError({ code: 'algorithm.property', name, found: impureReason });
  };
  const remote = remoteOf(holds);
  const prepare: RemotePredicate['prepare'] = (snapshots, onCall) => {
    const due = snapshots.filter(({ round }) => isDue(round));
    remote!.prepare(due, onCall);
  };
  return {
    name,
    holds: withRemote(() => true, remote && { prepare }),
    invariant: { holdsAfter: (round, snapshot) => answer(round, snapshot) === true, violationIn },
  };
}

/**
 * Runs an execution and passes `onRound` a lazy snapshot of each round.
 * @throws AlgorithmFaultError, or whatever `onRound` throws
 */
export function observeRounds(
  simulator: Simulator,
  execution: Execution,
  onRound: (round: number, snapshot: () => RoundSnapshot) => void,
): void {
  const errors: unknown[] = [];
  const byzantine = byzantineOf(simulator.model, execution);
  const trial = simulator.observe(execution, (...seen) => {
    try {
      onRound(seen[0], () => snapshotOf(execution, byzantine, ...seen));
    } catch (error) {
      // Defer the error, or the simulator would blame the algorithm.
      errors.push(error);
    }
  });
  if (errors.length > 0) throw errors[0];
  if (trial.kind === 'faulty') throw new AlgorithmFaultError(trial.fault);
}

/** A Byzantine process is faulty from the start, and has no state that a check could rely on. */
function snapshotOf(
  execution: Execution,
  byzantine: ReadonlySet<number>,
  ...[round, states, decisions]: Parameters<RoundObserver>
): RoundSnapshot {
  const summary = summaryOf({ execution: upToRound(execution, round), decisions });
  const isCorrect = summary.isCorrect.map((it, p) => it && !byzantine.has(p));
  return {
    round,
    states: states.map((it, p) => (byzantine.has(p) ? undefined : it)),
    correct: isCorrect.flatMap((it, p) => (it ? [p] : [])),
    isCorrect,
    inputs: [...execution.inputs],
    decisions: summary.decisions,
    decidedAfter: decisions.map((it) => it?.round),
    isMessageLost: summary.isMessageLost === true,
  };
}
