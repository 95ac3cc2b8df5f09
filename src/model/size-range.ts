import { MAX_PROCESSES } from '../kernel/model/model.js';

/** The numbers of processes or failures from `from` to `to`. */
export interface SizeRange {
  readonly from: number;
  readonly to: number;
}

/** One size in a range. It has f only if that varies too. */
export interface CheckedSize {
  readonly n: number;
  readonly f?: number;
}

/** Parses a range such as `3..20`. Returns undefined for any other text. */
export function parseSizeRange(text: string): SizeRange | undefined {
  const [, from, to] = /^(\d+)\.{2,3}(\d+)$/.exec(text)?.map(Number) ?? [];
  return from === undefined || to === undefined ? undefined : { from, to };
}

/** Why a range cannot be used, or undefined if it can. */
export function sizeRangeFault(
  { from, to }: SizeRange,
  limits: SizeRange = { from: 1, to: MAX_PROCESSES },
): string | undefined {
  if (from > to) return 'the range must not end before it starts';
  if (from < limits.from || to > limits.to)
    return `the range must be within ${limits.from}..${limits.to}`;
  return undefined;
}

export function sizesIn({ from, to }: SizeRange): readonly number[] {
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}
