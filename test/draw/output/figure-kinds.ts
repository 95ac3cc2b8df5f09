import type { FIGURE_KINDS } from '../../../src/draw/output/drawable.js';
import type { ALGORITHM_FIGURES } from '../../../src/topics/algorithms/report/figures/figure-kinds.js';
import type { REPLICATION_FIGURES } from '../../../src/topics/replication/report/figures/figure-kinds.js';

/** Every kind of figure. In a table with these keys, the compiler finds a kind without a test. */
export type KindName =
  keyof typeof FIGURE_KINDS | keyof typeof ALGORITHM_FIGURES | keyof typeof REPLICATION_FIGURES;
