import { Interned } from '../../collections/interned.js';
import type { Value } from '../../kernel/model/execution.js';
import type { RoundSnapshot } from './check.js';
import type { Decision } from './outcome.js';
import { type Problem, violationIn } from './property.js';

/** A running process in a state of the merged search. `state` makes a copy. */
export interface VisitedProcess {
  readonly state: () => unknown;
  readonly decision: number;
  readonly isFaulty: boolean;
}

/** Looks at a state of any round; a process that has crashed is undefined. */
export type StateVisitor = (
  tally: number,
  round: number,
  processes: readonly (VisitedProcess | undefined)[],
) => 'broken' | 'skip' | 'go';

/** True if the problem looks at states. Then it can tell processes apart. */
export function hasInvariant({ properties, within }: Problem): boolean {
  return within !== undefined || properties.some((it) => typeof it !== 'string' && it.invariant);
}

/** All that a snapshot says beyond the running processes. Decisions are packed. */
interface Past {
  readonly inputs: readonly Value[];
  readonly decisions: readonly number[];
  readonly isCorrect: readonly boolean[];
  readonly isMessageLost: boolean;
}

/**
 * The judge of a merged search with invariants. Its tally is part of a state, so executions merge
 * only if their snapshots are equal, and no check can tell them apart.
 */
export function byRounds(problem: Problem, unpack: (decision: number) => Decision | undefined) {
  const pasts = new Interned<Past>((it) => JSON.stringify(it));
  const invariants = problem.properties.flatMap((it) =>
    typeof it === 'string' ? [] : (it.invariant ?? []),
  );
  const visit: StateVisitor = (tally, round, processes) => {
    const snapshot = (): RoundSnapshot => {
      const { inputs, decisions, isMessageLost } = pasts.item(tally);
      const decided = processes.map((it, p) => unpack(it?.decision ?? decisions[p]!));
      return {
        round,
        states: processes.map((it) => it?.state()),
        correct: processes.flatMap((it, p) => (it?.isFaulty === false ? [p] : [])),
        inputs: [...inputs],
        decisions: decided.map((it) => it?.value),
        decidedAfter: decided.map((it) => it?.round),
        isMessageLost,
      };
    };
    if (problem.within?.(round, snapshot) === false) return 'skip';
    return invariants.every((it) => it.holdsAfter(round, snapshot)) ? 'go' : 'broken';
  };
  return {
    visit,
    begin: (inputs: readonly Value[]) =>
      pasts.numberOf({
        inputs: [...inputs],
        decisions: inputs.map(() => 0),
        isCorrect: inputs.map(() => false),
        isMessageLost: false,
      }),
    add(tally: number, p: number, decision: number, isCorrect: boolean) {
      const past = pasts.item(tally);
      const decisions = past.decisions.with(p, decision);
      return pasts.numberOf({ ...past, decisions, isCorrect: past.isCorrect.with(p, isCorrect) });
    },
    lose: (tally: number) => pasts.numberOf({ ...pasts.item(tally), isMessageLost: true }),
    isBroken(tally: number) {
      const { isMessageLost, ...past } = pasts.item(tally);
      const decisions = past.decisions.map((it) => unpack(it)?.value);
      const summary = { ...past, decisions, ...(isMessageLost && { isMessageLost }) };
      return violationIn(summary, problem) !== undefined;
    },
  };
}
