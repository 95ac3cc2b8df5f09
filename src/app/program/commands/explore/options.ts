import type { LogFileOptions } from '../options/log.js';
import type { ModelOptions } from '../options/model.js';
import type { AlgorithmPageOptions } from './algorithm-page-options.js';

/** What the page is about. */
export interface SubjectOptions
  extends Partial<ModelOptions>,
    AlgorithmPageOptions,
    LogFileOptions {
  readonly algorithm?: string | undefined;
  readonly header?: string | undefined;
  readonly crash?: string | undefined;
}
