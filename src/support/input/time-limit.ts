import { createContext, Script } from 'node:vm';
import { once } from '../collections/lazy.js';
import { type Invalid, invalid, type Position } from './diagnostic.js';

/** A user's regular expression did not finish its search from `offset` on. */
class RegExpTimeout extends Error {
  constructor(readonly offset: number) {
    super('a regular expression timed out');
  }
}

/** Returns the result of `read`, or an error at the position where it timed out. */
export function catchTimeout<T>(placeOf: (offset: number) => Position, read: () => T): T | Invalid {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof RegExpTimeout)) throw error;
    return invalid(
      'log.expression',
      placeOf(error.offset),
      'a regular expression timed out on the text starting here',
      'anchor it with ^, and avoid nested repetition such as (a+)+',
    );
  }
}

/**
 * Runs work that uses a user's regular expressions, which may backtrack catastrophically. V8 aborts
 * it after 5 seconds, plus 1 second per million `characters`. Browsers cannot enforce this limit.
 * @throws RegExpTimeout with the offset that the work has `reached`
 */
export function withTimeLimit<T>(characters: number, work: () => T, reached = () => 0): T {
  if (Script === undefined) return work();
  const timeout = 5000 + Math.ceil(characters / 1000);
  try {
    return new Script('work()').runInContext(Object.assign(context(), { work }), { timeout });
  } catch (error) {
    const isTimeout = Object(error).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
    throw isTimeout ? new RegExpTimeout(reached()) : error;
  } finally {
    context()['work'] = undefined;
  }
}

const context = once(() => createContext());

/** The time limit restarts after this many matches or milliseconds. Each restart needs a thread. */
const [MAX_MATCHES, SLICE] = [4096, 100];

/** Searches each item under its own time limit. `characters` is an upper bound on item length. */
export function searchEach<T>(
  items: readonly T[],
  characters: number,
  search: (item: T) => void,
  offsetOf: (item: T) => number,
): void {
  let next = 0;
  const slice = () => {
    const until = Date.now() + SLICE;
    for (; next < items.length && Date.now() < until; next++) search(items[next]!);
  };
  const reached = () => offsetOf(items[next] ?? items.at(-1)!);
  while (next < items.length) withTimeLimit(characters, slice, reached);
}

/**
 * Applies the time limit to each search separately, so that matching can continue for as long as it
 * makes progress.
 */
export function* timed(
  matches: Iterator<RegExpExecArray>,
  { start, end }: { readonly start: number; readonly end: number },
): Generator<RegExpExecArray> {
  let [reached, isOver] = [start, false];
  const slice = () => {
    const found: RegExpExecArray[] = [];
    const until = Date.now() + SLICE;
    do {
      const { done, value } = matches.next();
      isOver = done === true;
      if (done) break;
      found.push(value);
      reached = value.index + value[0].length;
    } while (found.length < MAX_MATCHES && Date.now() < until);
    return found;
  };
  while (!isOver) yield* withTimeLimit(end - reached, slice, () => reached);
}
