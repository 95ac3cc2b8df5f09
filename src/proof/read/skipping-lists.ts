import type { ExecutionPattern, FailureTemplate } from '../../model/notation/pattern.js';
import { constantDifference } from '../../model/notation/region.js';
import type { Reading, ReadingGuess } from '../../support/input/reading.js';
import { positionIn } from './step-text.js';
import type { ParsedTerm } from './terms.js';

/** The maximum number of these guesses in a plain chain, which is read in constant memory. */
const MAX_GUESSES = 100;

/**
 * A list of processes goes in steps of one. That is a guess in the first of these lines, but not in
 * the second, which only skips the sender:
 *
 *     0^n p0@1:p1,p3,…,p7
 *     0^n p2@1:p1,p3,…,p7
 */
export function hasSkippingList(pattern: ExecutionPattern | undefined): boolean {
  return pattern?.failures.some(skipsProcess) ?? false;
}

export function stepsOfOne(line: number): Pick<ReadingGuess, 'assumed' | 'remedy'> {
  return {
    assumed:
      `a list on line ${line} starts by skipping a process, but its ellipsis was read in ` +
      'steps of one',
    remedy: 'write .. for such a range, or list each process',
  };
}

/** Records those guesses in a plain chain. Each touches the steps to and from its execution. */
export class SkippingLists {
  /** The lines that the latest guess touches, until the next term shows where they end. */
  #open: { readonly first: number; last: number } | undefined;

  constructor(readonly reading: Reading) {}

  get needsNextTerm(): boolean {
    return this.#open !== undefined;
  }

  add(term: ParsedTerm): void {
    const { value, line, textAt } = term;
    const last = line.number + (line.wraps ?? 0);
    if (this.#open) this.#open.last = last;
    this.#open = undefined;
    if (value.kind !== 'pattern' || !hasSkippingList(value.pattern)) return;
    if (this.reading.guesses.length >= MAX_GUESSES) return;
    const lines = { first: line.number, last };
    this.#open = lines;
    this.reading.guess({
      ...stepsOfOne(line.number),
      at: positionIn(term, textAt, undefined),
      touches: (it) => lines.first <= it && it <= lines.last,
    });
  }
}

function skipsProcess({ process, listed }: FailureTemplate): boolean {
  return listed.some(({ from, to, isReversed, skipsFrom }) => {
    if (skipsFrom === undefined) return false;
    const [before, after] = [skipsFrom, isReversed ? to! : from].map(
      (it) => constantDifference(it.sum, process.sum) ?? 0,
    );
    return before! * after! !== -1;
  });
}
