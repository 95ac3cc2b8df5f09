import type { Strategy } from '../../../../similarity/generate/strategy.js';
import type { LimitOptions, ProblemOptions } from '../options.js';

/** The options of `explore --algorithm`, apart from the model. */
export interface AlgorithmPageOptions extends Omit<ProblemOptions, 'values'>, LimitOptions {
  readonly first?: number | undefined;
  readonly firstProcess?: number | undefined;
  readonly strategy?: Strategy | 'shortest' | undefined;
  readonly assumeStateless?: true | undefined;
  readonly run?: string | undefined;
  readonly coin?: number | undefined;
}
