import type { Model } from '../../kernel/model/model.js';
import type { TranslatedModule } from '../../lower-bound/refute/module-graph.js';
import type { Demands } from '../../lower-bound/refute/problem.js';

/** The largest model whose board can still be read and touched. */
export const MOST_EXPLORED = { n: 10, rounds: 60 };

/** What the page of an algorithm holds: the code itself, which it runs. */
export interface AlgorithmSubject {
  /** As it was named on the command line, and the export that this names. */
  readonly reference: string;
  readonly exported: string | undefined;
  /** None for a bundled algorithm. */
  readonly modules: readonly TranslatedModule[];
  readonly model: Model;
  readonly demands: Demands;
  /** The execution that the page opens with, in notation, and its coin. */
  readonly start: string;
  readonly coin: number | undefined;
  /** The most seconds for one execution. */
  readonly timeout: number;
}
