import { sizeOf } from '../../collections/bits.js';
import { Interned } from '../../collections/interned.js';
import type { Value } from '../../kernel/model/execution.js';
import { MAX_ROUNDS, MAX_VALUES, type Model } from '../../kernel/model/model.js';
import type { RoundSnapshot, Summary } from '../algorithm/algorithm.js';
import { decidedValue, isValue, valueKey } from '../algorithm/decided-value.js';
import type { Decision } from '../algorithm/outcome.js';
import { type Problem, violationIn } from '../algorithm/property.js';

/** The facts about an execution that the properties depend on, encoded as one number. */
export type Tally = number;

/** Checks executions using only their tallies. */
export interface Judge {
  readonly begin: (inputs: readonly number[]) => Tally;
  /** Adds a process's decision when it crashes or the execution ends. */
  readonly add: (tally: Tally, p: number, decision: PackedDecision, isCorrect: boolean) => Tally;
  /** Records that the network lost a message. */
  readonly lose: (tally: Tally) => Tally;
  readonly isBroken: (tally: Tally, failures: number) => boolean;
  /** Observes every state of every round. Crashed processes are undefined. */
  readonly visit?: (
    tally: Tally,
    round: number,
    processes: readonly (VisitedProcess | undefined)[],
  ) => 'broken' | 'skip' | 'go';
}

/** A running process in a state of the merged search. `state` makes a copy. */
export interface VisitedProcess {
  readonly state: () => unknown;
  readonly decision: PackedDecision;
  readonly isFaulty: boolean;
}

export function judgeOf(problem: Problem): Judge {
  return hasCustomProperty(problem) ? byProcesses(problem) : byValues(problem);
}

/** Whether there is a custom property, which may distinguish processes. */
export function hasCustomProperty({ within, properties }: Problem): boolean {
  return within !== undefined || properties.some((it) => typeof it !== 'string');
}

/*
 * The standard properties depend only on the set of inputs, the values that correct processes
 * decide, the values that any process decides, whether a correct process fails to decide, and
 * whether a message is lost.
 */

const VALUES = (1 << MAX_VALUES) - 1;
const [BY_CORRECT, BY_ANY, UNDECIDED] = [MAX_VALUES, 2 * MAX_VALUES, 3 * MAX_VALUES];
const LOST = 1 << (UNDECIDED + 1);

function byValues({ properties, agreement, validity }: Problem): Judge {
  const [isUniform, isValid] = [properties.includes('uniform'), properties.includes('validity')];
  const [agrees, ends] = [properties.includes('agreement'), properties.includes('termination')];
  return {
    begin: (inputs) => inputs.reduce((values, value) => values | (1 << value), 0),
    add(tally, _p, decision, isCorrect) {
      if (decision === 0) return isCorrect ? tally | (1 << UNDECIDED) : tally;
      if (decision >= FIRST_OTHER) throw new RangeError('not an input value');
      const value = unpackDecision(decision)!.value;
      return tally | (1 << (BY_ANY + value)) | (isCorrect ? 1 << (BY_CORRECT + value) : 0);
    },
    lose: (tally) => (validity === 'commit' || validity === 'weak' ? tally | LOST : tally),
    isBroken(tally, failures) {
      const [proposed, decided] = [tally & VALUES, (tally >> BY_ANY) & VALUES];
      return (
        (agrees && sizeOf((tally >> BY_CORRECT) & VALUES) > agreement) ||
        (isUniform && sizeOf(decided) > agreement) ||
        (ends && ((tally >> UNDECIDED) & 1) === 1) ||
        (isValid && (decided & ~allowed(proposed, failures > 0 || (tally & LOST) !== 0)) !== 0)
      );
    },
  };

  /** The values that may be decided, given the inputs in `proposed`. */
  function allowed(proposed: number, hasFailure: boolean): number {
    if (validity === 'proposed') return proposed;
    if (validity === 'weak' && hasFailure) return VALUES;
    if (validity !== 'commit') return sizeOf(proposed) === 1 ? proposed : VALUES;
    const [no, yes] = [1, 2];
    const isRefused = (proposed & no) !== 0 || hasFailure;
    return (proposed === yes ? yes : 0) | (isRefused ? no : 0);
  }
}

/** The parts of a snapshot other than the running processes. */
interface Past extends Omit<Summary, 'isMessageLost' | 'decisions'> {
  readonly isMessageLost?: boolean | undefined;
  /** Their rounds are kept only for checks, because properties cannot see them. */
  readonly decisions: readonly PackedDecision[];
}

