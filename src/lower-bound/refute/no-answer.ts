import { types } from 'node:util';
import { describe } from './describe.js';
import type { AlgorithmFault } from './fault.js';

/** A property of the algorithm's own is not there, or does not answer. */
export class NoAnswer extends Error {
  constructor(readonly fault: AlgorithmFault) {
    super(fault.code);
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
