import type { CommandReport, PipelineResult } from '../../src/scenario/pipeline.js';

/** What a worker returns for a pipeline whose commands report this, and print nothing. */
export function resultOf(...reports: CommandReport[]): PipelineResult {
  return { exit: reports.at(-1)?.exit ?? 0, stdout: '', stderr: '', reports };
}

export const PROOF = { verdict: 'accepted', claim: 'bound' };
export const UNFINISHED = { verdict: 'accepted', claim: 'similar' };
export const SKETCH = { verdict: 'sketch' };
export const REJECTED = { verdict: 'rejected' };
