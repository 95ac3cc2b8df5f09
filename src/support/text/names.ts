/**
 * What the reader calls processes and values. Code that builds a title, caption or explanation is
 * given this value, so finished text is never renamed. Whatever is left out keeps its default.
 */
export interface Names {
  /** The number of the first process; default 0. */
  readonly first?: number | undefined;
  /** The names of the processes in order. They take precedence over `first`. */
  readonly processes?: readonly string[] | undefined;
  /** The names of the values 0, 1 … */
  readonly values?: readonly string[] | undefined;
  /** Processes with an ellipsis drawn below them. */
  readonly dots?: readonly number[] | undefined;
  /** The word for a round. */
  readonly round?: string | undefined;
}

/** The lecture's names: p0, p1 … and 0, 1 … */
export const DEFAULT_NAMES: Names = {};

/** @param process counted from 0 */
export function processName({ processes, first = 0 }: Names, process: number): string {
  return processes?.[process] ?? `p${process + first}`;
}

/** A value that is given as text is the user's own, and has no other name. */
export function valueName({ values }: Names, value: number | string): string {
  return typeof value === 'string' ? value : (values?.[value] ?? String(value));
}
