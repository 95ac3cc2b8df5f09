import { MAX_PROCESSES } from '../../kernel/model/model.js';
import {
  type CheckedSize,
  parseSizeRange,
  type SizeRange,
  sizeRangeFault,
  sizesIn,
} from '../../model/size-range.js';
import { capitalize } from '../../support/text/capitalize.js';
import { usageError } from '../framework/command-error.js';
import { InvalidValue } from '../framework/declare/option-spec.js';
import { parseWholeNumber, processCount } from '../options/number.js';

/** The sizes that ranges such as `-n 3..20` and `-f 1..8` select. */
export interface CheckedRange {
  readonly sizes: readonly CheckedSize[];
  /** Whether each n was taken to be f+2, because there is no -n. */
  readonly impliesProcesses: boolean;
}

type CountOrRange = number | SizeRange | undefined;

interface ResolvedSize {
  /** Undefined if neither option is a range. */
  readonly range: CheckedRange | undefined;
  /** With a range, these two are its first size. */
  readonly processes: number | undefined;
  readonly faulty: number | undefined;
}

/** Two ranges may select at most as many sizes as one can. */
const MAX_SIZES = MAX_PROCESSES;

/** Interprets -n and -f. @throws CommandError if they leave out an f, or select too many sizes */
export function resolveSize(processes: CountOrRange, faulty: CountOrRange): ResolvedSize {
  if (typeof faulty === 'object') {
    return resolveFaultRange(processes, faulty);
  }
  if (typeof processes === 'object') {
    const sizes = sizesIn(processes).map((n) => ({ n }));
    const range = { sizes, impliesProcesses: false };
    return { range, processes: processes.from, faulty };
  }
  return { range: undefined, processes, faulty };
}

/** For a range of f, only n ≥ f+2 is checked, because the bound is false for fewer processes. */
function resolveFaultRange(processes: CountOrRange, faulty: SizeRange): ResolvedSize {
  const sizes = sizesIn(faulty).flatMap((f) => {
    const counts = typeof processes === 'object' ? sizesIn(processes) : [processes ?? f + 2];
    return counts.filter((n) => n >= f + 2).map((n) => ({ n, f }));
  });

  const first = sizes.at(0);
  const last = sizes.at(-1);
  if (first === undefined || last === undefined) {
    throw usageError(
      'no size in this range has n ≥ f+2',
      'check each f by itself, or leave out -n to check n=f+2',
    );
  }
  if (last.f < faulty.to) {
    const rest = last.f > faulty.from ? `${faulty.from}..${last.f}` : `${last.f}`;
    throw usageError(
      `f=${last.f + 1} would not be checked, because a range of -f covers only n ≥ f+2`,
      `use -f ${rest}, or leave out -n to check n=f+2`,
    );
  }
  if (sizes.length > MAX_SIZES) {
    throw usageError(
      `these ranges have ${sizes.length} sizes, but the limit is ${MAX_SIZES}`,
      'use a shorter range, or leave out -n to check n=f+2',
    );
  }

  const range = { sizes, impliesProcesses: processes === undefined };
  return { range, processes: first.n, faulty: first.f };
}

/** Parses a number of failures, or a range of them such as `1..8`. */
export function faultCountOrRange(text: string): number | SizeRange {
  const range = parseSizeRange(text);
  if (range) {
    return validRange(range, { from: 0, to: MAX_PROCESSES - 2 });
  }
  if (text.includes('..')) {
    throw new InvalidValue('A range has a whole number at each end, as in 1..8.');
  }
  return parseWholeNumber(text);
}

/** Parses a number of processes, or a range of them such as `3..20`. */
export function processCountOrRange(text: string): number | SizeRange {
  const range = parseSizeRange(text);
  return range ? validRange(range) : processCount(text, 'a range such as -n 3..8');
}

function validRange(range: SizeRange, limits?: SizeRange): SizeRange {
  const fault = sizeRangeFault(range, limits);
  if (fault) {
    throw new InvalidValue(`${capitalize(fault)}.`);
  }
  return range;
}
