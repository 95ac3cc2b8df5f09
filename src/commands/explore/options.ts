import type { Strategy } from '../../lower-bound/generate/strategy.js';
import type { LimitOptions, ProblemOptions } from '../options/algorithm.js';
import type { LogFileOptions } from '../options/log.js';
import type { ModelOptions } from '../options/model.js';

/** What the page is about. */
export interface SubjectOptions
  extends Partial<ModelOptions>,
    Omit<ProblemOptions, 'values'>,
    LimitOptions,
    LogFileOptions {
  readonly first?: number | undefined;
  readonly firstProcess?: number | undefined;
  readonly strategy?: Strategy | 'shortest' | undefined;
  readonly algorithm?: string | undefined;
  readonly assumeStateless?: true | undefined;
  readonly header?: string | undefined;
  readonly run?: string | undefined;
  readonly coin?: number | undefined;
  readonly crash?: string | undefined;
}
