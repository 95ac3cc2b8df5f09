/*
 * Finds how early processes can decide when few of them fail (`solve --early`). A deadline lists
 * the round by which correct processes must decide with 0, 1, … faulty processes.
 */

import type { Model } from '../../../../kernel/model/model.js';
import type { AsyncWork } from '../../../../support/work.js';
import type { Budget } from './budget.js';
import type { Impossibility, Possibility } from './evidence.js';
import { decideSolvability, ruleOut } from './solve.js';

/** The earliest round by which all executions with at most some number of failures can decide. */
interface EarliestRound {
  /** A lower bound if `possible` is missing. */
  readonly round: number;
  /** Why one round earlier is impossible. Missing for round 0. */
  readonly impossible: Impossibility | undefined;
  readonly possible: Possibility | undefined;
}

export interface EarliestDeadlines {
  /** For 0 to f failures. */
  readonly rows: readonly EarliestRound[];
  /** Whether one algorithm meets all these deadlines, which does not follow from the rows. */
  readonly together: Impossibility | Possibility | undefined;
}

/** The earliest deadlines in a model in which the problem can be solved without a deadline. */
export async function* earliestDeadlines(
  model: Model,
  budget: Budget,
): AsyncWork<EarliestDeadlines> {
  const withDeadline = (deadline: readonly number[]): Model => ({
    ...model,
    problem: { validity: 'weak', ...model.problem, deadline },
  });
  const upTo = (faulty: number, round: number) => withDeadline(new Array(faulty + 1).fill(round));
  const lower: Omit<EarliestRound, 'possible'>[] = [];
  let impossible: Impossibility | undefined;
  for (let round = 0; lower.length <= model.f; ) {
    const found = round < model.rounds && (yield* ruleOut(upTo(lower.length, round), budget));
    if (found) [impossible, round] = [found, round + 1];
    else lower.push({ round, impossible });
  }
  const together = yield* decideSolvability(withDeadline(lower.map(({ round }) => round)), budget);
  const rows: EarliestRound[] = [];
  for (const [faulty, row] of lower.entries()) {
    const own =
      together?.kind === 'impossible'
        ? yield* decideSolvability(upTo(faulty, row.round), budget)
        : together;
    rows.push({ ...row, possible: own?.kind === 'possible' ? own : undefined });
  }
  return { rows, together };
}
