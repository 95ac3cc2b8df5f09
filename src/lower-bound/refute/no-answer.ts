import { types } from 'node:util';
import type { Work } from '../../work.js';
import { describe } from './describe.js';
import type { AlgorithmFault, Unjudged } from './fault.js';
import type { Outcome } from './outcome.js';

/** Ends a search: the algorithm, or a property of its own, does not keep the rules. */
export class NoAnswer extends Error {
  constructor(readonly fault: AlgorithmFault) {
    super(fault.code);
  }
}

/** The outcome of a run. @throws NoAnswer if the algorithm misbehaved in it */
export function outcomeOf(trial: (Outcome & { readonly kind: 'ran' }) | Unjudged): Outcome {
  if (trial.kind === 'faulty') throw new NoAnswer(trial.fault);
  return { execution: trial.execution, decisions: trial.decisions };
}

/** The result of a search, or the fault that has ended it. */
export function* answered<T>(search: Work<T>): Work<T | Unjudged> {
  try {
    return yield* search;
  } catch (error) {
    if (error instanceof NoAnswer) return { kind: 'faulty', fault: error.fault };
    throw error;
  }
}

/** Asks the user's property called `name`. @throws NoAnswer unless it gives a boolean or a text */
export function answerOf(name: string, ask: () => unknown): boolean | string {
  let answer: unknown;
  try {
    answer = ask();
  } catch (error) {
    throw new NoAnswer({ code: 'algorithm.property', name, found: `throws ${describe(error)}` });
  }
  if (typeof answer === 'boolean' || typeof answer === 'string') return answer;
  // It is not awaited, so its rejection would end the process.
  if (types.isPromise(answer)) answer.catch(() => undefined);
  throw new NoAnswer({ code: 'algorithm.property', name, found: `gives ${describe(answer)}` });
}
