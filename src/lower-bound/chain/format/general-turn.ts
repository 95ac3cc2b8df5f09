import { invalid } from '../../../input/diagnostic.js';
import { grouped } from '../../../text/count.js';
import type { ParsedTerm } from './parse-line.js';
import type { ReadStop } from './result.js';
import type { StepFeeder } from './step-feeder.js';

/** The maximum number of terms. They are all kept in memory, and are read n times. */
const MAX_TERMS = 10_000;

/**
 * A chain from α^i to α^{i+1}, which stands for its n instances, joined. Its terms are collected
 * first, because only the last one shows whether the chain has that form.
 */
export class GeneralTurn {
  readonly terms: ParsedTerm[] = [];

  /** Whether a chain that starts with this term may be a general turn. */
  static startsWith(term: ParsedTerm): boolean {
    return term.sign === undefined && isAlpha(term, 0);
  }

  add(terms: readonly ParsedTerm[]): ReadStop | undefined {
    if (this.terms.length + terms.length <= MAX_TERMS) return void this.terms.push(...terms);
    return invalid(
      'format.too-long',
      { line: terms[0]!.line.number, column: 1 },
      `a chain with the variable i can have at most ${grouped(MAX_TERMS)} steps`,
      'replace i with a number',
    );
  }

  /** Reads every instance. In a chain with another end, i has no value, which is an error. */
  feed(feeder: StepFeeder): ReadStop | undefined {
    if (!isAlpha(this.terms.at(-1)!, 1)) return feeder.feed(this.terms.slice(0, 1));
    for (let i = 0; i < feeder.definitions.model.n; i++) {
      const stop = feeder.feed(this.terms, { i });
      if (stop) return stop;
    }
    return undefined;
  }
}

/** Whether a term is α^(i+offset). Indices are linear, so two values of i settle that for all. */
function isAlpha({ value }: ParsedTerm, offset: number): boolean {
  const { start, failures } = value.kind === 'pattern' ? value.pattern : {};
  if (start?.kind !== 'name' || failures!.length > 0) return false;
  const { letter, upper, lower } = start;
  const ones = (i: number): number => (upper[0]?.valueIn({ i }) ?? -1) + Number(letter === 'β');
  return [0, 1].every((i) => (lower[0]?.valueIn({ i }) ?? 0) === 0 && ones(i) === i + offset);
}
