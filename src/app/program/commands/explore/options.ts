import type { ModelOptions } from '../../../../commands/model/model-of.js';
import type { AlgorithmPageOptions } from '../../../../topics/algorithms/explore.js';
import type { LogFileOptions } from '../../../../topics/rollback-recovery/explore.js';

/** What the page is about. */
export interface SubjectOptions
  extends Partial<ModelOptions>,
    AlgorithmPageOptions,
    LogFileOptions {
  readonly algorithm?: string | undefined;
  readonly header?: string | undefined;
  readonly terminal?: true | undefined;
  readonly step?: string | undefined;
  readonly crash?: string | undefined;
}
