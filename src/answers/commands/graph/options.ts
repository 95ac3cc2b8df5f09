import type { ModelOptions } from '../../options/model.js';

/** What can be written instead of the figures. */
export const EXPORTS = ['dot', 'graphml', 'csv', 'dimacs', 'algorithm'] as const;

export interface GraphOptions extends ModelOptions {
  readonly symmetry?: boolean | undefined;
  readonly eccentricity?: true | undefined;
  readonly limit?: number | undefined;
  readonly export?: (typeof EXPORTS)[number] | undefined;
  readonly json?: true | undefined;
  readonly output: string;
}

/** Default limits of states. The figures take some gigabytes there, and so does an export. */
export const LIMITS = { figures: 40_000_000, export: 2_000_000 };

export function limitOf(options: GraphOptions): number {
  return options.limit ?? (options.export === undefined ? LIMITS.figures : LIMITS.export);
}
