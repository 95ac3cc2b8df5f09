import { sizeOf } from '../../../collections/bits.js';
import { Interned } from '../../../collections/interned.js';
import { MAX_VALUES, type Model } from '../../../kernel/model/model.js';
import type { Summary } from '../algorithm.js';
import { type Decision, isValue } from '../outcome.js';
import { type Problem, violationIn } from '../property.js';
import { byRounds, hasInvariant, type StateVisitor } from '../round-judge.js';

/** All that counts of an execution when it is judged, as one number. */
export type Tally = number;

/** Judges executions of which nothing is kept but a tally. */
export interface Judge {
  readonly begin: (inputs: readonly number[]) => Tally;
  /** Adds what a process has decided when it crashes, or in the end. */
  readonly add: (tally: Tally, p: number, decision: PackedDecision, isCorrect: boolean) => Tally;
  /** Adds that the network has lost a message. */
  readonly lose: (tally: Tally) => Tally;
  readonly isBroken: (tally: Tally, failures: number) => boolean;
  /** Sees each state of every round, with the processes in their own places. */
  readonly visit?: StateVisitor;
}

export function judgeOf(problem: Problem): Judge {
  if (hasInvariant(problem)) return byRounds(problem, unpackDecision);
  return hasCustomProperty(problem) ? byProcesses(problem) : byValues(problem);
}

/** Is there a property of one's own? Such a one may tell processes apart. */
export function hasCustomProperty(problem: Problem): boolean {
  return hasInvariant(problem) || problem.properties.some((it) => typeof it !== 'string');
}

/* For the demands it is enough to know which values are proposed, which ones correct processes
 * decide, which ones any process does, whether a correct one decides nothing, and whether a message
 * is lost. */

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

  /** The values that may be decided where `proposed` are. */
  function allowed(proposed: number, hasFailure: boolean): number {
    if (validity === 'proposed') return proposed;
    if (validity === 'weak' && hasFailure) return VALUES;
    if (validity !== 'commit') return sizeOf(proposed) === 1 ? proposed : VALUES;
    const [no, yes] = [1, 2];
    const isRefused = (proposed & no) !== 0 || hasFailure;
    return (proposed === yes ? yes : 0) | (isRefused ? no : 0);
  }
}

/* A property of one's own may ask for anything, so everything is kept. */

function byProcesses(problem: Problem): Judge {
  const summaries = new Interned<Summary>((it) => JSON.stringify(it));
  return {
    begin: (inputs) =>
      summaries.numberOf({
        inputs: [...inputs],
        decisions: inputs.map(() => undefined),
        isCorrect: inputs.map(() => false),
      }),
    add(tally, p, decision, isCorrect) {
      const { inputs, decisions, isCorrect: all, ...rest } = summaries.item(tally);
      return summaries.numberOf({
        inputs,
        decisions: decisions.with(p, unpackDecision(decision)?.value),
        isCorrect: all.with(p, isCorrect),
        ...rest,
      });
    },
    lose: (tally) => summaries.numberOf({ ...summaries.item(tally), isMessageLost: true }),
    isBroken: (tally) => violationIn(summaries.item(tally), problem) !== undefined,
  };
}

/** A decision as one number; 0 where there is none. */
export type PackedDecision = number;

/** @throws RangeError where the answer of `decide` is not a value of the model */
export function packDecision(answer: unknown, round: number, model: Model): PackedDecision {
  if (answer === undefined) return 0;
  if (!isValue(answer, model)) throw new RangeError('not a decision');
  return 1 + answer + MAX_VALUES * round;
}

export function unpackDecision(packed: PackedDecision): Decision | undefined {
  if (packed === 0) return undefined;
  return { value: (packed - 1) % MAX_VALUES, round: Math.floor((packed - 1) / MAX_VALUES) };
}