/**
 * A custom property may depend on anything, so everything is kept. The tally is part of a
 * state, so executions merge only if no property or check can tell them apart.
 */
function byProcesses(problem: Problem): Judge {
  const pasts = new Interned<Past>((it) => JSON.stringify(it));
  const invariants = problem.properties.flatMap((it) =>
    typeof it === 'string' ? [] : (it.invariant ?? []),
  );
  const seesRounds = invariants.length > 0 || problem.within !== undefined;
  const visit: Judge['visit'] = (tally, round, processes) => {
    const snapshot = () => snapshotOf(pasts.item(tally), round, processes);
    if (problem.within?.(round, snapshot) === false) return 'skip';
    return invariants.every((it) => it.holdsAfter(round, snapshot)) ? 'go' : 'broken';
  };
  return {
    ...(seesRounds && { visit }),
    begin: (inputs) =>
      pasts.numberOf({
        inputs: [...inputs],
        decisions: inputs.map(() => 0),
        isCorrect: inputs.map(() => false),
      }),
    add(tally, p, packed, isCorrect) {
      const past = pasts.item(tally);
      return pasts.numberOf({
        inputs: past.inputs,
        decisions: past.decisions.with(p, seesRounds ? packed : withoutRound(packed)),
        isCorrect: past.isCorrect.with(p, isCorrect),
        isMessageLost: past.isMessageLost,
      });
    },
    lose: (tally) => pasts.numberOf({ ...pasts.item(tally), isMessageLost: true }),
    isBroken(tally) {
      const { inputs, decisions: packed, isCorrect, isMessageLost } = pasts.item(tally);
      const decisions = packed.map((it) => unpackDecision(it)?.value);
      const summary = { inputs, decisions, isCorrect, ...(isMessageLost && { isMessageLost }) };
      return violationIn(summary, problem) !== undefined;
    },
  };
}

function snapshotOf(
  { inputs, decisions, isMessageLost = false }: Past,
  round: number,
  processes: readonly (VisitedProcess | undefined)[],
): RoundSnapshot {
  const decided = processes.map((it, p) => unpackDecision(it?.decision ?? decisions[p]!));
  return {
    round,
    states: processes.map((it) => it?.state()),
    correct: processes.flatMap((it, p) => (it?.isFaulty === false ? [p] : [])),
    inputs: [...inputs],
    decisions: decided.map((it) => it?.value),
    decidedAfter: decided.map((it) => it?.round),
    isMessageLost,
  };
}

/** A decision encoded as one number, or 0 for no decision. */
export type PackedDecision = number;

/**
 * Decisions that are not input values, numbered by content. Numbers are shared by all searches, so
 * that a packed decision can be read without knowing where it comes from.
 */
const otherValues = new Interned<{ readonly value: Value }>(({ value }) => valueKey(value));

const ROUNDS = MAX_ROUNDS + 1;
/** The first packed decision that is not an input value, and the last that fits in a table. */
const [FIRST_OTHER, LAST_OTHER] = [1 + MAX_VALUES * ROUNDS, 2 ** 31 - 1];

/** @throws RangeError if the result of `decide` is not a valid decision in the model */
export function packDecision(answer: unknown, round: number, model: Model): PackedDecision {
  if (answer === undefined) return 0;
  if (isValue(answer, model)) return 1 + answer + MAX_VALUES * round;
  const value = decidedValue(answer, model);
  if (value === undefined) throw new RangeError('not a decision');
  const packed = FIRST_OTHER + round + ROUNDS * otherValues.numberOf({ value });
  if (packed > LAST_OTHER) throw new RangeError('too many different decisions');
  return packed;
}

export function unpackDecision(packed: PackedDecision): Decision | undefined {
  if (packed === 0) return undefined;
  if (packed < FIRST_OTHER)
    return { value: (packed - 1) % MAX_VALUES, round: Math.floor((packed - 1) / MAX_VALUES) };
  const { value } = otherValues.item(Math.floor((packed - FIRST_OTHER) / ROUNDS));
  return { value, round: (packed - FIRST_OTHER) % ROUNDS };
}

/** The same value, as if it were decided in round 0. */
function withoutRound(packed: PackedDecision): PackedDecision {
  const round = unpackDecision(packed)?.round ?? 0;
  return packed - (packed < FIRST_OTHER ? MAX_VALUES * round : round);
}
