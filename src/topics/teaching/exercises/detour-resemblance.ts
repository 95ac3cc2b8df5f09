import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { crashRound, lossAt } from '../../../model/failures/delivery.js';

/**
 * Whether these executions show the exercise `detour` with other processes or inputs. They do if
 * one of them could be its B or C, or if two neighbours could be its ends A and D.
 */
export function resemblesDetour(model: Model, executions: readonly Execution[]): boolean {
  const roles = executions.map((execution) => roleOf(model, execution));
  return roles.some((role, i) => {
    const hasBothEnds = [role, roles[i + 1]].toSorted().join() === 'A,D';
    return role === 'between' || hasBothEnds;
  });
}

/** Says which execution of a shortest detour this is, for some sender and receiver. */
function roleOf(model: Model, execution: Execution): 'A' | 'D' | 'between' | undefined {
  const crashing = execution.crashes.map(({ process }) => process);
  for (const sender of crashing) {
    const [other, ...more] = crashing.filter((process) => process !== sender);
    const [receiver, ...alsoMissing] = missing(execution, sender, model.rounds - 1);
    const isSilent = hearing(execution, sender, model.rounds).length === 0;
    if (more.length > 0 || alsoMissing.length > 0 || !isSilent) {
      continue;
    }

    if (other === undefined) {
      return receiver === undefined ? 'A' : 'D';
    }
    // The receiver hides the change from some correct processes, and its crash from the others.
    const isHeardByOnlySome =
      hearing(execution, other, model.rounds).length > 0 &&
      missing(execution, other, model.rounds).length > 0;
    if (isHeardByOnlySome && (receiver ?? other) === other) {
      return 'between';
    }
  }
  return undefined;
}

/** The processes that complete a round, and receive the sender's message in it. */
function hearing(execution: Execution, sender: number, round: number): readonly number[] {
  return receivers(execution, sender, round).filter(
    (to) => lossAt(execution, { from: sender, to, round }) === undefined,
  );
}

/** The processes that complete a round without receiving the sender's message. */
function missing(execution: Execution, sender: number, round: number): readonly number[] {
  const heard = hearing(execution, sender, round);
  return receivers(execution, sender, round).filter((process) => !heard.includes(process));
}

function receivers(execution: Execution, sender: number, round: number): readonly number[] {
  return [...execution.inputs.keys()].filter(
    (process) => process !== sender && crashRound(execution, process) > round,
  );
}
